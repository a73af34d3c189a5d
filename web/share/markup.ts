import { escapeXml } from '../../graph/model/escape-xml.ts';

/** SVG as text. What lists and sources say goes in as text and is escaped here: it never becomes markup. */
export class Markup {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

type Attributes = Readonly<Record<string, string | number | undefined>>;

export function element(name: string, attributes: Attributes, ...content: readonly (Markup | string)[]): Markup {
  const written = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [` ${key}="${escaped(typeof value === 'number' ? String(rounded(value)) : value)}"`],
  );
  const inside = content.map((part) => (part instanceof Markup ? part.text : escaped(part))).join('');
  return new Markup(`<${name}${written.join('')}${inside === '' ? '/>' : `>${inside}</${name}>`}`);
}

function escaped(text: string): string {
  return escapeXml(readable(text));
}

/** Leaves out characters that XML refuses: one of them would make the whole picture unreadable. */
export function readable(text: string): string {
  return text.replace(/[^\t\n\r\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu, '');
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
