/**
 * The words that the grammar knows, by what they do in a question; `patterns.ts` names these groups, `phrases.ts` explains
 * the notation. A word may be in several groups.
 */

const on = 'on/upon/up_on/onto/off/on_top_of/from/after';
const out = 'from/out_of/of/after';

export const vocabulary = {
  // Question words.
  what: 'what all/else/exactly?, everything, anything, something, whatever, all, any, some',
  which: 'which, how many',
  who: 'who, whom, whose',
  whose: 'whose',
  that: 'that',
  how: 'how, in what, in which/what way~, why',
  where: 'from? where',
  when: 'when, in which/what year',
  aux: `is, are, was, were, be, been, being, do, does, did, done, has, have, had, having, can, could, should, must, may,
    might, will, would, shall, there, it, s, got, exist, exists`,
  i: 'i, we, one, you, me, us, my, myself, beginner~, student~, im, ive, id',
  people: 'people, anyone, anybody, someone, somebody, others, they',

  // Small words.
  filler: `the, a, an, this, these, really, actually, mainly, mostly, also, so? far, already, today, nowadays, currently,
    later, newer, older, earlier, prior, previous, eventually, originally, subsequent, subsequently, afterwards, then, now, ever, just, only, else, other, others,
    more, further, first, there, exactly, overall,
    most/very? important/influential/famous/relevant/interesting/popular/cited/known/notable/significant/prominent/essential/central/leading,
    main, major, key, good, best, classic, seminal, original, different, whole, entire, complete, historical, intellectual, theoretical, scientific,
    academic, existing, modern, big, great, full, short, quick, concrete, necessary, required, recommended, real`,
  and: 'and, plus',
  or: 'or',
  to: 'to, into, until, in_order to, toward, towards',
  from: 'from',
  with: 'with, against, of',
  of: `of, for, on, in, to, about, behind, from, by, around, regarding, concerning, within, at, with, into, over, before, de`,
  about: `about, on, regarding, concerning, around, covering, dealing/that_deal/that_deals with, treating, discussing, in, for,
    over, of, in the area/field/domain of, to the topic/subject of`,
  on: 'on, about, regarding, concerning',
  between: 'between, among',
  before: 'right? before, prior to, ahead of, in advance of',
  after: 'next? after/following, next, after/once i have? read/reading/finished/finishing',
  both: 'both, common, shared, joint',
  possessive: 's',
  its: 'its, their',
  for: 'for',
  into: 'down/up? into/by',
  under: 'under, below, inside',

  // Papers and what people do with them.
  things: `research/scientific/academic/follow_up/followup? paper~/article~/work~/publication~/literature/text~/stud~/study/document~/stuff/thing~/idea~/research/project~/algorithm~/protocol~/design~/approach~/contribution~/title~/reading~/one/ones/shoulder~`,
  needs: `need~ to?, have/has to, ought to, require~, necessary, help~, useful, want~ to?, would like to?, try~ to, going to,
    plan/planning to, supposed to`,
  reads: 'read~/stud~/study~/know~ about/up_on?, knowledge, look~ at, go through',
  learns: `learn~ about?, understand~, master~, get/getting/got into, grasp~, dive/diving into, get to know,
    teach~ myself/yourself?, tackle~, become an? expert in/on, stud~, study~, get up to speed on/with, follow~, comprehend~`,
  starts: 'get? start~ with/reading/from/on?, begin~ with/reading?, first of? all?, enter~',
  begins: 'get/getting started with/on/in?',
  howLong: 'how long/much_time, how many hour~/day~/week~/month~',
  takes: 'take~, cost~',
  makes: 'make~, give~, create~, build~, write~, prepare~',
  way: 'way~/place~ to/of/for/into?',
  finds: 'find~, get, read, download~, buy, open, see',
  explains:
    'explain~, describe~, summarize~, summarise~, tell me? something/more? about, define~, introduce~, look up, info about',
  liked: 'if/because/since/as? i? have? really? like~/love~/enjoy~, i am a fan of',

  // "A builds on B": A is the newer one.
  buildsOn: `further? build~/built/base~/rest~/stand~/rely~/depend~/draw~/drew/improve~/expand~/found~/lean~/ground~/model~/elaborate~/follow_up/followed_up/following_up ${on},
    extend~, continue~, generalize~, generalise~, refine~, succeed~, advance~, inherit~ from?, borrow~ from?, reuse~, replace~,
    supersede~, adapt~ from?, improve~, follow~ from/after/on?, after,
    come/comes/came/coming/grow~/grew/grown/emerge~/arose/arisen/stem~/spring~/sprang/descend~/derive~/originate~/evolve~/develop~/result~/happen~/appear~/follow~ ${out},
    inspire~/influence~/motivate~/shape~/trigger~/spawn~/enable~/inform~/affect~/impact~/guide~ by/from/through,
    take/takes/took/taken its? idea~/inspiration/much/thing~? from, owe~ something/much? to, go/goes/went back to/on`,
  // "A influenced B": A is the older one.
  influences: `influence~ on?, inspire~, motivate~, shape~, affect~, impact~ on?, enable~, spawn~, precede~, trigger~, spark~ off, kick~ off, inform~, change~,
    lead/leads/led/leading up? to, contribute~ to, give/gives/gave/given rise/birth to, pave~ the way for/to,
    evolve~/turn~/develop~/grow~/grew/go/goes/went/flow~ to/into, become/becomes/became,
    extend~/continue~/generalize~/refine~/succeed~/supersede~/replace~/follow~/adapt~/reuse~ by,
    come/comes/came/happened/was_there/were_there/existed before`,
  // After "by what was X …".
  extended:
    'extended, continued, generalized, refined, succeeded, superseded, replaced, followed, adapted, reused, improved',
  // After "on what is X …".
  based: `base~, build~, built, found~, inspire~, influence~, derive~, descend~, come, comes, came, rely~, depend~, rest~, stand~,
    motivate~, originate~, stem~, draw~`,
  developed: 'evolve~/develop~/progress~/extended/improved over_time/over_the_years/since?',
  tale: 'story',
  story: 'brief? story/history/evolution/development/timeline, main line/path',
  cites: 'cite~, reference~, refer~ to, mention~, quote~',
  citedBy: 'cited/referenced/mentioned/quoted by/in/from',
  uses: `use~, make/makes/made/making use of, employ~, implement~, adopt~, run~ on?, apply~, deploy~, built with/around, powered by`,
  usedBy: 'used/implemented/adopted/applied/deployed by/in/at',
  inPractice: 'in production/practice/industry/real_life/the_real_world/reality/the_wild',

  // What papers are to one another.
  descendants: `descendant~, downstream, descendent~, successor~, follow_up/follow_ups/followup/followups paper~/work~?, offspring, child, children,
    heir~, legacy, derivative~, extension~, aftermath, impact, influence, influential, evolution, family tree, improvement~, variant~,
    later/newer/subsequent/further/follow_up paper~/work~/research/developments`,
  citations: 'citation~, citing paper~/work~, citer~',
  ancestors: `ancestor~, upstream, ancestry, predecessor~, origin~, root~, source~, inspiration~, influences, precursor~, forerunner~,
    forefathers, history, lineage, genealogy, parentage`,
  trace: 'trace~, follow~',
  back: 'back to its/their/the? root~/origin~/beginning~/source~?',
  references: 'reference~ list?, bibliography, cited paper~/work~, parent~, paper~/work~ cited',
  prerequisites: `prerequisite~, pre? req~, prereq~, foundation~, basics, basis, fundamental~, preliminar~, preliminary, groundwork,
    background reading/knowledge/paper~/literature?, required/basic/beginner/beginners/easy/entry_level/foundation/foundational/introductory/preparatory reading~/paper~/work~/knowledge,
    preparation, introduction, underpinning~`,
  plan: `crash/short/intensive course, self? study/reading/learning/weekly/training/course? plan~/schedule~/program~/programme~/curriculum/syllabus/roadmap/road_map/pathway/timetable/course,
    study/reading/learning path/order/guide/track/list, in? what/which order`,
  like: `like, alike, similar to/with/as?, related to/with?, comparable to/with, close to, resemble~, akin to, near to,
    in the style/spirit/vein of, the same as, along the lines of`,
  solves: 'solve~, tackle~, address~',
  problem: 'problem~, question~',
  sameAs: 'the? same/similar problem~/question~/thing/ground as',
  similar: `similar/related/comparable/neighboring/neighbouring/alike paper~/work~/article~/research/literature/publication~/reading~/one/ones/stuff/thing~/idea~,
    alternative~, neighbor~, neighbour~, sibling~, relative~, competitor~`,

  // Systems, subjects, people.
  systems: `real/real_life/real_world/production/existing/actual/running/industrial/open_source/modern/commercial/distributed/practical? system~/database~/product~/implementation~/deployment~/software/tool~/company/companies/service~/data_store~/datastore~/store~/application~/app~/user~/platform~,
    open_source/industrial project~`,
  eachSide: 'on/from/for? each/either/both/which side~',
  capSide:
    'ap, cp, give~/gave up/on? availability/consistency, sacrifice~/prefer~/choose~/favor~/favour~ availability/consistency',
  upright: 'available, consistent, stay~ available/consistent up?',
  inPartition:
    'in/during/under/when/while/despite there? is? a/the? network? partition~/split~, when/while the? network is? split/partitioned',
  subjects: `subject~, sub/narrower/smaller? topic~, subtopic~, sub? area~, subarea~, sub? field~, subfield~, sub? part~, theme~, cluster~, branch~,
    direction~, category, categories, subdivision~, section~, communities, research area~/direction~/line~/topic~`,
  breakUp: 'break, divide, split, sort, group',
  divided: 'divide~/structure~/organize~/organise~/split/subdivide~/group~/fall~ up/apart? into?',
  authors: `author~, people, person~, researcher~, scientist~, pioneer~, figure~, expert~, names, mind~, player~, inventor~, creator~,
    writer~, founder~, father~, contributor~, scholar~`,
  shaped: `shape~, pioneer~, dominate~, drive~, drove, driven, influence~, advance~, define~, form~, work~ on/in, research~,
    contribute~ the? most? to, publish~ the? most? on/about/in, matter~ in, stand~ behind, is/are? behind`,
  wrote: `wrote, write~, written, author~, publish~, invent~, create~, came up with, propose~, introduce~, discover~, design~,
    develop~, appear~, found~, made, release~, present~`,
  writtenBy: 'written/authored/published/made/proposed? by/of/from',
  says: `say~, describe~, propose~, contribute~, mean~, show~, claim~, introduce~, add~, bring~, argue~, stand~ for, present~,
    explain~, achieve~, do`,
  summary: `summary, tl dr, tldr, bibtex, summaries, abstract, gist, detail~, main? idea~/point~/contribution~/message~, information~, info~, overview, title,
    date, year, pdf, link, doi, explanation, definition, meaning, content, description`,

  // Rankings.
  mostCited: `most/top/highly/best frequently/often/highly/widely? cited/referenced, cited/referenced the? most often/frequently?,
    with/have/has/get/got the? most citations`,
  most: 'the? most often/frequently?',
  landmark: 'key, seminal, classic, classical, landmark, canonical',
  classics: 'classics, landmarks',
  works: 'paper~, work~, article~, publication~, literature, reading~, reference~, source~, study, studies, document~',
  books: 'standard/introductory/graduate? book~/textbook~/text_book~/monograph~',
  reviews: 'literature/systematic? review~/survey~ paper~/article~?',

  /** Not asked about, and no name of a person either. */
  sorts: 'tutorial~, talk~, video~, slide~, blog~, lecture~',

  // Two papers.
  compares: 'compare~, contrast~, confront~',
  versus: 'vs, versus, compare~ to/with/against, in comparison to/with, as opposed to, or',
  comparison:
    'diff, comparison~, difference~, distinction~, similarity, similarities, trade? off~, commonality, commonalities, contrast~',
  differs: 'differ~ from/to/than/with?, different from/to/than?, distinguish~ from?, separate~',
  common: 'have/has/share/got? in? common, share',
  connects: `connect~ with/to?, to? do with, link~ with/to?, join~, relate~ to/with?, tie~, bridge~, lies/is/are/stands/sits between`,
  path: `citation? path~/way~/route~/chain~/connection~/link~/relation~/relationship~, missing link, line, lineage, bridge, road, journey,
    step~, development, evolution, history, happen~`,
  gets: 'get, got, gets, go, goes, went, come, came, comes, move~, arrive~, lead, leads, led',
  influence: 'influence, impact, effect, role, importance, contribution',
} as const satisfies Readonly<Record<string, string>>;

export type Group = keyof typeof vocabulary;

/** Words that turn a question into another one. A text that has one outside a name is not understood. */
export const reversing =
  /\b(?:not|no|never|without|except|excluding|but|unless|neither|nor|instead|dont|doesnt|didnt|isnt|arent|wasnt|hasnt|havent|cannot|cant|non|ignore|ignoring|nothing|better|worse|delete|remove)\b/;
