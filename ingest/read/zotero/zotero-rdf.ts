/**
 * Reads "Zotero RDF", the export that has collections, tags and notes: an element for each item, which refers to its journal,
 * its notes and its files by name, and one for each collection. Items become those of Zotero's JSON, so that one table of
 * types and fields does for both.
 */
import { groupBy } from '../../../graph/model/group-by.ts';
import { bibliographicItems, shortened, titleOfName } from '../entry/bibliographic-item.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { ReadListResult } from '../entry/read-item.ts';
import { mapElements, select, type XmlElement } from '../entry/xml.ts';
import { isZoteroPart, zoteroEntry } from './zotero.ts';
import { collectionPaths } from './zotero-collections.ts';

/** An element with its children by name, always as lists; `#text` is its text, `about` and `resource` are names of elements. */
interface Element {
  readonly [name: string]: readonly Element[] | string | undefined;
}

interface Part {
  readonly name: string;
  readonly element: Element;
  readonly line: number;
}

/**
 * @param options.name file name or address, for messages and as the list's title
 * @throws StemmaError `bad-input` for what is no XML, `too-large` beyond the limit of bibliographies
 */
export function readZoteroRdf(text: string, options: { readonly name: string }): ReadListResult {
  const parts = partsOf(checkBibliographyText(text, options.name), options.name);
  const named = new Map(parts.map(({ element }) => [String(element.about ?? ''), element]));
  const paths = collectionPaths(
    parts
      .filter(({ name }) => name === 'Collection')
      .map(({ element }) => ({
        key: String(element.about),
        name: textOf(element, 'title') ?? 'Collection',
        collections: resources(element, 'hasPart'),
        items: resources(element, 'hasPart'),
      })),
  );
  const entries = parts.flatMap(({ element, line }) => {
    if (textOf(element, 'itemType') === undefined) return [];
    const item = toZotero(element, named);
    const context = { line, raw: textOf(element, 'title') ?? '', collections: paths.get(String(element.about)) ?? [] };
    return isZoteroPart(item) ? [] : [zoteroEntry(item, context)];
  });
  const warnings = entries.length === 0 ? [`${options.name}: no items of Zotero found.`] : [];
  return {
    title: titleOfName(options.name),
    items: bibliographicItems(entries),
    sections: [],
    skipped: [],
    warnings: shortened(warnings),
  };
}

function partsOf(xml: string, file: string): Part[] {
  return mapElements({ xml, file }, ['*'], (part, line) => ({ name: part.name, element: toElement(part), line }));
}

function toElement(xml: XmlElement): Element {
  const named = [...groupBy(select(xml, '*'), ({ name }) => name)].map(([name, all]) => [name, all.map(toElement)]);
  const attributes = Object.entries(xml.attributes).map(([name, value]) => [name.replace(/^.*:/, ''), value]);
  const text = xml.children
    .filter((child) => typeof child === 'string')
    .join('')
    .trim();
  return Object.fromEntries([...attributes, ...named, ...(text === '' ? [] : [['#text', text]])]);
}

/** The element as an item of Zotero's JSON. What it is part of gives journal, volume and series. */
function toZotero(element: Element, named: ReadonlyMap<string, Element>): Readonly<Record<string, unknown>> {
  const follow = (from: Element, name: string): Element[] =>
    children(from, name).flatMap((child) => {
      const target = named.get(String(child.resource ?? ''));
      return target === undefined
        ? Object.values(child).flatMap((inner) => (Array.isArray(inner) ? inner : []))
        : [target];
    });
  const containers = follow(element, 'isPartOf');
  const all = [element, ...containers, ...containers.flatMap((container) => follow(container, 'isPartOf'))];
  const first = (name: string) => all.map((one) => textOf(one, name)).find((value) => value !== undefined);
  const identifiers = all.flatMap((one) => children(one, 'identifier').map((each) => String(each['#text'] ?? '')));
  const numbered = (scheme: string) =>
    identifiers.find((each) => each.startsWith(`${scheme} `))?.slice(scheme.length + 1);
  const address = children(element, 'identifier').flatMap((each) => children(each, 'URI'));
  const publisher = children(element, 'publisher').flatMap((each) => children(each, 'Organization'))[0] ?? {};
  const adr = children(publisher, 'adr').flatMap((each) => children(each, 'Address'))[0] ?? {};
  return {
    itemType: textOf(element, 'itemType'),
    title: textOf(element, 'title'),
    creators: ['authors', 'editors', 'translators', 'directors', 'programmers', 'presenters', 'contributors'].flatMap(
      (role) => peopleOf(element, role),
    ),
    date: textOf(element, 'date'),
    publicationTitle: containers.map((one) => textOf(one, 'title')).find((title) => title !== undefined),
    conferenceName: children(element, 'presentedAt')
      .flatMap((each) => children(each, 'Conference'))
      .map((one) => textOf(one, 'title'))[0],
    series: all.slice(1 + containers.length).map((one) => textOf(one, 'title'))[0],
    volume: first('volume'),
    issue: first('number'),
    edition: textOf(element, 'edition'),
    pages: textOf(element, 'pages'),
    publisher: textOf(publisher, 'name'),
    place: textOf(adr, 'locality'),
    abstractNote: textOf(element, 'abstract'),
    language: textOf(element, 'language'),
    citationKey: textOf(element, 'citationKey'),
    extra: textOf(element, 'description'),
    DOI: numbered('DOI'),
    ISBN: numbered('ISBN'),
    ISSN: numbered('ISSN'),
    url: address.map((one) => textOf(one, 'value'))[0],
    tags: children(element, 'subject').map((each) => ({
      tag: each['#text'] ?? children(each, 'AutomaticTag').map((one) => textOf(one, 'value'))[0],
    })),
    notes: follow(element, 'isReferencedBy').map((memo) => ({ note: textOf(memo, 'value') })),
  };
}

function peopleOf(element: Element, role: string): object[] {
  const people = children(element, role)
    .flatMap((each) => children(each, 'Seq'))
    .flatMap((each) => children(each, 'li'))
    .flatMap((each) => children(each, 'Person'));
  const creatorType = role.replace(/s$/, '');
  return people.map((person) => ({
    creatorType,
    lastName: textOf(person, 'surname'),
    firstName: textOf(person, 'givenName') ?? textOf(person, 'givenname'),
  }));
}

function children(element: Element, name: string): readonly Element[] {
  const found = element[name];
  return Array.isArray(found) ? found : [];
}

function textOf(element: Element, name: string): string | undefined {
  const text = children(element, name)[0]?.['#text'];
  return typeof text === 'string' && text.trim() !== '' ? text.trim() : undefined;
}

function resources(element: Element, name: string): string[] {
  return children(element, name).flatMap(({ resource }) => (typeof resource === 'string' ? [resource] : []));
}
