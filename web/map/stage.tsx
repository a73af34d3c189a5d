/** The stage: the map, what is said beside the paper pointed at, and the papers without a year. */
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { useSize } from '../drawing/use-size.ts';
import { drawnOf, listOf } from '../questions/list.ts';
import { withExpanded } from '../questions/network.ts';
import { withOpened, withThemeToggled } from '../questions/stemma.ts';
import type { Answer } from '../state/answer.ts';
import { useExplorer } from '../state/context.ts';
import type { Question, Shown } from '../state/question.ts';
import { theme } from '../theme/theme-switch.tsx';
import { isDenseMap, Legend } from './legend.tsx';
import { makeModel } from './make-model.ts';
import { onMapKey } from './map-keys.ts';
import type { MapModel } from './map-model.ts';
import { MapView } from './map-view.ts';
import { PointedPaper } from './pointed-paper.tsx';
import './stage.css';

const keysHelp =
  'Map of papers. Arrow keys walk along branches and citations, Enter opens a paper, Space selects it, B shows what builds on it, U what it builds on, E expands it in a network. The list beside says the same.';

/** Milliseconds for which the first picture waits for the subjects. It has one lane until they come. */
const patience = 300;
/** Milliseconds for which an opened paper stays where it is, so that the second click of a double click reaches it. */
const doubleClick = 400;

export function Stage({ question, answer }: Shown<Question, Answer>) {
  const explorer = useExplorer();
  const { papersRead, status, state, clusters, clusterOf, clustersSettled, hovered, named, ringed, actions } = explorer;
  const host = useRef<HTMLDivElement>(null);
  const size = useSize(host);
  const view = useSignal<MapView | null>(null);
  const below = useSignal(0);
  const isPatient = useSignal(true);
  const asked = useRef(question);
  asked.current = question;
  const shown = useRef(answer);
  shown.current = answer;
  // Themes have colors of their own, so their picture neither waits for the clusters nor is made again when they come.
  const usesClusters = answer.themes === undefined;
  const waitsForColors = usesClusters && isPatient.value && !clustersSettled.value;
  const isDense = isDenseMap.value;
  const model = useMemo((): MapModel | null => {
    if (size.value === null || waitsForColors) return null;
    return makeModel({ answer, clusters: clusters.value, clusterOf: clusterOf.value, size: size.value, isDense });
  }, [answer, usesClusters && clusters.value, waitsForColors, size.value, isDense]);
  useEffect(() => {
    const timer = setTimeout(() => {
      isPatient.value = false;
    }, patience);
    return () => clearTimeout(timer);
  }, []);

  useEffect(() => {
    const element = host.current!;
    const map = new MapView(element, {
      onPoint: (id) => {
        if (hovered.peek() !== id) actions.hover(id);
      },
      onOpen: (id, { isSelecting, isOnSuffix }) => {
        const more = isOnSuffix ? withOpened(asked.current, id) : null;
        if (isSelecting) actions.toggleSelected(id);
        else if (more !== null) actions.ask(more);
        else actions.openPaper(id);
      },
      onDoubleClick: (id) => {
        const expanded = withExpanded(asked.current, [id]);
        if (expanded !== null) actions.ask(expanded);
      },
      onBackground: () => {
        if (state.peek().paper !== null) actions.closePaper();
      },
      onLane: (subject) => {
        if (subject === null) return;
        const { lanes: parts, themes } = shown.current;
        const toggled = themes === undefined ? null : withThemeToggled(asked.current, themes[subject]!);
        if (toggled !== null) actions.ask(toggled);
        else if (parts === undefined) actions.ask(listOf({ subject }, drawnOf(asked.current)));
        else actions.select(parts[subject]!.members.filter((id) => map.placeOf(id) !== null));
      },
      onBox: (ids) => actions.addSelected(ids),
      onDrawn: (papers) => {
        below.value = papers;
      },
    });
    view.value = map;
    // Saved images and the tests ask here what was drawn where.
    Object.assign(element, { stemmaMap: map });
    return () => map.destroy();
  }, []);
  useEffect(() => view.value?.resize(), [size.value]);
  useEffect(() => {
    if (model !== null) view.value?.show(model);
  }, [model, view.value]);
  useSignalEffect(() => {
    const { paper, selected } = state.value;
    const [ringedIds, read] = [new Set([...selected, ...ringed.value]), new Set(papersRead.value.keys())];
    view.value?.mark({ cursor: hovered.value, focus: paper, named: named.value, selected: ringedIds, read });
  });

  const open = state.value.paper;
  useEffect(() => {
    if (open === null) return view.value?.moveBack();
    const timer = setTimeout(() => view.value?.uncover(open, document.querySelector('.pane')), doubleClick);
    return () => clearTimeout(timer);
  }, [open, model?.key]);
  useSignalEffect(() => {
    theme.value;
    view.value?.recolor();
  });
  return (
    <>
      <div
        ref={host}
        class={answer.kind === 'field' ? 'map' : 'map has-colors'}
        role="application"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: an application is where its keys work
        tabIndex={0}
        aria-label={keysHelp}
        data-ready={model !== null && status.value.status === 'ready'}
        onKeyDown={(event) => {
          if (view.value !== null && onMapKey(event, { explorer, view: view.value, answer })) event.preventDefault();
        }}
      />
      <PointedPaper answer={answer} view={view.value} host={host} />
      {model !== null && <Legend answer={answer} model={model} view={view.value} below={below.value} />}
    </>
  );
}
