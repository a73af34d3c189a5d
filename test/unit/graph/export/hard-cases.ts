/** Entries that were once exported wrongly, each with a line that its BibTeX must have. */
const tex = String.raw;
const bib = (field, value, key = 'a') => {
  const fields = { author: 'Lind, C.', title: 'Tidal mixing', journal: 'Coastal Letters', year: 2019, [field]: value };
  return ['a.bib', `@article{${key},${Object.entries(fields).map(([name, text]) => `\n${name} = {${text}}`)}}`];
};
const ris = (...authors) => [
  'a.ris',
  `TY  - JOUR\nTI  - Tidal mixing\n${authors.map((name) => `AU  - ${name}\n`).join('')}ER  - \n`,
];
const json = (fields) => ['a.json', JSON.stringify([{ type: 'article-journal', title: 'Tidal mixing', ...fields }])];
const kept = (field, value) => [...bib(field, value), `${field} = {${value}},`];
const titled = (title, latex) => [...json({ title }), `title = {${latex}},`];

export const hardCases = [
  kept('author', '{Food and Water Office} and {Tide Survey Collaboration} and {Coast Guard Norway}'),
  kept('author', tex`Garc{\'i}a Molina, Ana and {Ortega y Prado}, Luis and Board, Mary`),
  kept('editor', tex`Garc{\'i}a Molina, Ana and {Coast Guard Norway} and others`),
  kept('author', 'van der Berg, Jan and Holm, Jr., Carl and Коваленко, Олена'),
  [...bib('author', 'Amr El Abbadi and Okoro BA and Wei LI'), '{El Abbadi, Amr and Okoro, B. A. and LI, Wei}'],
  [...bib('author', tex`\ifmmode \check{Z}\else \v{Z}\fi{}agar, S.`), tex`author = {{\v Z}agar, S.}`],
  [...ris('Coast Guard Norway,', 'Board, Mary'), 'author = {{Coast Guard Norway} and Board, Mary}'],
  [...ris('Berg A.B.', 'Okoro BA', 'de Wit J.-P.'), 'author = {Berg, A. B. and Okoro, B. A. and de Wit, J.-P.}'],
  [...json({ author: [{ family: 'Nguyễn Văn', given: 'Đức' }] }), tex`Nguy{\~{\^e}}n V{\u a}n, `],
  kept('author', tex`Nguy{\~{\^e}}n, Vi{\d e}t`),
  [...json({ number: 'arXiv:1706.03762' }), 'howpublished = {arXiv:1706.03762}'],
  [...json({ author: ['J. Gray et al.'] }), 'author = {Gray, J. and others}'],
  [...bib('year', 2019, 'BergTide'), '@article{BergTide,'],
  [...json({ id: 'http://zotero.org/users/1/items/AB', note: 'Citation Key: bergTide' }), '@article{bergTide,'],
  [
    ...bib('title', tex`A $\frac{1}{2}$-approximation for harbours`),
    tex`{A {$\frac{1}{2}$}-approximation for harbours}`,
  ],
  [...bib('title', tex`Uptake of CO$_2$ for $k \leq \sqrt{n}$ basins`), tex`{CO$_{2}$} for {$k \leq \sqrt{n}$} basins`],
  [...bib('title', tex`A new species of $\less$i$\greater$Carex$\less$/i$\greater$`), '{A new species of {Carex}}'],
  kept('title', 'Fast Elections in {Raft} Clusters'),
  titled(tex`A $\mathcal{O}(n^2)$ method for $k$-means`, tex`A {$\mathcal{O}(n^2)$} method for {$k$}-means`),
  titled(tex`Maps of $\mathbb{R}^n \to \myspace$`, tex`Maps of {$\mathbf{R}^n \to {\mathrm{myspace}}$}`),
  titled('A broken $x_{1$ formula', tex`A broken {\$x\_\textbraceleft{}1\$} formula`),
  titled('From $5 to $10 a day', tex`From \$5 to \$10 a day`),
  titled(
    'Parsing List<T> and <canvas> elements',
    tex`Parsing {List}\textless{}{T}\textgreater{} and \textless{}canvas\textgreater{} elements`,
  ),
  titled('Ca<sup>2+</sup> at ≥ 5 μm in the 3′ end', tex`{Ca$^{2+}$} at $\geq$ 5 $\mu$m in the 3$'$ end`),
  titled("Dynamo: Amazon's Highly Available Key-value Store", "Dynamo: {Amazon}'s Highly Available Key-value Store"),
  titled('Bayesian Models of Markov Chains in Greenland', '{Bayesian} Models of {Markov} Chains in {Greenland}'),
  titled('X-Engine: A Storage Engine', '{X}-{Engine}: A Storage Engine'),
  titled('“Tides” Reconsidered', "``{Tides}'' Reconsidered"),
  [...json({ type: 'thesis', genre: 'PhD thesis', publisher: 'MIT' }), 'school = {MIT},\n}'],
  titled('Is vitamin A safe? A review', 'Is vitamin {A} safe? {A} review'),
  titled('THE ROLE OF DNA IN AGING', 'THE ROLE OF {DNA} IN AGING'),
];
