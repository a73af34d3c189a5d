/** Venue and year that authors and libraries put into file names: `gfs-sosp2003.pdf`, `jacm85.pdf`. */
import type { LinkHints } from './link-hints.ts';

// Names that mean nothing but the venue when a year follows them directly.
const venues: Readonly<Record<string, string>> = {
  asplos: 'ASPLOS',
  atc: 'USENIX ATC',
  cacm: 'Communications of the ACM',
  ccs: 'CCS',
  cgo: 'CGO',
  cidr: 'CIDR',
  cvpr: 'CVPR',
  disc: 'DISC',
  emnlp: 'EMNLP',
  eurosys: 'EuroSys',
  fast: 'FAST',
  hotcloud: 'HotCloud',
  hotnets: 'HotNets',
  hotos: 'HotOS',
  hotstorage: 'HotStorage',
  icde: 'ICDE',
  icdcs: 'ICDCS',
  iclr: 'ICLR',
  icml: 'ICML',
  jacm: 'Journal of the ACM',
  kdd: 'KDD',
  lisa: 'LISA',
  middleware: 'Middleware',
  nips: 'NeurIPS',
  nsdi: 'NSDI',
  oopsla: 'OOPSLA',
  opodis: 'OPODIS',
  osdi: 'OSDI',
  pldi: 'PLDI',
  podc: 'PODC',
  pods: 'PODS',
  popl: 'POPL',
  ppopp: 'PPoPP',
  sigcomm: 'SIGCOMM',
  sigmod: 'SIGMOD',
  socc: 'SoCC',
  sosp: 'SOSP',
  spaa: 'SPAA',
  usenix: 'USENIX ATC',
  vldb: 'VLDB',
};

const venueAndYear = new RegExp(`(?:^|[^a-z])(${Object.keys(venues).join('|')})[-_']?(\\d{4}|\\d{2})(?!\\d)`, 'i');

/** Reads venue and year from the file name at the end of a path. */
export function fileNameHints(path: string): LinkHints | null {
  return hintsOf(venueAndYear.exec(/([^/]+)\.(?:pdf|ps|ps\.gz|html?)$/i.exec(path)?.[1] ?? ''));
}

/** Reads venue and year from the name of an event: `osdi-06`, `nsdi12`, `usenix2002`. */
export function eventHints(event: string): LinkHints | null {
  return hintsOf(/^([a-z]+)[-_]?(\d{4}|\d{2})(?:$|[-_])/i.exec(event));
}

function hintsOf(found: RegExpExecArray | null): LinkHints | null {
  const [, name = '', digits] = found ?? [];
  const year = digits === undefined ? null : fullYear(digits);
  return year === null ? null : { venue: venues[name.toLowerCase()] ?? name.toUpperCase(), year };
}

// Two digits mean 1950 to 2049: older papers carry no such file names.
function fullYear(digits: string): number | null {
  const number = Number(digits);
  const year = digits.length === 4 ? number : number < 50 ? 2000 + number : 1900 + number;
  return year >= 1950 && year <= 2049 ? year : null;
}
