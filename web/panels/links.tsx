/** The ways to go on from a text: buttons that ask a question or open a paper, and a link that leaves Stemma. */
import type { ComponentChildren } from 'preact';
import { webAddress } from '../../graph/model/paper-links.ts';
import { useExplorer } from '../state/context.ts';
import type { Question } from '../state/question.ts';

interface Props {
  readonly class?: string;
  readonly title?: string;
  readonly 'aria-label'?: string;
  readonly 'aria-pressed'?: boolean;
  readonly children: ComponentChildren;
}

export function Ask<Q extends Question>({ to, ...rest }: Props & { readonly to: Q }) {
  const { actions } = useExplorer();
  return <button type="button" class="link-button" dir="auto" onClick={() => actions.ask(to)} {...rest} />;
}

export function Open({ id, ...rest }: Props & { readonly id: string }) {
  const { actions } = useExplorer();
  return <button type="button" class="link-button" dir="auto" onClick={() => actions.openPaper(id)} {...rest} />;
}

/** Opens a new tab. Shows nothing unless `url` is a web page's, since it comes from a list or a source. */
export function Outside({ url, ...rest }: Props & { readonly url: string | null; readonly tabIndex?: number }) {
  return webAddress(url) && <a href={url!} title={url!} dir="auto" rel="noreferrer" target="_blank" {...rest} />;
}
