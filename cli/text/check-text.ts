/** What `stemma check` found: where and about what, in the form that editors and terminals make links of, and below it why. */
import { type CheckedFile, coverageOf } from '../../app/checked-file.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import { counted, plural, someOf } from '../../graph/model/phrasing.ts';

const shownUnchecked = 5;
const shownLines = 20;

export function checkInWords(file: CheckedFile): string {
  const { path, list, findings, since } = file;
  const lines = findings.map(({ line, kind, subject, reason, proposal }) => {
    const place = line === null ? path : `${path}:${line}`;
    return `${place}: ${kind}: ${subject}\n    ${reason}${proposal === null ? '' : `; ${proposal}`}`;
  });
  const found = resultInWords(file);
  const summary = since === null ? found : `${found}, ${since.stayed.length} as before, ${since.gone.length} mended`;
  return `${[...lines, ...summaryInWords(file), `${list.title}: ${summary}.`].join('\n')}\n`;
}

/** The outcomes of the entries, and which were not checked. */
export function summaryInWords({ summary, uncheckedEntries }: CheckedFile): string[] {
  const { confirmed, differing, notFound, notChecked } = summary;
  const total = confirmed + differing + notFound + notChecked;
  const reasons = [...groupBy(uncheckedEntries, ({ why }) => why)].map(([why, entries]) => {
    const lines = entries.map(({ line }) => line);
    return `Not checked (${why}): ${plural(lines.length, 'line')} ${someOf(lines, shownLines)}.`;
  });
  const counts = `${confirmed} confirmed, ${differing} differing, ${notFound} not found, ${notChecked} not checked`;
  return total === 0 ? [] : [...reasons, `${counted(total, 'entry', 'entries')}: ${counts}.`];
}

/** Never "nothing found" of what was not checked. */
export function resultInWords(file: CheckedFile): string {
  const isNew = file.since === null ? '' : 'new ';
  const isSilent = coverageOf(file) === 'none';
  const { confirmed, differing, notChecked } = file.summary;
  const none = notChecked === 0 ? `nothing ${isNew}found` : `no ${isNew}findings in what was checked`;
  const clean = notChecked > 0 && confirmed + differing === 0 ? 'no entry could be checked' : none;
  if (file.findings.length === 0) return isSilent ? 'not checked (no host answered)' : clean;
  return `${counted(file.findings.length, `${isNew}finding`)}${isSilent ? ' (no host answered)' : ''}`;
}

/** What is not reported: accepted findings, lines that were not looked up, links whose host did not answer. */
export function uncheckedInWords({ unchecked, notLookedUp, accepted }: CheckedFile): string[] {
  return [
    ...(accepted === 0 ? [] : [`${counted(accepted, 'finding')} left out, as accepted before.`]),
    ...(notLookedUp === 0 ? [] : [`${counted(notLookedUp, 'line')} could not be looked up everywhere.`]),
    ...uncheckedLinks(unchecked),
  ];
}

function uncheckedLinks(unchecked: CheckedFile['unchecked']): string[] {
  if (unchecked.length === 0) return [];
  const shown = unchecked.slice(0, shownUnchecked).map(({ url, why }) => `  ${url} (${why})`);
  const more = unchecked.length > shownUnchecked ? [`  and ${unchecked.length - shownUnchecked} more`] : [];
  return [`${counted(unchecked.length, 'link')} could not be checked:`, ...shown, ...more];
}
