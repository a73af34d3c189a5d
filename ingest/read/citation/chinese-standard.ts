/** References by China's standard GB/T 7714, where a mark such as [J] ends the title: "李海,王明.标题[J].期刊,2019,41(3):10-18." */
import type { CitationReading } from '../entry/read-item.ts';
import { namesOnly } from './names.ts';
import { printIn, yearIn } from './publication.ts';

const form =
  /^([^[\]]{2,300}?(?<!\b\p{Lu}(?=\.\s?\p{Lu}\.)))[.。]\s?([^[\]]{2,400}?)\s?\[(?:[JMCDRNPSAGZ]|EB|DB)(?:\/(?:OL|CD))?\](?:[.。]|\/\/|$)(.*)$/u;

/** Null for references in other styles. */
export function chineseStandard(text: string): CitationReading | null {
  const [, byline, title, rest = ''] =
    form.exec(text.replace(/[，．：；（）［］]/g, (mark) => mark.normalize('NFKC'))) ?? [];
  if (byline === undefined || title === undefined) return null;
  const names = byline.split(/ ?[,、;] ?/);
  const named = names.filter((name) => !/^(?:等|et al)$/.test(name));
  const print = printIn(rest);
  return {
    title,
    // Initials are written apart: "BERG A B".
    authors: named.map((name) => namesOnly(name.replace(/(?<= \p{Lu}) (?=\p{Lu}\b)/gu, ''))?.names[0] ?? name),
    ...(named.length < names.length && { hasMoreAuthors: true }),
    year: yearIn(rest),
    venue: /^\s?(?:[^,:]{1,20}: ?)?([^\d,[(][^,[]*)/.exec(rest)?.[1]?.replace(/[.\s]+$/, '') || null,
    ...(print && { print }),
    certainty: 'stated',
  };
}
