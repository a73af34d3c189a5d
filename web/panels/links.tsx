/** The two ways to go on from a text: a button that asks a question, and a link that leaves Stemma. */
import type { ComponentChildren } from 'preact';
import { useExplorer } from '../state/context.ts';
import { webAddress } from '../state/paper-words.ts';
import type { Question } from '../state/question.ts';

interface Props {
  readonly class?: string;
  readonly children: ComponentChildren;
}

export function Ask<Q extends Question>({ to, ...rest }: Props & { readonly to: Q }) {
  const { actions } = useExplorer();
  return <button type="button" class="link-button" dir="auto" onClick={() => actions.ask(to)} {...rest} />;
}

/** Opens a new tab. Shows nothing unless `url` is a web page's, since it comes from a list or a source. */
export function Outside({ url, ...rest }: Props & { readonly url: string | null; readonly tabIndex?: number }) {
  return webAddress(url) && <a href={url!} title={url!} dir="auto" rel="noreferrer" target="_blank" {...rest} />;
}
