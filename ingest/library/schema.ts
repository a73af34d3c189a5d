/**
 * The library's tables: what sources, lists and people said, and which work each of it means. Bodies are JSON. The graph can
 * be made of them at any time.
 */
import type { SchemaPart } from '../../graph/sqlite/migrations.ts';
import { keepKeysOfLibrary } from './identity/released-keys.ts';
import { noteExportedKeys } from './identity/upgraded-keys.ts';
import { indexFormsAgain } from './upgrade/index-forms.ts';

const tables = `
CREATE TABLE library_state (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  id TEXT NOT NULL,
  change INTEGER NOT NULL, -- grows with every change that a graph has to follow
  forgotten INTEGER NOT NULL -- notes of changes up to this one are gone
);

-- A list whose lines print works has a row without a body.
CREATE TABLE source_records (n INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, source TEXT, body TEXT);
CREATE INDEX source_records_by_source ON source_records (source);

CREATE TABLE works (n INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE, stub INTEGER NOT NULL, body TEXT NOT NULL);
CREATE TABLE work_aliases (alias TEXT PRIMARY KEY, work INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX work_aliases_by_work ON work_aliases (work);

-- What is compared in a merge: a record, or strings that print the same. A component is merged by itself.
CREATE TABLE forms (
  n INTEGER PRIMARY KEY,
  component INTEGER NOT NULL,
  work INTEGER NOT NULL,
  record INTEGER UNIQUE, -- null for a printed form
  rule TEXT NOT NULL,
  body TEXT -- null for a record
);
CREATE INDEX forms_by_component ON forms (component);
CREATE INDEX forms_by_work ON forms (work);
-- Hashes of all keys under which a form is looked for.
CREATE TABLE form_keys (key INTEGER NOT NULL, form INTEGER NOT NULL, PRIMARY KEY (key, form)) WITHOUT ROWID;

CREATE TABLE reference_strings (
  record INTEGER NOT NULL,
  position INTEGER NOT NULL,
  form INTEGER, -- null for a string that names nothing
  body TEXT NOT NULL,
  PRIMARY KEY (record, position)
) WITHOUT ROWID;
CREATE INDEX reference_strings_by_form ON reference_strings (form, record);

CREATE TABLE read_lists (id TEXT PRIMARY KEY, origin TEXT NOT NULL UNIQUE, body TEXT NOT NULL, text TEXT NOT NULL);
-- told: which records sources named for the line's links and names, as JSON.
CREATE TABLE list_lines (list TEXT NOT NULL, position INTEGER NOT NULL, body TEXT NOT NULL, told TEXT NOT NULL,
  PRIMARY KEY (list, position))
  WITHOUT ROWID;
CREATE TABLE line_papers (paper TEXT NOT NULL, list TEXT NOT NULL, position INTEGER NOT NULL,
  PRIMARY KEY (paper, list, position)) WITHOUT ROWID;
-- The keys of forms that may change what a line means.
CREATE TABLE line_keys (key INTEGER NOT NULL, list TEXT NOT NULL, position INTEGER NOT NULL,
  PRIMARY KEY (key, list, position)) WITHOUT ROWID;
CREATE INDEX line_keys_by_list ON line_keys (list);
CREATE TABLE list_decisions (list TEXT PRIMARY KEY, json TEXT NOT NULL);
CREATE TABLE journal (id TEXT PRIMARY KEY, kind TEXT NOT NULL, started_at TEXT NOT NULL, body TEXT NOT NULL);

-- Ready-made graphs: one row a paper, with the row numbers of those that it cites.
CREATE TABLE imported_papers (
  n INTEGER PRIMARY KEY,
  id TEXT NOT NULL,
  source TEXT NOT NULL,
  body TEXT NOT NULL,
  cites TEXT NOT NULL DEFAULT '[]',
  UNIQUE (id, source)
);

-- What a graph has to follow. A paper is looked up when the graph is brought up to date, so a note is its id alone.
CREATE TABLE changed_papers (id TEXT PRIMARY KEY, change INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE changed_lists (id TEXT PRIMARY KEY, change INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE moved_papers (n INTEGER PRIMARY KEY, former TEXT NOT NULL, now TEXT NOT NULL, change INTEGER NOT NULL);
`;

/** Who cites an imported paper, so that nobody has to read what all of them cite. */
const importedCitations = `
CREATE TABLE imported_citations (cited INTEGER NOT NULL, citing INTEGER NOT NULL, PRIMARY KEY (cited, citing)) WITHOUT ROWID;
INSERT INTO imported_citations SELECT c.value, i.n FROM imported_papers AS i CROSS JOIN json_each(i.cites) AS c ORDER BY 1, 2;
`;

