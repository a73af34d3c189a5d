/**
 * Reads bibliographies in JSON: CSL-JSON (a list, `{"items": […]}`, one object, or an object a line), Crossref's items,
 * Zotero's own JSON, and saved answers of OpenAlex and Semantic Scholar. One object, one item.
 */

import type { CslLike } from '../csl/citation-js.ts';
import { cslEntry } from '../csl/csl-entry.ts';
import { type BibliographicEntry, bibliographyList } from '../entry/bibliographic-item.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { ReadListResult, SkippedItem } from '../entry/read-item.ts';
import { outsideWarning } from '../records/record-list.ts';
import { isZoteroItem, isZoteroPart, zoteroEntry } from '../zotero/zotero.ts';
import { type CollectionPaths, collectionsInJson } from '../zotero/zotero-collections.ts';
import { type JsonElement, jsonElements } from './csl-json-elements.ts';
import { savedEntry, withCitedEntries, worksIn } from './saved-answers.ts';

// A list of objects: "items" also names the numbers in Zotero's collections.
const itemsOf = /"items"\s*:\s*\[\s*\{/;

/** @throws StemmaError `bad-input` for what is no text, `too-large` beyond the limit of bibliographies */
export function readCslJsonList(text: string, { name }: { readonly name: string }): ReadListResult {
  const clean = checkBibliographyText(text, name);
  const entries: BibliographicEntry[] = [];
  const skipped: SkippedItem[] = [];
  const warnings: string[] = [];
  const collections = collectionsInJson(clean);
  for (const element of elementsOf(clean).flatMap(worksIn)) {
    if (element.value !== undefined && isZoteroItem(element.value) && isZoteroPart(element.value)) {
      skipped.push({ line: element.line, text: element.raw.slice(0, 200), reason: 'shared data' });
      continue;
    }
    const entry = savedEntry(element) ?? readElement(element, collections);
    entries.push(entry);
    const problem =
      element.problem !== null
        ? `is no JSON (${element.problem}); its text is kept as written`
        : entry.title === ''
          ? 'has no title; its text is kept as written'
          : null;
    if (problem !== null) warnings.push(`${name}, line ${element.line}: the object ${problem}`);
  }
  if (entries.length === 0) warnings.push(`${name}: no objects ("[{"title": …}, …]") found.`);
  const cited = withCitedEntries(entries);
  return bibliographyList(name, cited.entries, [...outsideWarning(name, cited.outside), ...warnings], skipped);
}

/** The list under `items` where there is one, else the list that the file is. */
function elementsOf(text: string): JsonElement[] {
  const items = text.trimStart().startsWith('{') ? itemsOf.exec(text) : null;
  return jsonElements(text, items?.index ?? 0);
}

function readElement({ value, line, raw }: JsonElement, collections: CollectionPaths): BibliographicEntry {
  const item = value ?? {};
  if (isZoteroItem(item)) {
    const keys = [item.itemID, item.itemKey, item.key].map(String);
    const of = keys.map((key) => collections.get(key)).find((paths) => paths !== undefined);
    return zoteroEntry(item, { line, raw, collections: of ?? [] });
  }
  const csl = withPlainNames(item);
  const id = csl['citation-key'] ?? csl.id;
  const type = typeof csl.type === 'string' ? csl.type : 'item';
  const name = typeof id === 'string' || typeof id === 'number' ? ` ${id}` : '';
  return cslEntry(csl, { line, raw, label: `${type}${name}`, citationKey: name.trim() });
}

/** Objects of our own JSON Lines and of many scripts: `authors`, `year`, `venue`, `doi`, `url`. */
function withPlainNames(item: CslLike): CslLike {
  const names = { author: 'authors', issued: 'year', 'container-title': 'venue', DOI: 'doi', URL: 'url' };
  const added = Object.entries(names).flatMap(([field, plain]) =>
    item[field] === undefined && item[plain] !== undefined ? [[field, item[plain]]] : [],
  );
  return added.length === 0 ? item : { ...item, ...Object.fromEntries(added) };
}
