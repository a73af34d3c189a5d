/**
 * The kinds of questions, and what the page shows for each: the only list of them. A new kind is a folder here and a line
 * in `views`.
 */
import type { ComponentType } from 'preact';
import { Stage } from '../map/stage.tsx';
import { compareKind } from '../questions/compare.ts';
import { fieldKind } from '../questions/field.ts';
import { listKind } from '../questions/list.ts';
import { mostCitedKind } from '../questions/most-cited.ts';
import { pathKind } from '../questions/path.ts';
import { planKind } from '../questions/plan.ts';
import { stemmaKind } from '../questions/stemma.ts';
import { storyKind } from '../questions/story.ts';
import type { Kind, Question, Shown } from '../state/question.ts';
import { whyInTree } from '../state/why-shown.ts';
import { FieldPanel } from './field/panel.tsx';
import { StemmaPanel } from './stemma/panel.tsx';

export interface View {
  readonly kind: Kind;
  /** The wide list, or the outline beside the picture: the question as a sentence whose parts can be changed, then its list. */
  readonly Panel: ComponentType<Shown>;
  /** What the stage shows. The same component for two kinds stays where it is when one follows the other. */
  readonly Picture: ComponentType<Shown>;
  /** Why a paper is part of the answer; null if it is not, or nothing can be said. */
  readonly why?: ((answer: unknown, id: string) => string | null) | undefined;
}

/** The last one takes any address: it is what the page begins with. */
export const views: readonly View[] = [
  view(stemmaKind, { Panel: StemmaPanel, Picture: Stage, why: whyInTree }),
  viewLater(planKind, () => import('./plan/parts.ts')),
  viewLater(pathKind, () => import('./path/parts.ts')),
  viewLater(compareKind, () => import('./compare/parts.ts')),
  viewLater(storyKind, () => import('./story/parts.ts')),
  viewLater(mostCitedKind, () => import('./most-cited/parts.ts')),
  viewLater(listKind, () => import('./list/parts.ts')),
  view(fieldKind, { Panel: FieldPanel, Picture: Stage }),
];

/** Panel and picture get the questions and answers of their kind, and no others. */
interface Parts<Q extends Question, A> {
  readonly Panel: ComponentType<Shown<Q, A>>;
  readonly Picture: ComponentType<Shown<Q, A>>;
  readonly why?: (answer: A, id: string) => string | null;
}

function view<Q extends Question, A>(kind: Kind<Q, A>, parts: Parts<Q, A>): View {
  return { kind, ...parts } as unknown as View;
}

/** The code of these parts comes with the first answer, so that the page itself comes sooner. */
function viewLater<Q extends Question, A>(kind: Kind<Q, A>, fetchParts: () => Promise<Parts<Q, A>>): View {
  const loaded: { parts?: Parts<Q, A> } = {};
  const load: Kind<Q, A>['load'] = async (...asked) => {
    const [answer, parts] = await Promise.all([kind.load(...asked), fetchParts()]);
    loaded.parts = parts;
    return answer;
  };
  return {
    kind: { ...kind, load } as unknown as Kind,
    get Panel() {
      return loaded.parts!.Panel as ComponentType<Shown>;
    },
    get Picture() {
      return loaded.parts!.Picture as ComponentType<Shown>;
    },
    why: (answer, id) => loaded.parts!.why?.(answer as A, id) ?? null,
  };
}
