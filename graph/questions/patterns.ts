/**
 * The grammar: what is asked, and the ways to ask it. To teach Stemma a phrasing, add a pattern here or a word to the
 * vocabulary, and a row to the table of its tests. Earlier patterns win where several fit.
 */
import type { SubjectKind } from '../answers/question.ts';
import { compilePattern, type Pattern } from './match-pattern.ts';
import type { Ask, Qualifiers } from './reading.ts';

export interface Rule {
  readonly ask: Ask;
  readonly pattern: Pattern;
  /** What the pattern itself says: "cites" is one step. */
  readonly implies: Qualifiers;
  readonly kinds?: readonly SubjectKind[];
  /** The subject of a pattern without a name: "AP" and "CP" are words of the CAP theorem. */
  readonly of?: string;
  readonly isLoose?: true;
  /** See `Reading`. */
  readonly isInfluence?: true;
  /** What the name must look like. */
  readonly shape?: RegExp;
}

/** Any row of question words: "which papers have", "what did people". */
const Q = 'what|which|who|that|things|aux|people';
/** What somebody has to do: "what do I need to read first". */
const NEED = 'what|which|things|aux|i|needs|reads|starts|to|where|how|and|that|way|people';

function rules(ask: Ask, patterns: readonly string[], more: Partial<Rule> = {}): Rule[] {
  return patterns.map((text) => ({
    ask,
    pattern: compilePattern(text.replace(/\bQ(?=[*+?])/g, Q).replace(/\bNEED(?=[*+?])/g, NEED)),
    implies: {},
    ...more,
  }));
}

/** "descendants of X", "X's descendants", "X descendants", "which descendants does X have". */
function noun(group: string): string[] {
  return [
    `Q* ${group} of+ OF`,
    `Q* ${group} aux|i+ of? OF aux*`,
    `Q* OF possessive? ${group}`,
    `${group} OF`,
    `how ${group} aux OF`,
  ];
}

/** The same question about the whole graph, and about a subject. */
function ranked(start: string, more: Partial<Rule> = {}): Rule[] {
  return rules('most-cited', [start, `${start} that? aux* about|under OF`], more);
}

const ofSets = { kinds: ['topic', 'section', 'author'] } as const;

