/** Small Excel and Word files, made of their XML. */
import { strToU8, zipSync } from 'fflate';

export const zipOf = (parts: Record<string, string>) =>
  Buffer.from(zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)]))));

export const linkTo = (url: string) =>
  `<Relationships><Relationship Id="link" Target="${url}" TargetMode="External"/></Relationships>`;

export const sheetOf = (...rows: string[][]) =>
  rows
    .map((cells) => `<row>${cells.map((cell) => `<c t="inlineStr"><is><t>${cell}</t></is></c>`).join('')}</row>`)
    .join('');

export function workbookOf(sheets: Record<string, string>, otherParts = {}) {
  const names = Object.keys(sheets);
  return zipOf({
    'xl/workbook.xml': `<workbook>${names.map((name) => `<sheet name="${name}" r:id="${name}"/>`).join('')}</workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${names.map((name) => `<Relationship Id="${name}" Target="${name}.xml"/>`).join('')}</Relationships>`,
    ...Object.fromEntries(names.map((name) => [`xl/${name}.xml`, `<worksheet>${sheets[name]}</worksheet>`])),
    ...otherParts,
  });
}
