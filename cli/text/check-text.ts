/** What `stemma check` found: where and about what, in the form that editors and terminals make links of, and below it why. */
import { type CheckedFile, coverageOf } from '../../app/checked-file.ts';
import { counted } from './report.ts';

const shownUnchecked = 5;

export function checkInWords(file: CheckedFile): string {
  const { path, list, findings, since } = file;
  const lines = findings.map(({ line, kind, subject, reason, proposal }) => {
    const place = line === null ? path : `${path}:${line}`;
    return `${place}: ${kind}: ${subject}\n    ${reason}${proposal === null ? '' : `; ${proposal}`}`;
  });
  const found = resultInWords(file);
  const summary = since === null ? found : `${found}, ${since.stayed.length} as before, ${since.gone.length} mended`;
  return `${[...lines, `${list.title}: ${summary}.`].join('\n')}\n`;
}

/** Never "nothing found" when no host answered. */
export function resultInWords(file: CheckedFile): string {
  const isNew = file.since === null ? '' : 'new ';
  const isSilent = coverageOf(file) === 'none';
  const open = file.notLookedUp === 0 ? '' : ` (${counted(file.notLookedUp, 'line')} not looked up everywhere)`;
  if (file.findings.length === 0) return isSilent ? 'not checked (no host answered)' : `nothing ${isNew}found${open}`;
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