const citationKeys = `
CREATE TABLE citation_keys (
  n INTEGER PRIMARY KEY, -- older keys have smaller numbers
  key TEXT NOT NULL COLLATE NOCASE UNIQUE,
  paper TEXT NOT NULL,
  first_paper TEXT, -- the id for which it was made, once it has moved to another
  rank INTEGER NOT NULL DEFAULT 0
);
CREATE INDEX citation_keys_by_paper ON citation_keys (paper);
CREATE INDEX citation_keys_by_first_paper ON citation_keys (first_paper) WHERE first_paper IS NOT NULL;
`;

const pendingReferences = `
CREATE TABLE pending_references (cited TEXT NOT NULL, citing TEXT NOT NULL, position INTEGER NOT NULL,
  PRIMARY KEY (cited, citing)) WITHOUT ROWID;
`;

export const keepMatches = `INSERT OR IGNORE INTO released_matches SELECT list, body ->> 'key', body ->> 'papers' FROM list_lines
  WHERE iif(json_valid(body), body ->> 'status' = 'matched' AND body ->> 'decidedBy' = 'rule', false)`;

/** What the rules of an earlier release matched, as JSON lists of paper ids. */
const releasedMatches = `
CREATE TABLE released_matches (list TEXT NOT NULL, entry TEXT NOT NULL, papers TEXT NOT NULL, PRIMARY KEY (list, entry)) WITHOUT ROWID;
${keepMatches};
`;

/** `now`: a present id or alias. Keys remember some ids that earlier releases dropped. */
const formerIds = `
CREATE TABLE former_ids (id TEXT PRIMARY KEY, now TEXT NOT NULL) WITHOUT ROWID;
CREATE INDEX former_ids_by_now ON former_ids (now);
INSERT OR IGNORE INTO former_ids SELECT first_paper, paper FROM citation_keys
  WHERE first_paper IS NOT NULL AND first_paper <> paper
    AND first_paper NOT IN (SELECT id FROM works) AND first_paper NOT IN (SELECT alias FROM work_aliases);
UPDATE library_state SET change = change + 1 WHERE EXISTS (SELECT 1 FROM former_ids);
INSERT OR REPLACE INTO changed_papers SELECT now, (SELECT change FROM library_state) FROM former_ids;
`;

const staleForms = 'CREATE TABLE stale_forms (n INTEGER PRIMARY KEY, form INTEGER NOT NULL)';

/** The next change merges these again: references of databases, works in capitals, and works of several listed records. */
const noteCitedWorks = `
INSERT INTO stale_forms (form) SELECT f.n FROM forms AS f CROSS JOIN works AS w ON w.n = f.work
  WHERE instr(f.body, '"isUntitled":') OR instr(f.body, '"print":') AND (instr(f.body, '"venue":null')
      OR f.component IN (SELECT component FROM forms GROUP BY component HAVING min(work) < max(work)))
    OR iif(json_valid(w.body), w.body ->> 'title' NOT GLOB '*[a-z]*' OR w.body ->> 'venue' NOT GLOB '*[a-z]*', false)
    OR f.work IN (SELECT own.work FROM source_records AS r CROSS JOIN forms AS own ON own.record = r.n
      WHERE r.source = 'list' GROUP BY own.work HAVING count(*) > 1)
  ORDER BY f.component;
`;

/**
 * Lines can be looked up and replaced one by one. `item`: what the reader made of the line, null until the list is read again;
 * a release that changes its shape sets it to null. `prints`: the line prints a reference of its list.
 */
const singleLines = `
ALTER TABLE list_lines RENAME TO old_list_lines;
CREATE TABLE list_lines (list TEXT NOT NULL, position INTEGER NOT NULL, key TEXT, prints INTEGER NOT NULL DEFAULT 0,
  body TEXT NOT NULL, told TEXT NOT NULL, item TEXT, PRIMARY KEY (list, position));
INSERT INTO list_lines (list, position, key, body, told)
  SELECT list, position, iif(json_valid(body), body ->> 'key', NULL), body, told FROM old_list_lines;
DROP TABLE old_list_lines;
CREATE INDEX list_lines_by_key ON list_lines (list, key);
CREATE INDEX list_lines_printing ON list_lines (list, position) WHERE prints;
CREATE INDEX line_papers_by_line ON line_papers (list, position);
DROP INDEX line_keys_by_list;
CREATE INDEX line_keys_by_line ON line_keys (list, position);
CREATE TABLE changed_lines (list TEXT NOT NULL, position INTEGER NOT NULL, change INTEGER NOT NULL,
  PRIMARY KEY (list, position)) WITHOUT ROWID;
`;

