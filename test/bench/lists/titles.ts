/** When a title that was read counts as right. It shares no code with the reader. */
const venues = `arxiv biorxiv cvpr iccv eccv wacv bmvc accv iclr icml nips neurips aaai ijcai acl emnlp naacl kdd iros icra corl
  miccai icassp icip icme t-?pami tip tmm tomm tog ijcv acm\\s?mm ndss popl icfp`;
const labels = `papers? pdf codes? links? doi url html abs abstract bib bibtex dblp scholar citation github repo project page
  homepage web website site video talk slides? poster blog demo data dataset preprint openreview original official author
  extended full version summary review notes? supp supplementary pytorch tensorflow download here this 论文 代码 链接`;
const labelOrVenue = `${labels} ${venues}`.split(/\s+/).join('|');
const onlyLabels = new RegExp(`^(?:(?:${labelOrVenue}|\\d+) )+$`);
const noName = new RegExp(`^(?:${labelOrVenue}|title)[\\W\\d]*$|(?<!\\d)(?:19|20)\\d\\d(?!\\d)`, 'i');

/** A link's label, a venue, a URL or an identifier in place of a title. */
export function isLabel(title: string): boolean {
  const plain = title
    .toLowerCase()
    .replace(/(?:https?:\/\/|www\.)\S+|10\.\d{4,9}\/\S+|\d{4}\.\d{4,5}(?:v\d+)?/g, ' url ');
  return onlyLabels.test(`${(plain.match(/\p{L}+|\d+/gu) ?? []).join(' ')} `);
}

/** The title in letters and digits alone; also without a leading short name, and without an acronym in brackets at its end. */
export function titleForms(title: string): string[] {
  const forms = [title.trim()];
  const [, inSquare, inRound, beforeColon, rest] =
    /^\s*(?:\[([^\]]+)\]|\(([^)]+)\)|([^:：]+?)(?:[:：]| [-–—] ))(.+)/.exec(title) ?? [];
  if (rest !== undefined && isShortName(inSquare ?? inRound ?? beforeColon!) && wordCount(rest) >= 3) forms.push(rest);
  for (const form of [...forms]) {
    const [, start, acronym = ''] = /^(.+)[([]([^()[\]]+)[)\]][\s.]*$/.exec(form) ?? [];
    if (isShortName(acronym) && /\S[A-Z\d]/.test(acronym)) forms.push(start!);
  }
  return forms
    .map((form) =>
      form
        .normalize('NFKD')
        .toLowerCase()
        .replace(/[^\p{L}\p{N}]/gu, ''),
    )
    .filter((form) => form !== '');
}

/** One word, or up to three with a digit or an inner capital: "Mask R-CNN", but not "Kevin Knight". */
function isShortName(text: string): boolean {
  if (!/[A-Za-z]/.test(text) || text.length > 30 || noName.test(text)) return false;
  return wordCount(text) === 1 || (wordCount(text) <= 3 && /\d|\w[A-Z]/.test(text));
}

const wordCount = (text: string): number => text.trim().split(/\s+/).length;
