import { expect, it } from 'vitest';
import { completeBibliography } from '../../../../ingest/read/complete-bibliography.ts';
import { readListText } from '../../../../ingest/read/read-list-text.ts';

const found = { doi: '10.1145/279227.279229' };
const texts: readonly (readonly [name: string, text: string, added: string])[] = [
  [
    'a.bib',
    '\uFEFF% mine\r\n@string{t = "TOCS"}\r\n\r\n@Article{lam98,\r\n\ttitle = {Paxos},\r\n\tjournal = t\r\n}',
    '\r\n\tdoi = {10.1145/279227.279229},',
  ],
  ['b.bib', '@article(lam98, title = "Paxos", year = 1998)', ' doi = {10.1145/279227.279229},'],
  [
    'a.ris',
    'TY  - JOUR\nTI  - Paxos\nKW  - a\nER  - \nTY  - JOUR\nTI  - Raft\nER  - ',
    'DO  - 10.1145/279227.279229\n',
  ],
  ['a.json', '[\n  {\n    "title": "Paxos",\n    "custom": 1.0\n  }\n]\n', '\n    "DOI": "10.1145/279227.279229",'],
];

it.each(texts)('%s gets an identifier and keeps every other byte', (name, text, added) => {
  const { items, format } = readListText(text, { name });
  const completed = completeBibliography(
    text,
    format,
    new Map([[{ line: items[0]!.line, raw: items[0]!.mentions[0]!.raw! }, found]]),
  );
  expect(completed.replace(added, '')).toBe(text);
  expect(readListText(completed, { name }).items.map(({ mentions }) => mentions[0]!.identifiers.doi)).toEqual(
    items.map((_, at) => (at === 0 ? found.doi : undefined)),
  );
});
