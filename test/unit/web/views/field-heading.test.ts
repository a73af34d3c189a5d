import { expect, it } from 'vitest';
import { fieldHeading } from '../../../../web/views/field/field-heading.ts';

it.each([
  [['savedrecs'], '/', 'The whole field'],
  [['mcda_scopus'], '/w/default/', 'The whole field'],
  [['export (3)'], '/', 'The whole field'],
  [['export (3)'], '/w/tidal-mixing/', 'Tidal mixing'],
  [['Consensus'], '/', 'Consensus'],
  [['optimal transport'], '/w/ot/', 'optimal transport'],
  [['Consensus', 'Clocks'], '/', 'The whole field'],
])('heads the lists %j at %s with "%s"', (titles, path, heading) => {
  expect(fieldHeading(titles, path)).toBe(heading);
});
