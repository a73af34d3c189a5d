/**
 * The graph's tables. Inside, papers are numbers; outside, ids. What a query needs is a column, the rest of a row is its
 * `body`: the whole object as JSON with sorted keys, or packed, so that two rows are the same when their bodies are.
 *
 * `papers` is narrow on purpose: the topology and every count are read from it and from `citations` alone.
 */
import type { SchemaPart } from '../../sqlite/migrations.ts';

const tables = `
CREATE TABLE graph_state (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  version INTEGER NOT NULL,
  library TEXT, -- which library the graph follows, and how far
  library_change INTEGER
);
INSERT INTO graph_state VALUES (1, 0, NULL, NULL);

CREATE TABLE papers (
  n INTEGER PRIMARY KEY,
  id TEXT NOT NULL UNIQUE,
  year INTEGER,
  published_on TEXT,
  stub INTEGER NOT NULL,
  -- Kept in step with citations within each transaction: a search orders thousands of papers by them.
  reference_count INTEGER NOT NULL DEFAULT 0,
  citation_count INTEGER NOT NULL DEFAULT 0
);
CREATE TABLE paper_bodies (n INTEGER PRIMARY KEY REFERENCES papers (n), body TEXT NOT NULL);

-- The text is folded before it comes here, and words are what spaces part: the ascii tokenizer does no more than that.
CREATE VIRTUAL TABLE paper_words USING fts5 (
  words, content = '', contentless_delete = 1, detail = 'none', tokenize = 'ascii', prefix = '1 2 3'
);

CREATE TABLE aliases (alias TEXT PRIMARY KEY, paper INTEGER NOT NULL REFERENCES papers (n)) WITHOUT ROWID;
CREATE INDEX aliases_by_paper ON aliases (paper);

-- Citations share a few sets of sources ("crossref and openalex"); each set counts its citations.
CREATE TABLE source_sets (n INTEGER PRIMARY KEY, names TEXT NOT NULL UNIQUE, citations INTEGER NOT NULL DEFAULT 0);
CREATE TABLE citations (
  citing INTEGER NOT NULL REFERENCES papers (n),
  cited INTEGER NOT NULL REFERENCES papers (n),
  source_set INTEGER NOT NULL REFERENCES source_sets (n),
  PRIMARY KEY (citing, cited)
) WITHOUT ROWID;
CREATE INDEX citations_by_cited ON citations (cited);

-- What is known of some citations beyond who asserts them: a table of its own, because most have nothing.
CREATE TABLE citation_influence (
  citing INTEGER NOT NULL,
  cited INTEGER NOT NULL,
  body TEXT NOT NULL,
  PRIMARY KEY (citing, cited),
  FOREIGN KEY (citing, cited) REFERENCES citations (citing, cited) ON DELETE CASCADE
) WITHOUT ROWID;

CREATE TABLE lists (id TEXT PRIMARY KEY, summary TEXT NOT NULL, body TEXT NOT NULL);
CREATE TABLE entries (
  list TEXT NOT NULL REFERENCES lists (id),
  position INTEGER NOT NULL,
  body TEXT NOT NULL,
  PRIMARY KEY (list, position)
);
CREATE TABLE entry_papers (
  list TEXT NOT NULL,
  position INTEGER NOT NULL,
  paper TEXT NOT NULL,
  PRIMARY KEY (paper, list, position),
  FOREIGN KEY (list, position) REFERENCES entries (list, position)
) WITHOUT ROWID;
CREATE INDEX entry_papers_by_entry ON entry_papers (list, position);
CREATE TABLE systems (id TEXT PRIMARY KEY, body TEXT NOT NULL);
`;

/** `papers`: a JSON list of ids. */
const recentChanges = 'CREATE TABLE recent_changes (version INTEGER PRIMARY KEY, papers TEXT NOT NULL);';

/** How many papers there are, and how many are stubs, is asked after every ingest. */
const stubs = 'CREATE INDEX papers_by_stub ON papers (stub)';

const versionMarks = 'CREATE TABLE version_marks (version INTEGER PRIMARY KEY, mark TEXT NOT NULL)';

/** Small enough to stay in the cache while a search ranks thousands of papers. */
const oftenCited = 'CREATE INDEX papers_often_cited ON papers (n, citation_count) WHERE citation_count >= 4';

/** Bodies may be arrays from here on (`graph/sqlite/packed.ts`), so earlier releases must refuse the file. No row changes. */
const packedBodies = () => {};

export const graphPart: SchemaPart = {
  name: 'graph',
  steps: [tables, recentChanges, stubs, versionMarks, oftenCited, packedBodies],
};
