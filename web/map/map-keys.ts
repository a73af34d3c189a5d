/** What the keys do while the map has the focus. Single letters act only there. */
import { isTree } from '../layouts/scene.ts';
import { type Arrow, type WalkMap, walk } from '../layouts/walk.ts';
import { withExpanded } from '../questions/network.ts';
import type { Answer } from '../state/answer.ts';
import type { Explorer } from '../state/explorer.ts';
import type { MapView } from './map-view.ts';

const arrows: Readonly<Record<string, Arrow>> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
};

export interface KeyTarget {
  readonly explorer: Explorer;
  readonly view: MapView;
  readonly answer: Answer;
}

/** @returns whether the key was ours */
export function onMapKey(event: KeyboardEvent, target: KeyTarget): boolean {
  if (event.ctrlKey || event.metaKey || event.altKey) return false;
  const arrow = arrows[event.key];
  if (arrow !== undefined) return walkTo(arrow, event.shiftKey, target);
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  return onAnyPaper(key, target) || onOnePaper(key, target);
}

function onAnyPaper(key: string, { explorer: { state, hovered, actions }, view }: KeyTarget): boolean {
  const keys: Readonly<Record<string, () => void>> = {
    '+': () => view.zoomBy(1.25),
    '=': () => view.zoomBy(1.25),
    '-': () => view.zoomBy(0.8),
    '0': () => view.fit(),
    a: () => actions.addSelected(),
    Escape: () => {
      if (hovered.peek() !== null) actions.hover(null);
      else if (state.peek().paper !== null) actions.closePaper();
      else if (state.peek().selected.length > 0) actions.select([]);
      else actions.goHome();
    },
  };
  keys[key]?.();
  return key in keys;
}

/** Acts on the paper under the cursor, or else on the open one. */
function onOnePaper(key: string, { explorer, answer }: KeyTarget): boolean {
  const { state, hovered, actions } = explorer;
  const at = hovered.peek() ?? state.peek().paper;
  const paper = answer.papers.find((each) => each.paper.id === at)?.paper;
  if (paper === undefined) return false;
  const expanded = key === 'e' ? withExpanded(state.peek().question, [paper.id]) : null;
  if (expanded !== null) actions.ask(expanded);
  else if (key === 'Enter') actions.openPaper(paper.id);
  else if (key === ' ') actions.toggleSelected(paper.id);
  else {
    const offer = explorer.offers(paper).find((each) => each.key === key);
    if (offer === undefined) return false;
    actions.ask(offer.question);
  }
  return true;
}

function walkTo(arrow: Arrow, alongCitations: boolean, { explorer, view }: KeyTarget): boolean {
  const { model } = view;
  if (model === null || model.scene.nodes.length === 0) return false;
  const map: WalkMap = { ...model, importance: (id) => model.looks.get(id)?.importance ?? 0 };
  const from = explorer.hovered.peek() ?? explorer.state.peek().paper;
  const isPlaced = from !== null && view.placeOf(from) !== null;
  const next = isPlaced ? walk(map, from, arrow, alongCitations) : firstOf(map);
  if (next === null) {
    explorer.actions.announce('Nothing further that way.');
    return true;
  }
  explorer.actions.hover(next);
  view.reveal(next);
  return true;
}

/** The root of a tree; elsewhere the most cited paper. */
function firstOf({ scene, importance, kind }: WalkMap): string | null {
  if (isTree(kind)) return scene.nodes[0]?.id ?? null;
  return scene.nodes.reduce<string | null>(
    (best, { id }) => (best === null || importance(id) > importance(best) ? id : best),
    null,
  );
}
