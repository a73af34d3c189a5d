/** The picture of a shared file: drawn for the window, with the open paper's relatives in full color. */
import { useSignal } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { FileContents } from '../../../graph/export/html-file.ts';
import { useSize } from '../../drawing/use-size.ts';
import { readColors } from '../../map/colors.ts';
import { measureOnCanvas } from '../../map/shapes.ts';
import { theme } from '../../theme/theme-switch.tsx';
import { drawMap, drawRelations } from '../draw-picture.ts';
import { element } from '../markup.ts';
import { relativesOf } from './evidence-words.ts';
import { modelOf } from './picture.ts';

interface Props {
  readonly contents: FileContents;
  readonly open: string | null;
  /** Papers that a search found; null: nobody searches. */
  readonly found: readonly { readonly id: string }[] | null;
  readonly onOpen: (id: string | null) => void;
}

export function Stage({ contents, open, found, onOpen }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const stage = useRef<HTMLElement>(null);
  const size = useSize(stage);
  const toggled = useSignal<readonly number[]>([]);
  const model = useMemo(
    () => (size.value === null ? null : modelOf(contents, size.value, toggled.value)),
    [contents, size.value, toggled.value],
  );
  const onClick = (target: Element): void => {
    const lane = contents.picture.themes && target.closest('[data-lane]')?.getAttribute('data-lane');
    if (!lane) {
      onOpen(target.closest('[data-paper]')?.getAttribute('data-paper') ?? null);
      return;
    }
    const others = toggled.value.filter((each) => each !== Number(lane));
    toggled.value = others.length < toggled.value.length ? others : [...others, Number(lane)];
  };

  useEffect(() => {
    if (model === null) return;
    const { width, height } = model.scene;
    const drawing = { colors: readColors(document.documentElement), measure: measureOnCanvas };
    const named =
      open === null
        ? []
        : (['citing', 'cited'] as const).flatMap((end) => relativesOf(contents.graph.citations, open, end).named);
    const relations = element('g', { class: 'relations' }, ...drawRelations(model, open ?? '', named, drawing.colors));
    const root = { xmlns: 'http://www.w3.org/2000/svg', width, height, role: 'img', 'aria-label': contents.title };
    const picture = new DOMParser().parseFromString(
      element('svg', root, ...drawMap(model, drawing), relations).text,
      'image/svg+xml',
    );
    host.current!.replaceChildren(document.importNode(picture.documentElement, true));
  }, [model, open, theme.value]);

  useEffect(() => {
    const near = nearPapers(contents, open, found);
    for (const mark of host.current!.querySelectorAll('[data-paper]')) {
      mark.classList.toggle('is-dim', near !== null && !near.has(mark.getAttribute('data-paper')!));
    }
  }, [model, open, found, theme.value]);
  return (
    <main ref={stage} class="file-stage">
      {/* biome-ignore lint/a11y: the list beside the picture does the same for the keyboard */}
      <div ref={host} class="file-picture" onClick={({ target }) => onClick(target as Element)} />
    </main>
  );
}

/** Papers in full color: the open one with what it cites and what cites it, or those found; null: all. */
function nearPapers({ graph }: FileContents, open: string | null, found: Props['found']): ReadonlySet<string> | null {
  if (open === null) return found === null ? null : new Set(found.map(({ id }) => id));
  const relatives = graph.citations.filter(({ citing, cited }) => citing === open || cited === open);
  return new Set([open, ...relatives.flatMap(({ citing, cited }) => [citing, cited])]);
}
