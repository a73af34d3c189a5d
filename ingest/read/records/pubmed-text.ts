/** PubMed's "Summary (text)", one citation a paragraph, and "Abstract (text)", one field a paragraph. */

import { withoutEmpty } from '../../../graph/model/objects.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { TextFormat } from '../entry/format.ts';
import { lineCounter } from '../entry/line-counter.ts';
import type { FieldRecord, Fields } from './fields.ts';
import { recordList } from './record-list.ts';

/** "Mud Lett. 2020 Jun;4(2):77-80." NLM's journal abbreviations have no full stops. */
const source = String.raw`([^.?!]{2,150})\. (\d{4}[\w /-]{0,20})(?:;([^:(.]*)(?:\(([^()]*)\))?)?(?::([^.]*))?\.`;
const opensWithSource = new RegExp(String.raw`^\s*(?:\d+\. )?${source}`);
const titleAndSource = new RegExp(`^(.{3,1500}?[.?!]) ${source}`);
const byline =
  /^(?:[^.]{1,60}? \p{Lu}{1,4}(?: Jr| Sr| \d\w\w)?(?:[,;][^.]*)?|[^.]*(?:Group|Consortium|Investigators|Collaborators))\.(?: |$)/u;
const notes =
  /^(?:\[Article in |Author information:|Collaborators:|(?:Comment|Erratum|Update|Retraction) (?:in|on|of|for)\b|©|Copyright|DOI:|PMC?ID:|Conflict of interest)/;

export const pubmedText: TextFormat = {
  endings: [],
  hasRecords: true,
  detect: (head) =>
    /^\s*\d+: (?:.+\n){0,80}?.*\bPMID:\s+\d/.test(head) ||
    (opensWithSource.test(head) &&
      /^(?:DOI: .*\n|PMCID: .*\n|\n)PMID: \d+|^\nAuthor information: *\n\(1\)/m.test(head)),
  read(written, { name }) {
    const text = checkBibliographyText(written, name);
    const lineAt = lineCounter(text);
    const records: { line: number; paragraphs: string[] }[] = [];
    for (const { 0: lines, index } of text.matchAll(/^.*\S.*(?:\n.*\S.*)*/gm)) {
      const paragraph = lines.replace(/\s+/g, ' ').trim();
      const open = records.at(-1)?.paragraphs;
      const isNext =
        /^\d+: /.test(paragraph) || (/^\d+\. /.test(paragraph) && open?.some((each) => /\bPMID: /.test(each)));
      if (open === undefined || isNext) records.push({ line: lineAt(index), paragraphs: [paragraph] });
      else open.push(paragraph);
    }
    return recordList(records.map(toRecord), name);
  },
};

function toRecord({ line, paragraphs }: { line: number; paragraphs: string[] }): FieldRecord {
  const first = paragraphs[0]!.replace(/^\d+[.:] /, '');
  const isSummary = /^\d+: /.test(paragraphs[0]!);
  const all = paragraphs.join(' ');
  const found = {
    ...(isSummary ? summaryFields(first) : abstractFields(first, paragraphs.slice(1))),
    // Errata and comments follow with their own DOIs.
    doi:
      /\bDOI: (10\.\S+)/.exec(all)?.[1] ??
      /\bdoi: (10\.\S+)/.exec(first.split(/ (?:Erratum|Update|Retraction|Comment) \w+:/)[0]!)?.[1],
    pmid: [...all.matchAll(/\bPMID: (\d+)/g)].at(-1)?.[1],
    pmcid: /\bPMCID: (PMC\d+)/.exec(all)?.[1],
  };
  return { line, fields: withoutEmpty(found) };
}

/** Books and other forms are read as printed references. */
function summaryFields(citation: string): Fields {
  const names = byline.exec(citation)?.[0] ?? '';
  const [, title, ...place] = titleAndSource.exec(citation.slice(names.length)) ?? [];
  return title === undefined ? { citation } : { title, ...peopleFields(names), ...placeFields(place) };
}

function abstractFields(first: string, paragraphs: readonly string[]): Fields {
  const [, ...place] = opensWithSource.exec(first) ?? [];
  const parts = (place.length === 0 ? [first, ...paragraphs] : paragraphs).filter((each) => !notes.test(each));
  const [title = '', second = '', ...rest] = parts;
  const names = second.replace(/\((?:\d+|#)\)/g, '');
  const hasNames = byline.test(names) || names === '[No authors listed]';
  const abstract = (hasNames ? rest : [second, ...rest]).join(' ');
  return { title, ...(hasNames && peopleFields(names)), ...placeFields(place), abstract };
}

/** "Noor S, Vik D; Tide Study Group." */
function peopleFields(names: string): Fields {
  const [people = '', ...groups] = names.replace(/\. ?$/, '').split('; ');
  return { authors: `${people.replaceAll(', ', ';')};`, groupAuthors: groups.join(';') };
}

function placeFields([venue = '', date = '', volume = '', issue = '', pages = '']: readonly string[]): Fields {
  return { type: venue === '' ? '' : 'Journal Article', venue, date, volume, issue, pages };
}
