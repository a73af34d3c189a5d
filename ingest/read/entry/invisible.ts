/** Characters that show nothing and come along when text is copied. Joiners stay: Persian and Indic scripts need them. */
const invisible = /[\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060\u2066-\u2069\uFEFF]/g;

export function withoutInvisible(text: string): string {
  return text.replace(invisible, '');
}

/** A terminal's colour codes, as in the saved output of `grep --color`. */
export function withoutColors(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape character begins a code
  return text.replace(/\u001b\[[\d;]*[mK]/g, '');
}

const space = String.raw`\u00A0\u1680\u2000-\u200A\u202F\u205F\u3000`;
const blank = String.raw`[ \t${space}\u200B\u200E\u200F\u2060\uFEFF]`;
const lineStart = new RegExp(String.raw`^(${blank}*)([-*+]|\d{1,9}[.)]|#{1,6})${blank}+(?=\S)`, 'gm');

/** Markdown sees a bullet, a number or a heading only between plain spaces. */
export function withPlainMarkers(markdown: string): string {
  const plain = (gap: string) => withoutInvisible(gap).replace(/[^ \t]/g, ' ');
  return markdown.replace(lineStart, (all, indent: string, marker: string) =>
    /[^ -~\t]/.test(all) ? `${plain(indent)}${marker} ` : all,
  );
}
