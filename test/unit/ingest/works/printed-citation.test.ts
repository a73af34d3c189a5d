import fc from 'fast-check';
import { distance } from 'fastest-levenshtein';
import { describe, expect, it } from 'vitest';
import { findTitle, isNamed, toPrintedCitation } from '../../../../ingest/works/lines/printed-citation.ts';

function found(text: string, title: string): string | null {
  const citation = toPrintedCitation(text);
  const stretch = findTitle(citation, title.replaceAll(' ', ''));
  return stretch === null ? null : citation.text.slice(stretch.start, stretch.end);
}

describe('a title in a citation', () => {
  it.each([
    ['L. Lamport. Paxos Made Simple. 2001', 'paxos made simple', 'Paxos Made Simple'],
    ['Détection d’er- reurs &amp; codes. 1999', 'detection derreurs and codes', 'Détection d’er- reurs & codes'],
    ['The part-time parliarnent. 1998', 'the part time parliament', 'The part-time parliarnent'],
  ])('in "%s" is found where it stands', (text, title, printed) => {
    expect(found(text, title)).toBe(printed);
  });

  it('is not the beginning of a longer word', () => {
    expect(found('Linear codes. Part II', 'part i')).toBeNull();
  });

  it('is where a comparison with every part of the text finds the fewest errors', () => {
    const letters = fc.string({ unit: fc.constantFrom('a', 'b'), minLength: 20, maxLength: 24 });
    const title = fc.string({ unit: fc.constantFrom('a', 'b'), minLength: 12, maxLength: 14 });
    fc.assert(
      fc.property(letters, title, (text, wanted) => {
        const parts = Array.from({ length: text.length }, (_, start) =>
          Array.from({ length: text.length - start }, (_end, more) => text.slice(start, start + more + 1)),
        ).flat();
        const fewest = Math.min(...parts.map((part) => distance(part, wanted)));
        expect(findTitle(toPrintedCitation(text), wanted)?.errors ?? null).toBe(fewest <= 1 ? fewest : null);
      }),
      { numRuns: 300 },
    );
  });
});

describe('a surname in a citation', () => {
  it('is found misread, broken, or cut by the page reader', () => {
    const named = (text: string, surname: string) => isNamed(toPrintedCitation(text), surname);
    expect(named('Schneidcr, F. B.', 'schneider')).toBe(true);
    expect(named('Garcia-Mo- lina, H.', 'garciamolina')).toBe(true);
    expect(named('L AMPORT , L.', 'lamport')).toBe(true);
    expect(named('Lee, K.', 'lei')).toBe(false);
  });
});
