/** A block of a list as a flat row of text runs, whatever markup it was written in. */
export type Style = 'plain' | 'bold' | 'italic' | 'code';

export interface ContentLink {
  readonly url: string;
  /** Holds an image and no words: a badge. */
  readonly imageOnly: boolean;
}

export interface TextRun {
  readonly text: string;
  /** The runs of one link share this object. */
  readonly link: ContentLink | null;
  readonly style: Style;
  /** Line of the file, from 1. */
  readonly line: number;
  /** The run is layout: a rendered line break, a line end in the source only, the end of a table cell, or padding around a tag. */
  readonly gap?: 'break' | 'wrap' | 'cell' | 'tag';
}

export type Content = readonly TextRun[];

/** Readable text: white space collapsed, emoji codes and invisible characters dropped. */
export function tidy(text: string): string {
  return text
    .replace(/[\uFFFC\u00AD\u200B-\u200D\u2060\u2063\uFEFF]/g, '')
    .replace(/(^|\s):[a-z0-9_+-]+:(?=\s|$)/g, '$1')
    .replace(/\s+/g, ' ')
    .trim();
}

/** The tidied text of some runs or slots. Entry keys are made of it, so it must not change between releases. */
export function textOf(parts: readonly { readonly text: string }[]): string {
  return tidy(parts.map(({ text }) => text).join(''));
}

export function linksOf(content: Content): ContentLink[] {
  return [...new Set(content.flatMap(({ link }) => link ?? []))];
}

export function hasWords(text: string): boolean {
  return /[\p{L}\p{N}]/u.test(text);
}
