/** The help text of `--sources`. */
export const sourcesHelp =
  'which sources to ask (default: openalex crossref datacite s2 arxiv; only when named: dblp opencitations unpaywall)';
