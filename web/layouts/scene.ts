/** What a layout gives and the map draws: places and lines, in pixels at zoom 1, without a word about how they are drawn. */
export interface PlacedNode {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** Where the label has its room; `auto`: to the right if there is some; `around`: on any side that has some. */
  readonly labelSide: 'right' | 'left' | 'auto' | 'around';
}

export interface PlacedLine {
  /** The paper that cites, and the one it cites. */
  readonly citing: string;
  readonly cited: string;
  /**
   * `branch`: of the tree, down from the parent and along the level of the child; `link`: a curve between two papers;
   * `arc`: one that sags between two of one row; `edge`: a straight line; `arrow`: one that points at the cited paper.
   */
  readonly kind: 'branch' | 'link' | 'arc' | 'edge' | 'arrow';
  /** For a branch: the paper from which the other hangs. */
  readonly parent: string | null;
}

export interface YearMark {
  readonly year: number;
  readonly x: number;
}

export interface Lane {
  /** Number of the cluster or theme; null: papers of no or of a small cluster. */
  readonly cluster: number | null;
  readonly top: number;
  readonly bottom: number;
  /** Of a theme: its papers that are not drawn. */
  readonly hidden?: number;
  /** In a map of landmarks: where flags may stand. */
  readonly flagRoom?: { readonly top: number; readonly bottom: number };
}

export interface Scene {
  readonly nodes: readonly PlacedNode[];
  readonly lines: readonly PlacedLine[];
  /** From left to right; empty where years do not run along x. */
  readonly years: readonly YearMark[];
  readonly lanes: readonly Lane[];
  /** Papers that have no place on the axis of years. */
  readonly undated: readonly string[];
  /** Only in a map of landmarks. Its dots have `auto` as their `labelSide`. */
  readonly flags?: { readonly titleLines: number; readonly gutter: number };
  /** Everything lies between 0 and these. */
  readonly width: number;
  readonly height: number;
}

export type PictureKind = 'field' | 'network' | 'stemma' | 'outline';

/** A tree has room for every label and is read like a page; other pictures are zoomed. */
export function isTree(kind: PictureKind): boolean {
  return kind === 'stemma' || kind === 'outline';
}

export function isThemed({ kind, scene }: { readonly kind: PictureKind; readonly scene: Scene }): boolean {
  return isTree(kind) && scene.lanes.length > 0;
}

/** In pixels: a narrower stage is laid out for a phone. */
export const narrowBelow = 560;

export interface StageSize {
  readonly width: number;
  readonly height: number;
}
