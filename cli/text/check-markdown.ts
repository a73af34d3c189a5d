/** What `stemma check` found, as a comment on a pull request. */

import { type CheckedFile, coverageOf } from '../../app/checked-file.ts';
import { printable } from '../../app/printable.ts';
import { counted } from '../../graph/model/phrasing.ts';
import type { ListFinding } from '../../ingest/index.ts';
import { resultInWords, summaryInWords, uncheckedInWords } from './check-text.ts';

/** GitHub takes comments of 65,536 characters. */
const mostFindings = 40;
const longestPatch = 10_000;

export function checkAsMarkdown(file: CheckedFile): string {
  const { path, findings, since, patch } = file;
  const summary = `${resultInWords(file)}${coverageOf(file) === 'part' ? ' (partly checked)' : ''}`;
  const gone = since === null || since.gone.length === 0 ? '' : `, ${since.gone.length} mended`;
  return [
    `### ${escaped(path)}: ${summary}${gone}`,
    '',
    ...listed(findings),
    ...summaryInWords(file).flatMap((line) => ['', line]),
    ...(since === null || since.stayed.length === 0
      ? []
      : folded(`${counted(since.stayed.length, 'finding')} from before`, listed(since.stayed))),
    ...(coverageOf(file) === 'all' ? [] : folded('What could not be checked', gaps(file))),
    ...(patch === '' || patch.length > longestPatch ? [] : folded('The changes as a patch', fenced(patch))),
    '',
  ].join('\n');
}

function gaps(file: CheckedFile): string[] {
  const { missing, noNetwork } = file.online;
  const reasons = new Map(missing.toReversed().map(({ source, detail }) => [source, detail]));
  const lines = [...(noNetwork ? ['No source could be reached.'] : reasons.values()), ...uncheckedInWords(file)];
  return lines.map((line) => escaped(line).replace(/^ */, '$&- '));
}

function listed(findings: readonly ListFinding[]): string[] {
  const lines = findings.slice(0, mostFindings).map(({ line, kind, subject, reason, proposal }) => {
    const place = line === null ? kind : `line ${line}, ${kind}`;
    return `- **${place}**: ${escaped(`${subject}: ${reason}${proposal === null ? '' : `; ${proposal}`}`)}`;
  });
  const more = findings.length - mostFindings;
  return more > 0 ? [...lines, `- and ${more} more`] : lines;
}

function folded(title: string, lines: readonly string[]): string[] {
  return ['', `<details><summary>${title}</summary>`, '', ...lines, '', '</details>'];
}

/** Longer than any fence inside. */
function fenced(text: string): string[] {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return [`${fence}diff`, printable(text.replaceAll('\r\n', '\n').trimEnd()), fence];
}

/** Nothing in it is markup, and nobody is called: a list may be anybody's. */
function escaped(text: string): string {
  return printable(text)
    .replace(/[\\`*_[\]<>|$~]|&(?=#?\w+;)/g, '\\$&')
    .replace(/[@#](?=\w)/g, '$&\u200b');
}
