/** The APIs that can be asked, in the order in which they are. Each name stands in `--sources` and in provenance. */
export const sourceNames = [
  'openalex',
  'crossref',
  'datacite',
  's2',
  'arxiv',
  'dblp',
  'opencitations',
  'unpaywall',
] as const;
export type SourceName = (typeof sourceNames)[number];
