/** Verifies each entry of a list against the records of its paper, and counts the outcomes. */
import { namesOf } from '../../../graph/export/bibtex.ts';
import { toLatex } from '../../../graph/export/latex.ts';
import { toLatexTitle } from '../../../graph/export/latex-title.ts';
import type { CheckSummary, Edit, Finding } from '../../../graph/model/finding.ts';
import { fold } from '../../../graph/model/folding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import { toCslNames } from '../../../graph/model/name-parts.ts';
import { scholarlyKinds } from '../../../graph/model/reading-list.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { isListed } from '../../../graph/names/proper-names.ts';
import type { GraphStore } from '../../../graph/store/graph-store.ts';
import type { Stores } from '../../library/stores.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import type { SearchedItem } from '../online/search-titles.ts';
import { type CheckedEntry, type CheckedList, titleOf } from './checked-list.ts';
import { compareEntry, type Difference, withDoi } from './differences.ts';
import { borrowedBy, leadsTo } from './other-paper.ts';
import { isOpen, unresolved } from './unresolved.ts';
import { byCloseness, candidatesFor, type Witness, witnessesOf } from './witnesses.ts';

export interface Verifying {
  readonly stores: Stores;
  readonly atHand: readonly MetadataSource[];
  /** What the sources found for open entries, by entry key. */
  readonly searched: ReadonlyMap<string, SearchedItem> | undefined;
  /** Whether every source answered for an entry. */
  readonly isAsked: (checked: CheckedEntry) => boolean;
}

export interface Verified {
  readonly checked: CheckedEntry;
  readonly outcome: keyof CheckSummary;
  readonly findings: readonly Finding[];
  readonly records: readonly Witness[];
  /** Why it was not checked. */
  readonly why?: string;
}

const maxStrings = 300;

export async function verifyEntries(list: CheckedList, verifying: Verifying): Promise<Verified[]> {
  const verified: Verified[] = [];
  for (const checked of list.entries) {
    if (checked.entry.status === 'not-a-paper' || !scholarlyKinds.has(checked.entry.kind)) continue;
    const parts: Verified[] = [];
    for (const mention of checked.item.mentions) parts.push(await verifyMention(list, checked, mention, verifying));
    const findings = parts.flatMap((part) => part.findings);
    const worst = parts.find((part) => part.findings.length > 0) ?? parts.find((part) => part.why) ?? parts[0];
    const isKnown = worst !== undefined && parts.some((part) => part.records.length + part.findings.length > 0);
    verified.push(isKnown ? { ...worst, findings } : unknown(list, checked, verifying));
  }
  return verified;
}

