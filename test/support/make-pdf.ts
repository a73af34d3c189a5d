/** Writes small PDFs for tests. They use Helvetica, which no file needs to embed. */

/** In points from the top left. Text between ^ and ^ is a superscript. */
export interface Placed {
  text: string;
  x: number;
  y: number;
  size: number;
}

export function makePdf(pages: Placed[][], { width = 612, height = 792, trailer = '' } = {}): Buffer {
  const draw = ({ text, x, y, size }: Placed) => {
    const runs = text
      .replace(/[\\()]/g, '\\$&')
      .split('^')
      .map((run, at) =>
        at % 2 ? `/F ${size * 0.6} Tf ${size * 0.35} Ts (${run}) Tj` : `/F ${size} Tf 0 Ts (${run}) Tj`,
      );
    return `BT ${x} ${height - y} Td ${runs.join(' ')} ET`;
  };
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    `<< /Type /Pages /Count ${pages.length} /Kids [${pages.map((_, at) => `${4 + 2 * at} 0 R`).join(' ')}] >>`,
    '<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>',
    ...pages.flatMap((page, at) => {
      const content = page.map(draw).join('\n');
      return [
        `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 ${width} ${height}] /Resources << /Font << /F 3 0 R >> >> /Contents ${5 + 2 * at} 0 R >>`,
        `<< /Length ${content.length} >>\nstream\n${content}\nendstream`,
      ];
    }),
  ];
  let file = '%PDF-1.4\n';
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [at, object] of objects.entries()) {
    table += `${String(file.length).padStart(10, '0')} 00000 n \n`;
    file += `${at + 1} 0 obj\n${object}\nendobj\n`;
  }
  const end = `trailer\n<< /Size ${objects.length + 1} /Root 1 0 R ${trailer} >>\nstartxref\n${file.length}\n%%EOF\n`;
  return Buffer.from(file + table + end, 'latin1');
}

export interface MadePaper {
  title: string;
  authors: string;
  /** At the foot of the first page. */
  imprint?: string;
  /** On page 1. */
  introduction?: string;
  /** On page 2. */
  design?: string;
  /** On page 3, with their labels. */
  references?: string[];
  heading?: string;
  columns?: 1 | 2;
}

export const madeAbstract =
  'Harbors lose track of ships when the tide turns. We present a method that keeps every record in order, and show that it survives storms.';

export function paperPages(paper: MadePaper): Placed[][] {
  const {
    title,
    authors,
    imprint = '',
    introduction = '',
    design = '',
    references = [],
    heading = 'References',
  } = paper;
  const wrap = (text: string) => text.match(paper.columns === 2 ? /\S.{0,46}(?=\s|$)/g : /\S.{0,94}(?=\s|$)/g) ?? [];
  const section = (name: string, top: number, text: string) => [
    { text: name, x: 60, y: top, size: 12 },
    ...wrap(text).map((line, at) => ({ text: line, x: 60, y: top + 18 + 12 * at, size: 10 })),
  ];
  const lines = references.flatMap((reference) =>
    wrap(reference).map((text, at) => ({ text, indent: at > 0 ? 14 : 0 })),
  );
  const rows = Math.ceil(lines.length / (paper.columns ?? 1));
  const list = lines.map(({ text, indent }, at) => ({
    text,
    x: (at < rows ? 60 : 320) + indent,
    y: 118 + 12 * (at % rows),
    size: 10,
  }));
  return [
    [
      { text: title, x: 60, y: 100, size: 18 },
      { text: authors, x: 60, y: 130, size: 11 },
      ...section('Abstract', 170, madeAbstract),
      ...section(
        '1 Introduction',
        270,
        `Ships arrive in any order, and the clerks who note them down often disagree about what happened first. ${introduction}`,
      ),
      { text: imprint, x: 60, y: 720, size: 8 },
    ],
    section('2 Design', 100, `Every clerk keeps a book of arrivals. ${design}`),
    [...section(heading, 100, ''), ...list],
  ].map((page, at) => [...page, { text: `Harbor Studies, page ${at + 1}`, x: 60, y: 760, size: 10 }]);
}

export const paperPdf = (paper: MadePaper): Buffer => makePdf(paperPages(paper));

const tides = 'M. Okafor. A theory of tides in narrow harbors. Coastal Review, 4(2):1-20, 1990.';
const anchor = 'A. Lindqvist and P. Moreau. Anchor: Ordering arrivals without a clock. In Proc. PORTS, 2001.';

/** Compass builds on Beacon, which builds on Anchor. All cite a theory of tides. Anchor prints no year. */
export const harborPapers = {
  anchor: {
    title: 'Anchor: Ordering Arrivals without a Clock',
    authors: 'Anna Lindqvist and Pierre Moreau',
    introduction: 'Tides are well understood [1].',
    references: [`[1] ${tides}`],
  },
  beacon: {
    title: 'Beacon: Ordering Arrivals across Harbors',
    authors: 'Maria Santos and Pierre Moreau',
    imprint: '© 2005 Harbor Society. doi:10.99999/beacon',
    introduction: 'One harbor is easy [1], whatever the tide [2].',
    design: 'Our protocol extends the arrival books of Anchor [1] to many harbors.',
    references: [`[1] ${anchor}`, `[2] ${tides}`],
  },
  compass: {
    title: 'Compass: Ordering Arrivals in a Storm',
    authors: 'Maria Santos',
    imprint: '© 2010 Harbor Society',
    introduction: 'Calm weather has been studied [1-3].',
    design: 'We build on the signals of Beacon [3] and repeat each of them twice.',
    references: [
      `[1] ${anchor}`,
      `[2] ${tides}`,
      '[3] M. Santos and P. Moreau. Beacon: Ordering arrivals across harbors. In Proc. PORTS, 2005.',
    ],
  },
} satisfies Record<string, MadePaper>;
