/** Subordinate blocks: one without a title of its own (authors, links, a summary) describes the record above it. */

import { addTo } from '../../../graph/model/group-by.ts';
import { hasWords, textOf } from './content.ts';
import { withFields } from './fields.ts';
import type { ListPattern } from './list-pattern.ts';
import { readRecord } from './mentions.ts';
import { isSentence, wordsOf } from './phrases.ts';
import { type Block, isInSentence, isLocated, type ListRecord, likelyTitle, scoreOf, titleSlot } from './records.ts';
import { otherField, titleField } from './slot-title.ts';
import { leadsToPaper } from './slots.ts';

const maxDetails = 12;

export function attachDetails(records: readonly ListRecord[], pattern: ListPattern): void {
  const nested = new Map<Block | null, ListRecord[]>();
  for (const record of records.toReversed()) {
    const children = (nested.get(record.block) ?? []).reverse();
    attach(
      record,
      children.filter((child) => !standsAlone(child, record, pattern)),
      pattern,
    );
    addTo(nested, record.block.parent, record);
  }
  attachFollowing((nested.get(null) ?? []).reverse(), pattern);
}

/** Makes its details records of their own again. */
export function detach(owner: ListRecord): void {
  for (const detail of owner.details.splice(0)) detail.owner = null;
  owner.reading = owner.own;
}

/** Whether a record names a work of its own, rather than describing `above`. */
function standsAlone(record: ListRecord, above: ListRecord, pattern: ListPattern): boolean {
  if (record.isReference && record.isInBibliography && !lendsTitle(record, above)) return true;
  const { title, first } = record.reading;
  if (title === null || first.title === '')
    return (
      first.print !== undefined && (above.isReference || scoreOf(above) < (above.block.type === 'heading' ? 1 : 2.4))
    );
  const { link, mark } = titleSlot(record)!;
  const key = /^[^:：]{2,25}(?=[:：])/.exec(textOf(record.slots.slice(0, title.at + 1)))?.[0];
  const isField =
    key !== undefined &&
    (pattern.isRepeated(key) || otherField.test(key)) &&
    !titleField.test(key) &&
    !(first.title.startsWith(key) && first.year !== null && isLocated(record));
  if (
    isField &&
    (!isLocated(record) || title.score < 1.5) &&
    !(first.year !== null && first.authors.length > 0 && title.score >= 1.5)
  )
    return false;
  if (
    record.block.type === 'paragraph' &&
    above.block.type === 'item' &&
    (isField || isInSentence(record) || (mark === 'plain' && !title.isCitation && isSentence(record.text)))
  )
    return false;
  if (link !== null)
    return (
      title.score >= 1.5 ||
      leadsToPaper(link) ||
      !record.slots.slice(0, title.at).some((slot) => leadsToPaper(slot.link))
    );
  if (lendsTitle(record, above)) return false;
  if (
    first.authors.length > 0 &&
    first.year !== null &&
    (title.isCitation || title.before !== ''
      ? title.score >= 1
      : isLocated(record) && (isLocated(above) || title.at <= 1))
  )
    return true;
  if (first.authors.length > 0 && title.position === above.reading.title?.position) return true;
  const isExpected =
    mark === 'plain' && scoreOf(above) >= likelyTitle && above.reading.title?.position !== title.position;
  if (isLocated(record) || first.year !== null || first.authors.length > 0)
    return title.score >= (isExpected ? 2.4 : 0);
  return title.score >= likelyTitle && (first.links.length > 0 || mark === 'bold' || mark === 'quote');
}

/** "- ResNet [paper]" has its full citation nested in it. */
function lendsTitle(record: ListRecord, above: ListRecord): boolean {
  const { title, first } = record.own;
  const isCitation = title !== null && title.score >= 1 && first.authors.length > 0 && first.links.length === 0;
  return (
    isCitation && record.block.parent === above.block && above.reading.first.authors.length === 0 && isLocated(above)
  );
}

/** Gives each record the blocks that follow it, up to the next record. */
function attachFollowing(records: readonly ListRecord[], pattern: ListPattern): void {
  records.forEach((owner, at) => {
    if (owner.owner !== null || owner.reading.title === null || owner.block.type === 'row') return;
    if (!owner.block.isListed && !isLocated(owner) && scoreOf(owner) < 1) return;
    const following = records.slice(at + 1, at + 1 + maxDetails);
    const end = following.findIndex((next) => standsAlone(next, owner, pattern) || beginsGroup(next, owner));
    const details = end < 0 ? following : following.slice(0, end);
    // Prose after the last of several items is about the list, or about what comes next.
    const endsList =
      owner.block.type === 'item' && records[at - 1]?.block.type === 'item' && records[at - 1]!.owner === null;
    if (!endsList || (!isLocated(owner) && details.some(isLocated))) attach(owner, details, pattern);
  });
}

function beginsGroup(next: ListRecord, owner: ListRecord): boolean {
  const { type, section } = next.block;
  if (type === 'heading') return section.at(-1) !== owner.text || scoreOf(next) > 0 || scoreOf(owner) < 2.4;
  if (type === 'row' || (type === 'item' && owner.block.type === 'item')) return true;
  const isCaption = next.slots.every(({ mark, text }) => mark === 'bold' || !hasWords(text)) && hasWords(next.text);
  if (isCaption && next.reading.first.authors.length === 0 && owner.block.type !== 'heading') return true;
  const isAlike = next.reading.title?.position === owner.reading.title!.position;
  return (
    type === 'paragraph' &&
    next.reading.first.title !== '' &&
    scoreOf(next) >= likelyTitle &&
    (isAlike || (scoreOf(next) > scoreOf(owner) && !isLocated(owner) && owner.block.type !== 'item'))
  );
}

/** Details that lead to several papers in the same words are a list under a topic, and stay apart. */
function attach(owner: ListRecord, details: readonly ListRecord[], pattern: ListPattern): void {
  const forms = details.filter(isLocated).map(({ text }) => text.replace(/https?:\S+|\P{L}/gu, ''));
  if (forms.length > 0 && 2 * new Set(forms).size <= forms.length) return;
  const citations = details.filter((detail) => lendsTitle(detail, owner));
  for (const detail of details) {
    if (citations.length > 1 && citations.includes(detail)) continue;
    if (detail === citations[0] && scoreOf(detail) >= Math.min(likelyTitle, scoreOf(owner)))
      owner.reading = { ...owner.reading, first: { ...detail.own.first, links: owner.reading.first.links } };
    const { first, others } = owner.reading;
    const more = detail.reading.title === null ? detail.reading : readRecord(detail, pattern, null);
    // Names, years and links in a remark may be those of another work.
    const isRemark = wordsOf(more.prose ?? '').length > 6;
    const named = titleSlot(detail)?.link ? [detail.own.first, ...detail.own.others] : [];
    const papers = named.filter(
      ({ title, links }) =>
        title.includes(' ') && links.some((link) => leadsToPaper(link) && link.text.includes(title)),
    );
    const isApart = papers.length > 0 || (isRemark && first.links.some(leadsToPaper));
    const links = isApart ? first.links : [...first.links, ...more.first.links];
    owner.reading = {
      ...owner.reading,
      first: { ...(isRemark ? first : withFields(first, more.first)), links },
      others: [...others, ...papers],
    };
    detail.owner = owner;
    owner.details.push(detail);
  }
}
