import { expect, test } from 'vitest';
import { chooseQuote } from '../../../../graph/model/quote.ts';
import { keySentence, summaryOf } from '../../../../graph/model/summary.ts';

const quoted = (texts, names?) =>
  chooseQuote(
    texts.map((text) => ({ text })),
    names,
  )?.text;

test('quotes a sentence of descent before one of use', () => {
  const descent = 'Our protocol extends the leases of Gray (1989) to wide-area networks.';
  expect(quoted(['We use the workload of [4] in every experiment.', descent])).toBe(descent);
});

test.each([
  ['a fragment', 'and we extend the method of [3] to larger graphs than before.'],
  ['a sentence that was cut', 'We extend the well-known method of Lamport et al.'],
  ['a range of works', 'We build on a long line of earlier work [3–9].'],
  ['three works by name', 'We build on earlier work (Abel, 1999; Bohr, 2001; Curie, 2004a).'],
  ['a caption', 'Figure 3: Throughput when we use the cache of [3] in every run.'],
  ['two sentences that ran together', 'Throughput of inserts. this section, we use the cache of [3].'],
  ['a sentence about others', 'Chubby is based on the protocol described in [3].'],
  ['a sentence without a relation', 'We refer the interested reader to the survey [3].'],
])('does not quote %s', (_, text) => expect(quoted([text])).toBeUndefined());

test("takes the citing paper's own name for 'we'", () => {
  const text = 'Chubby is based on the protocol described in [3].';
  expect(quoted([text], ['Chubby'])).toBe(text);
});

test.each([
  'We use three categories of towns, but growth is more complex than that [4].',
  'Older systems [2] use two levels of isolation; we ask when the stronger is needed.',
  'We listed eight cases of a confirmed diagnosis to allow for bias [4].',
  'We study why the use of ferries [4] has declined in small towns.',
])('does not quote a relation to something else in "%s"', (text) => {
  expect(chooseQuote([{ text, citedAt: text.indexOf('[') }])).toBeUndefined();
});

const background = 'Bacteria defend themselves against viruses in many ways.';
const claim = 'Here we show that E. coli, unlike the strain of Li et al. (2001), cuts foreign DNA.';

test.each([
  [`${background} ${claim} More work on this question is clearly needed.`, claim],
  [`BACKGROUND: ${background}`, background],
  [
    'Results differ widely between the two groups of patients.',
    'Results differ widely between the two groups of patients.',
  ],
  ['We present a method whose description is cut off by the publisher...', undefined],
  ['Copyright 2004 by the publisher of this article, all rights reserved.', undefined],
])('finds the key sentence of "%s"', (abstract, sentence) => expect(keySentence(abstract)).toBe(sentence));

test('names the origin of each sentence', () => {
  const sourceOf = (notes) => summaryOf({ notes, abstract: claim }).addsSource;
  expect(sourceOf({})).toBe('abstract');
  expect(sourceOf({ adds: 'x', addsSource: 'Semantic Scholar' })).toBe('s2');
  expect(sourceOf({ adds: 'x', addsSource: 'model' })).toBe('model');
  expect(sourceOf({ adds: 'my own note' })).toBeUndefined();
});