async function verifyMention(
  list: CheckedList,
  checked: CheckedEntry,
  mention: PaperMention,
  { stores, atHand, searched, isAsked }: Verifying,
): Promise<Verified> {
  const { entry, item, papers } = checked;
  const isDecided = entry.decidedBy === 'person';
  const borrowed = isDecided ? undefined : borrowedBy(list.library, mention);
  const linked = isDecided ? [] : [...list.library.papers.find(identifierKeys(mention.identifiers)).values()];
  const meant = [...(item.mentions.length === 1 ? papers : []), ...linked].filter(({ id }) => id !== borrowed?.paper);
  const ids = [...new Set(meant.map(({ id }) => id))];
  const cited = ids.flatMap((id) => list.stringsTo(id, maxStrings));
  let records = ids.flatMap((id) => witnessesOf(list.library, meant.find((paper) => paper.id === id)!));
  const compare = () => (records.length === 0 ? undefined : compareEntry(mention, records, cited));
  let compared = compare();
  if (mention.title !== '' && !isDecided && (compared?.differences.length !== 0 || compared.unverified !== null)) {
    const candidates = [...(searched?.get(entry.key)?.hits ?? []), ...(await candidatesFor(stores, atHand, mention))];
    const groups = byCloseness(mention, candidates);
    // A work that other papers cite just so exists, even if a similar one has a record.
    const mayBeSimilar = records.length === 0 && cited.length < 2;
    records = [...records, ...((mayBeSimilar ? groups.find(({ length }) => length > 0) : groups[0]) ?? [])];
    compared = compare();
  }
  const differences: Difference[] = [];
  for (const one of compared?.differences ?? []) {
    const isNickname = !mention.record && !isOpen(checked) && (await areWords(stores.graph, one));
    if (!isNickname && !(borrowed && one.kind === 'wrong-identifier')) differences.push(one);
  }
  const isUnknownDoi = compared?.unverified?.includes('identifier') === true && !borrowed && isAsked(checked);
  const isLinked = linked.some((paper) => paper.id !== borrowed?.paper && witnessesOf(list.library, paper).length > 0);
  // The paper is beyond doubt if the identifier leads to it, or if all other fields agree.
  const isSure =
    isLinked || (compared?.isSameVersion === true && differences.length <= 1 && mention.authors.length > 0);
  const subject = meant.length > 0 || !records[0] ? titleOf({ ...checked, papers: meant }) : shorten(records[0].title);
  const about = { line: entry.line, subject };
  const findings = differences.map(({ kind, reason, ...right }): Finding => {
    // Offline, a DOI may be one that only the sources know; a similar title may be that of another paper.
    const isDoubted = kind === 'wrong-identifier' ? !isAsked(checked) : !isLinked && 'title' in (right.fields ?? {});
    const certainty = isSure && !isDoubted ? 'certain' : 'likely';
    const isEdited = certainty === 'certain' || kind === 'misspelt-title' || list.list.format !== 'bibtex';
    const edits = isEdited ? editsOf(list, checked, certainty === 'certain' ? right : { ...right, fields: {} }) : [];
    const proposal = right.slips ? `write ${right.slips.map((slip) => slip.right).join(' and ')}` : null;
    return { ...about, kind, reason, certainty, proposal, edits };
  });
  if (borrowed !== undefined) {
    const doi = records.find(({ identifiers }) => identifiers.doi !== undefined)?.identifiers.doi ?? null;
    const isCertain = isSure && differences.length === 0 && borrowed.key.startsWith('doi:');
    findings.unshift({
      kind: 'other-paper',
      line: entry.line,
      subject: shorten(mention.title),
      reason: leadsTo(borrowed),
      certainty: isCertain ? 'certain' : 'open',
      proposal: doi === null ? 'check the identifier' : `the paper of this title has doi:${doi}`,
      edits: isCertain ? editsOf(list, checked, { fields: withDoi(mention, doi) }) : [],
    });
  } else if (isUnknownDoi) {
    const reason = `no source knows doi:${mention.identifiers.doi}; ${records[0]!.source} has the paper without it`;
    findings.push({
      ...about,
      kind: 'wrong-identifier',
      reason,
      certainty: 'open',
      proposal: 'check the DOI',
      edits: [],
    });
  }
  if (findings.length > 0) return { checked, outcome: 'differing', findings, records };
  const why = compared === undefined ? noRecord : compared.unverified;
  return { checked, findings, records, ...(why === null ? { outcome: 'confirmed' } : { outcome: 'notChecked', why }) };
}

const noRecord = 'no record at hand';

function unknown(list: CheckedList, checked: CheckedEntry, { searched, isAsked }: Verifying): Verified {
  const isCited = checked.papers.some(({ id }) => list.stringsTo(id, 1).length > 0);
  // The sources were not asked again for a stored list, and only its open lines show that they were asked once.
  const wasAsked = isAsked(checked) && (searched !== undefined || isOpen(checked));
  const findings = wasAsked && !isCited && checked.entry.decidedBy !== 'person' ? unresolved(checked) : [];
  if (findings.length > 0) return { checked, outcome: 'notFound', findings, records: [] };
  const why = isCited ? 'known only from references' : wasAsked ? 'of a kind that sources seldom have' : noRecord;
  return { checked, outcome: 'notChecked', findings, records: [], why };
}

function editsOf(list: CheckedList, checked: CheckedEntry, { fields = {}, slips = [] }: Partial<Difference>): Edit[] {
  const edits = slips.flatMap(({ word, right }) => list.edit(checked, word, right));
  if (edits.length > 0) return edits;
  return Object.entries(fields).flatMap(([field, value]) => {
    if (typeof value !== 'string') return list.editValue(checked, field, value && namesOf(toCslNames(value))!);
    const latex = field === 'title' ? toLatexTitle(value) : /^(?:doi|url)$/.test(field) ? value : toLatex(value);
    return list.editValue(checked, field, latex);
  });
}

/** Whether the typing errors of a title are all real words, as in a list's own wording of it. */
async function areWords(graph: GraphStore, { kind, slips }: Difference): Promise<boolean> {
  if (kind !== 'misspelt-title' || slips === undefined) return false;
  for (const word of slips.map((slip) => fold(slip.word)).filter((one) => !isListed(one))) {
    const papers = await graph.papers(await graph.searchCandidates([word], { mode: 'all', limit: 50 }));
    if (![...papers.values()].some(({ title }) => fold(title).split(' ').includes(word))) return false;
  }
  return true;
}