/**
 * Bodies of works and references may be arrays from here on (`graph/sqlite/packed.ts`), that of a form may be a count or
 * absent, and the text of a list may be compressed. No row changes.
 */
const packedBodies = () => {};

const saved = 'CREATE TABLE saved (kind TEXT NOT NULL, key TEXT NOT NULL, body TEXT NOT NULL, PRIMARY KEY (kind, key))';

/**
 * The next change merges these again: entries of bibliographies that lost their DOI to another, or have another title than a source
 * or import of their work. Imported papers that a stub hid are shown again.
 */
const noteBorrowedIdentifiers = `
INSERT INTO stale_forms (form) SELECT f.n FROM source_records AS r CROSS JOIN forms AS f ON f.record = r.n
    CROSS JOIN works AS w ON w.n = f.work
  WHERE r.source = 'list' AND iif(json_valid(r.body), r.body ->> '$.identifiers.doi' IS NOT NULL AND w.id GLOB 'title:*'
    OR r.body ->> 'identifiers' <> '{}' AND EXISTS (
    SELECT 1 FROM (
      SELECT o.body FROM forms AS own CROSS JOIN source_records AS o ON o.n = own.record
        WHERE own.work = w.n AND o.source <> 'list'
      UNION ALL SELECT body FROM imported_papers
        WHERE id IN (SELECT w.id UNION ALL SELECT alias FROM work_aliases WHERE work = w.n)
    ) WHERE iif(json_valid(body), lower(body ->> 'title') <> lower(r.body ->> 'title'), false)), false)
  ORDER BY f.component;
UPDATE library_state SET change = change + 1 WHERE EXISTS (SELECT 1 FROM works JOIN imported_papers USING (id) WHERE stub);
INSERT OR REPLACE INTO changed_papers
  SELECT id, (SELECT change FROM library_state) FROM works JOIN imported_papers USING (id) WHERE stub;
`;

/** `compared`: the upgrade is complete, and has replaced the key. */
const upgradedKeys =
  'CREATE TABLE upgraded_keys (key TEXT PRIMARY KEY, compared INTEGER NOT NULL DEFAULT 0) WITHOUT ROWID';

/** The next change merges these again: cited works with a DOI among their aliases. */
const noteUnusedDois = `
INSERT INTO stale_forms (form) SELECT f.n FROM forms AS f WHERE f.work IN (
  SELECT work FROM work_aliases WHERE alias GLOB 'doi:*' EXCEPT SELECT work FROM forms WHERE record IS NOT NULL)
  ORDER BY f.component;
`;

/** The next command reads the stored lists again, and merges again their records, works of several forms, and "SCI REP-UK" and its like. */
const readListsAgain = `
CREATE TABLE stale_lists (id TEXT PRIMARY KEY) WITHOUT ROWID;
INSERT INTO stale_lists SELECT id FROM read_lists WHERE iif(json_valid(body), body ->> 'format' IS NOT 'pdfs', false);
INSERT INTO stale_forms (form) SELECT min(f.n) FROM forms AS f LEFT JOIN source_records AS r ON r.n = f.record
  GROUP BY f.component HAVING count(*) > 1 OR max(r.source = 'list');
INSERT INTO stale_forms (form) SELECT DISTINCT form FROM reference_strings WHERE form NOT NULL AND body GLOB '*-[A-Z][A-Z]*, V[0-9]*';
`;

export const libraryPart: SchemaPart = {
  name: 'library',
  steps: [
    tables,
    importedCitations,
    citationKeys,
    keepKeysOfLibrary,
    pendingReferences,
    releasedMatches,
    indexFormsAgain,
    formerIds,
    keepMatches,
    indexFormsAgain,
    staleForms,
    noteCitedWorks,
    singleLines,
    packedBodies,
    saved,
    keepMatches,
    noteBorrowedIdentifiers,
    upgradedKeys,
    noteExportedKeys,
    noteUnusedDois,
    indexFormsAgain,
    readListsAgain,
  ],
};

export const tableNames: readonly string[] = libraryPart.steps
  .filter((step) => typeof step === 'string')
  .flatMap((step) => [...step.matchAll(/^CREATE TABLE (\w+)/gm)])
  .map(([, name]) => name!);
