/** The macros of AASTeX, which NASA ADS writes in place of journal names. */
const journals = new Map(
  `aap Astronomy \\& Astrophysics
  aapr Astronomy and Astrophysics Review
  aaps Astronomy \\& Astrophysics Supplement Series
  actaa Acta Astronomica
  aj The Astronomical Journal
  ao Applied Optics
  apj The Astrophysical Journal
  apjl The Astrophysical Journal Letters
  apjs The Astrophysical Journal Supplement Series
  aplett Astrophysics Letters
  apspr Astrophysics and Space Physics Reviews
  apss Astrophysics and Space Science
  araa Annual Review of Astronomy and Astrophysics
  azh Astronomicheskii Zhurnal
  baas Bulletin of the American Astronomical Society
  bac Bulletin of the Astronomical Institutes of Czechoslovakia
  bain Bulletin of the Astronomical Institutes of the Netherlands
  caa Chinese Astronomy and Astrophysics
  cjaa Chinese Journal of Astronomy and Astrophysics
  fcp Fundamentals of Cosmic Physics
  gca Geochimica et Cosmochimica Acta
  grl Geophysical Research Letters
  iaucirc IAU Circulars
  icarus Icarus
  jaavso Journal of the American Association of Variable Star Observers
  jcap Journal of Cosmology and Astroparticle Physics
  jcp The Journal of Chemical Physics
  jgr Journal of Geophysical Research
  jqsrt Journal of Quantitative Spectroscopy and Radiative Transfer
  jrasc Journal of the Royal Astronomical Society of Canada
  maps Meteoritics \\& Planetary Science
  memras Memoirs of the Royal Astronomical Society
  memsai Memorie della Società Astronomica Italiana
  mnras Monthly Notices of the Royal Astronomical Society
  na New Astronomy
  nar New Astronomy Reviews
  nat Nature
  nphysa Nuclear Physics A
  pasa Publications of the Astronomical Society of Australia
  pasj Publications of the Astronomical Society of Japan
  pasp Publications of the Astronomical Society of the Pacific
  physrep Physics Reports
  physscr Physica Scripta
  planss Planetary and Space Science
  pra Physical Review A
  prb Physical Review B
  prc Physical Review C
  prd Physical Review D
  pre Physical Review E
  prl Physical Review Letters
  procspie Proceedings of the SPIE
  psj The Planetary Science Journal
  qjras Quarterly Journal of the Royal Astronomical Society
  rmxaa Revista Mexicana de Astronomía y Astrofísica
  rnaas Research Notes of the American Astronomical Society
  skytel Sky \\& Telescope
  solphys Solar Physics
  sovast Soviet Astronomy
  ssr Space Science Reviews
  zap Zeitschrift für Astrophysik`
    .split(/\n\s*/)
    .map((row) => [row.slice(0, row.indexOf(' ')), row.slice(row.indexOf(' ') + 1)]),
);

/** A macro that is a whole field, or that stands between year and volume. */
const inPlaceOfJournal = /^\{?\\([a-zA-Z]+)\}?$|(?<=\d{4}[a-z]?,\s+)\\([a-z]+)(?=,\s+\d)/g;

/** LaTeX with the journals' names in place of their macros. An unknown one gives its own name, usually an abbreviation. */
export function withJournalNames(latex: string): string {
  return latex
    .replace(/\\([a-z]+)(?![a-zA-Z])/g, (macro, name: string) => journals.get(name) ?? macro)
    .replace(inPlaceOfJournal, '$1$2');
}
