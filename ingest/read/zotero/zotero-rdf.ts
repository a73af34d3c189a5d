import type { JsonObject } from '../../../graph/model/objects.ts';
import { bibliographyList } from '../entry/bibliographic-item.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { ReadListResult } from '../entry/read-item.ts';
import { mapElements, select, type XmlElement } from '../entry/xml.ts';
import { isZoteroPart, zoteroEntry } from './zotero.ts';
import { collectionPaths } from './zotero-collections.ts';

/** @throws StemmaError `bad-input` for what is no XML, `too-large` beyond the limit of bibliographies */
export function readZoteroRdf(text: string, { name }: { readonly name: string }): ReadListResult {
  const source = { xml: checkBibliographyText(text, name), file: name };
  const parts = mapElements(source, ['*'], (element, line) => ({ element, line, uri: uriIn(element, 'about') }));
  const byUri = new Map(parts.flatMap(({ uri, element }) => (uri === '' ? [] : [[uri, element]])));
  const collections = parts.flatMap(({ element, uri }) => {
    if (element.name !== 'Collection') return [];
    const members = select(element, 'hasPart').map((part) => uriIn(part, 'resource'));
    return { key: uri, name: textAt(element, 'title') ?? 'Collection', collections: members, items: members };
  });
  const paths = collectionPaths(collections);
  const entries = parts.flatMap(({ element, line, uri }) => {
    if (textAt(element, 'itemType') === undefined) return [];
    const item = toZotero(element, byUri);
    const context = { line, raw: textAt(element, 'title') ?? '', collections: paths.get(uri) ?? [] };
    return isZoteroPart(item) ? [] : [zoteroEntry(item, context)];
  });
  return bibliographyList(name, entries, entries.length === 0 ? [`${name}: no items of Zotero found.`] : []);
}

const roles = ['author', 'editor', 'translator', 'director', 'programmer', 'presenter', 'contributor'];

/** Converts an element to an item of Zotero's JSON. The elements that it is part of give journal, volume and series. */
function toZotero(element: XmlElement, byUri: ReadonlyMap<string, XmlElement>): JsonObject {
  // A linked element is either nested in the link, or named by its URI.
  const follow = (from: XmlElement, name: string) =>
    select(from, name).flatMap((link) => byUri.get(uriIn(link, 'resource')) ?? select(link, '*'));
  const containers = follow(element, 'isPartOf');
  const series = containers.flatMap((container) => follow(container, 'isPartOf'));
  const all = [element, ...containers, ...series];
  const own = (path: string) => textAt(element, path);
  const first = (among: readonly XmlElement[], path: string) => among.map((one) => textAt(one, path)).find(Boolean);
  const identifiers = all.flatMap((one) => select(one, 'identifier').map(ownText));
  const numbered = (scheme: string) =>
    identifiers.find((each) => each.startsWith(`${scheme} `))?.slice(scheme.length + 1);
  return {
    itemType: own('itemType'),
    title: own('title'),
    creators: roles.flatMap((creatorType) =>
      select(element, `${creatorType}s/Seq/li/Person`).map((person) => ({
        creatorType,
        lastName: textAt(person, 'surname'),
        firstName: textAt(person, 'givenName') ?? textAt(person, 'givenname'),
      })),
    ),
    date: own('date'),
    publicationTitle: first(containers, 'title'),
    conferenceName: own('presentedAt/Conference/title'),
    series: first(series, 'title'),
    volume: first(all, 'volume'),
    issue: first(all, 'number'),
    edition: own('edition'),
    pages: own('pages'),
    publisher: own('publisher/Organization/name'),
    place: own('publisher/Organization/adr/Address/locality'),
    abstractNote: own('abstract'),
    language: own('language'),
    citationKey: own('citationKey'),
    extra: own('description'),
    DOI: numbered('DOI'),
    ISBN: numbered('ISBN'),
    ISSN: numbered('ISSN'),
    url: own('identifier/URI/value'),
    tags: select(element, 'subject').map((tag) => ownText(tag) || textAt(tag, 'AutomaticTag/value')),
    notes: follow(element, 'isReferencedBy').map((memo) => textAt(memo, 'value')),
  };
}

/** The value of `rdf:about` or `rdf:resource`, whatever the prefix; empty if there is none. */
function uriIn({ attributes }: XmlElement, name: 'about' | 'resource'): string {
  return Object.entries(attributes).find(([key]) => key.replace(/^.*:/, '') === name)?.[1] ?? '';
}

function textAt(element: XmlElement, path: string): string | undefined {
  return select(element, path).map(ownText)[0] || undefined;
}

/** Without the text of nested elements. */
function ownText({ children }: XmlElement): string {
  return children
    .filter((child) => typeof child === 'string')
    .join('')
    .trim();
}