export const grammar: readonly Rule[] = [
  // The most cited works.
  ...ranked('Q* mostCited works?'),
  ...ranked('Q* works that? aux* mostCited'),
  ...ranked('Q* landmark works', ofSets),
  ...ranked('Q* classics', ofSets),
  ...ranked('Q* books aux|i|reads|mostCited*', { implies: { type: 'book' } }),
  ...ranked('Q* reviews aux|i|reads|mostCited*', { implies: { type: 'review' } }),
  ...rules(
    'most-cited',
    [
      'Q* works about OF that? aux* mostCited',
      'Q* OF possessive? mostCited|landmark works',
      'Q* mostCited OF works',
      'what|which works? aux* works about OF cites most',
    ],
    ofSets,
  ),

  // Two names.
  ...rules('compare', [
    'compares OF and|with|to|versus AND',
    'how? aux? OF and|with|to|versus AND aux? compares|differs',
    'explains? Q* comparison between|of|aux* OF and|versus|to|with AND',
    'OF and|versus AND Q* comparison',
    'Q* OF versus AND',
    'how|what|where|Q* aux? OF differs AND',
    'how|where aux? OF and AND differs',
    'what differs|compares OF of|and|versus AND',
    'what aux* OF and AND aux* common',
    'what aux* common to|of|between OF and AND',
    'which|what|aux|i|needs|to|reads|starts+ OF or|versus AND starts?',
    'OF or|versus AND which|what|things|aux|i|needs|reads* starts',
    'Q* both ancestors|references|prerequisites|descendants|citations of OF and AND',
    'Q* buildsOn|cites|uses both OF and AND',
  ]),
  ...rules('compare', ['compares OF AND', 'comparison OF AND', 'OF AND comparison'], { isLoose: true }),
  ...rules('compare', ['OF and AND'], { kinds: ['paper', 'topic', 'system', 'section'], isLoose: true }),
  ...rules('path', [
    'Q* path gets? between|from|of OF and|to|with AND',
    'how|what|aux|i|people|things* gets? from OF to AND',
    'path OF to|and AND',
    'from? OF to AND',
    'OF to AND path',
    'trace OF back AND',
    'what|which|who|things|aux|that+ connects|path OF and|to|with AND',
    'how aux* OF and|with AND connects|path',
    'how|what|aux|that* aux OF connects and|to|with? AND',
  ]),
  ...rules(
    'path',
    [
      'Q* influence of OF of AND',
      'what? influence aux OF aux* of AND',
      'OF possessive influence of AND',
      'how|aux|that|where* OF aux* influences|usedBy|citedBy AND',
    ],
    { isInfluence: true },
  ),
  ...rules('path', ['how|aux|that|where* AND aux* buildsOn|uses|cites OF']),

  // What to read before something, and plans.
  ...rules('prerequisites', [
    'NEED+ before reads|learns|i|starts* OF',
    'before reads|learns|i|starts* OF NEED+',
    'NEED+ to|of|and+ i|aux|needs* reads|learns|starts+ of* OF',
    'i? needs* learns|reads OF NEED+',
    ...noun('prerequisites'),
    'Q* prerequisites that|aux|i|needs|of|to|learns|reads+ OF',
    'i|needs|to* begins OF',
    'i? needs? prerequisites of* OF',
    'where|how aux* i* to? starts of* OF',
    'where|how aux* i* to? starts reads|learns of* OF',
    'what|things|which|i|aux+ needs aux? of|to+ OF',
    'what|which things? aux+ i reads starts? for OF',
    'what|which things? aux OF needs|prerequisites',
  ]),
  ...rules('plan', [
    'NEED+ before reads|learns|i|starts* OF and? plan',
    'and? plan NEED* before reads|learns|i|starts* OF',
    'Q* plan of|to|and|learns|reads|i* OF',
    'what|aux|i* way learns|reads i? OF',
    'OF plan',
    'i? needs? plan of|to|learns|reads* OF',
    'how|i|aux|and|to|needs|with|of|finds* learns i? OF',
    'plan aux* i* learns|reads about? OF of?',
    'i? needs* learns OF and? NEED+',
    'how|i|aux|and|to|needs|with|of+ reads OF',
    'howLong aux* i|takes|needs|to* reads|learns OF',
  ]),

  // How a paper developed is what builds on it, and its history is what it builds on.
  ...rules('story', ['how aux+ OF developed', 'Q* story of OF', 'OF possessive? story'], {
    kinds: ['topic', 'section'],
  }),

  ...rules('story', ['Q* tale of OF']),
  ...rules('story', ['Q* story'], { of: 'the whole field' }),

  // What is newer.
  ...rules('descendants', [
    'Q* buildsOn OF',
    'NEED+ after OF',
    'Q* influence of OF of things',
    'what|which|who|things|that+ aux* OF influences',
    'OF influences what|which things?',
    'of what|which|who things? aux* OF influences|extended',
    'how aux* OF influences things?',
    'how aux+ OF developed',
    'things that? uses OF',
    'what aux|people+ with OF',
    ...noun('descendants'),
  ]),
  ...rules(
    'descendants',
    [
      'Q* cites OF',
      'of who|what|which things? aux* OF cites',
      'who|what|which things? aux* OF citedBy',
      'OF citedBy',
      ...noun('citations'),
    ],
    {
      implies: { depth: 1 },
    },
  ),

  // What a subject consists of, and whose work it is.
  ...rules('subjects', [
    'what|which|aux* subjects aux* of+ OF',
    'what|which subjects aux+ OF aux*',
    'of? what|which subjects aux OF divided',
    'how aux OF divided of?',
    'OF possessive? subjects',
    'breakUp OF into subjects',
    'subjects under OF',
  ]),
  ...rules('authors', [
    'who aux* shaped OF',
    'Q* authors that|who|aux* shaped OF',
    'whose things aux* i reads|trace of OF',
  ]),
  // Who wrote one paper is said with the paper.
  ...rules('authors', ['Q* authors of OF', 'OF possessive? authors', 'authors OF', 'who aux* wrote OF'], {
    kinds: ['topic', 'section', 'system'],
  }),

  // What is older.
  ...rules('ancestors', [
    'Q* influences OF',
    'what|which|who|things|that|where+ aux* OF aux* buildsOn',
    'OF aux* buildsOn what|which|who things?',
    'of what|which|who|where things? aux* OF based',
    'where aux* OF gets|based from?',
    'where aux* OF gets its things|ancestors from?',
    'where aux* things of OF gets|based from?',
    'where aux* OF possessive things gets|based from?',
    'of? where aux? based|gets OF',
    'of what|which things? based OF',
    'what|which things? aux* OF uses',
    ...noun('ancestors'),
    'trace OF back',
  ]),
  ...rules('ancestors', ['Q* citedBy OF', 'what|which|who things? aux* OF cites', ...noun('references')], {
    implies: { depth: 1 },
  }),

  ...rules('similar', [
    'Q* like OF',
    'Q* solves sameAs OF',
    'things like OF',
    'OF like things?',
    ...noun('similar'),
    'liked OF and? NEED*',
    'NEED+ liked OF',
    'similar to|with|of* OF',
  ]),
  ...rules('systems', [
    'what|which|who? systems that? aux* uses|buildsOn|influences OF inPractice?',
    'who|what|people|aux+ uses OF inPractice?',
    'where aux* OF uses inPractice?',
    'what|which|who systems? aux* OF usedBy|uses inPractice?',
    'of what|which systems aux* OF uses inPractice?',
    'OF aux* usedBy what|which systems? inPractice?',
    'how aux* OF influences possessive? systems inPractice?',
    'Q* influence of OF of possessive? systems inPractice?',
    'Q* systems aux* eachSide of OF',
    'OF and|with|what|which* systems aux* eachSide',
    'what|which? systems of|with OF inPractice?',
    'OF systems inPractice?',
    'how? aux? OF uses? inPractice',
    'what aux+ OF uses of',
  ]),
  ...rules('systems', ['what|which systems aux* capSide inPartition?', 'what|which systems aux* upright inPartition'], {
    of: 'CAP',
  }),
  // Papers of a set, and one paper.
  ...rules(
    'paper',
    [
      'what|which things? aux* BY aux* wrote on OF',
      'Q* things writtenBy BY on OF',
      'BY possessive? things on OF',
      'BY on OF',
    ],
    {
      kinds: ['topic', 'section', 'system'],
    },
  ),
  ...rules('paper', ['Q* things that? aux* about OF', 'OF things', 'Q* aux? wrote? about OF'], {
    kinds: ['topic', 'section', 'system'],
  }),
  ...rules(
    'paper',
    [
      'Q* things that? aux* writtenBy OF',
      'what writtenBy OF',
      'OF possessive? things',
      'what|which things? aux* OF wrote',
    ],
    { kinds: ['author'] },
  ),
  ...rules('paper', [
    'what aux OF about?',
    'what|which aux* OF says of?',
    'what|which things? aux* OF says',
    'what|which problem aux OF solves',
    'explains i? OF',
    'Q* summary of* OF',
    'OF possessive? summary',
    'who aux* wrote OF',
    'of who aux* OF wrote',
    'who|what|aux* authors of OF',
    'when|where aux* OF wrote',
    'when aux+ OF',
    'finds OF summary',
    'where|how aux* i* finds OF',
    'what things? aux OF about',
  ]),
  // How people do something is the subject of the papers on it.
  ...rules('paper', ['how aux people|authors OF'], { kinds: ['topic'], shape: /\S \S/ }),
  ...rules('paper', ['how aux OF'], { kinds: ['topic'], shape: /^\w{4,}(?:ists|icians|ians|eers) \S+ \S/i }),
  // One word that titles have is a topic here.
  ...rules('paper', ['what aux OF', 'what aux OF says', 'explains i? OF'], { kinds: ['topic'] }),
];

/** With weeks or hours in the question: "I have … for Paxos". */
export const timed: readonly Rule[] = rules('plan', ['i|aux|and|to|of|with|needs|learns|reads|makes|plan+ OF']);

/** Questions without a name: which subjects there are. */
export const withoutName: readonly Pattern[] = [
  'what|which|aux|i* subjects aux|of|i|that* finds?',
  'what|which|aux* subjects aux|i* of things|systems?',
  'summary of subjects',
].map(compilePattern);
