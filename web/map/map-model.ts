/** What the map is told to draw: a scene, and what each paper of it looks like. */
import type { PictureKind, Scene, StageSize } from '../layouts/scene.ts';
import type { AnswerCitation } from '../state/answer.ts';

export interface NodeLook {
  readonly label: string;
  /** Behind the label: "12 more" for branches that are cut; empty for none. */
  readonly suffix: string;
  /** Between both, muted: the year where no axis shows it, and in a tree as much of the title as fits. */
  readonly note: string;
  /** What the title says beyond the label. */
  readonly title: string;
  /** The label is the beginning of the title, so it stands first on either side of the mark. */
  readonly beginsTitle: boolean;
  /** Color, 0 to 7; null: other. */
  readonly slot: number | null;
  readonly isRoot: boolean;
  /** A system that people run: drawn as a square. */
  readonly isSystem: boolean;
  /** Known only from citations. */
  readonly isStub: boolean;
  /** Pale: one of the many papers beside landmarks. */
  readonly isDot?: boolean;
  /** Who gets a label first where there is not room for all. */
  readonly importance: number;
  readonly isListed: boolean;
}

export interface LaneName {
  readonly name: string;
  readonly slot: number | null;
  /** Of a theme: it shows all its papers on request. */
  readonly isOpen?: boolean;
}

export interface MapModel {
  /** Another key is another picture: the view is fitted anew. */
  readonly key: string;
  readonly kind: PictureKind;
  readonly scene: Scene;
  /** The part of the stage on which nothing lies: the whole field is fitted to it. */
  readonly room: StageSize;
  readonly looks: ReadonlyMap<string, NodeLook>;
  /** Every citation within the answer: drawn for one paper at a time. */
  readonly citations: readonly AnswerCitation[];
  /** Ids of the papers that stand out; null: all alike. */
  readonly highlighted: ReadonlySet<string> | null;
  readonly laneNames: ReadonlyMap<number | null, LaneName>;
}

/** Which papers stand out, and how. */
export interface MapMarks {
  /** Under the pointer or the keyboard's cursor. */
  readonly cursor: string | null;
  /** Open in the left column. */
  readonly focus: string | null;
  /** Papers that the left column names beside the open one: lines lead to them. Null: it names none yet. */
  readonly named: ReadonlySet<string> | null;
  readonly selected: ReadonlySet<string>;
  /** Papers that the reader has read: they have a tick. */
  readonly read: ReadonlySet<string>;
}

/** Where a label begins or, with `left` as its side, ends. */
export interface LabelAnchor {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly side: 'left' | 'right';
  /** As much of the title as fits at this zoom. */
  readonly note?: string;
  /** On a pole at `x`, which ends at `foot`, with the lines of its title under the name. */
  readonly flag?: { readonly x: number; readonly foot: number; readonly title: readonly string[] };
}
