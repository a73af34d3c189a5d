/**
 * Phrases that tell what a clause asks for, and which way: evidence for `intent.ts` that single words lack. They are matched against its folded words, with X for each name and L for a reading list. In a
 * cue, N stands for a name or a word that refers to one, and `…` for up to five words.
 */
import type { Ask } from '../reading.ts';

/** `other` asks for something that Stemma does not do. Only the grammar reads `most-cited`. */
export type Intent = Exclude<Ask, 'most-cited'> | 'other';

const things =
  'papers?|works?|research|studies|results|ideas|reading|literature|methods|techniques|models|ones|stuff|things|articles';
const software =
  'systems?|software|databases?|datastores?|stores|products?|tools?|projects?|implementations?|services|companies|libraries|codebases?|engines';
const influenced =
  'influenced?|inspired?|spawn(?:ed)?|spark(?:ed)?|shaped?|le[ad]+ (?:on )?to|g[ia]ve rise to|paved? the way|set off|kick(?:ed)? off|enabled?|feed into|fed into|open(?:ed)? up|set in motion|ma[dk]e possible|unlock(?:ed)?|seed(?:ed)?';
const buildsOn =
  '(?:buil[dt]\\w*|based?|rests?|rested|resting|st[ao]+nds?|stood|standing|draws?|drew|drawing|leans?|leaned|leaning|rel(?:y|ies|ied)|improve[sd]?) (?:\\w+ )?(?:on|upon|from)(?: top of)?|(?:gr[eo]wn?|grows|c[ao]mes?|sprang|descend\\w*|derive[sd]?|stem\\w*|borrow\\w*|follow\\w*|evolved?|inherit\\w*) (?:out of|from)|extend\\w*|cit(?:es?|ed|ing)|inspired by|influenced by|follow\\w* up on|owes?';
const developed =
  'develop(?:ed)?|evolved?|gr[eo]wn? up|unfold(?:ed)?|progress(?:ed)?|matured?|emerged?|c[ao]me (?:to be|about|together)|t[ao]+ke? shape|(?:got|get|arrived?|ended up) (?:to |at )?(?:where|here)|changed? (?:over|through|across)|advanced?|moved (?:on|over)';
const reads = 'read\\w*|know|learn\\w*|study|understand|cover|get through|have read|look at|absorb|digest|tackle';

/** Of two cues in one clause, the heavier one is more often meant. */
const table: Readonly<Record<Intent, readonly (readonly [weight: number, cue: string])[]>> = {
  other: [
    [
      4.5,
      '(?:write|draft|compose|reword|rewrite|proofread)(?: me| us)? (?:\\w+ ){0,4}(?:e ?mail|message|letter|note to|tweet|post|poem|abstract|reply|bio|script|code|function|query|announcement)',
    ],
    [
      4.5,
      'e ?mail (?:the|to|my)|debug\\w*|fix|translate|convert|install|configure|reformat|stack trace|syntax|error|exceptions?|commands?|config|snippet',
    ],
  ],
  compare: [
    [
      3.5,
      'differ\\w*|compar(?:e[sd]?|ing|ison)|contrast\\w*|versus|vs|side by side|head to head|stacks? up|in common|distinguish\\w*|distinction',
    ],
    [
      3.5,
      '(?:sets?|tell|telling) … apart|separates?|weigh\\w*|pros and cons|part ways|diverge\\w*|measures? up|N … against N|same thing',
    ],
    [2, 'trade ?offs?|(?:pick|choose|choosing|decide|deciding) (?:between|… over)|mix\\w* (?:… )?up|confus\\w+ N'],
  ],
  path: [
    [4, 'from N … (?:to|into) … N|N … (?:le[ad]+s?|turn\\w*|evolved?|grow|grew) (?:\\w+ ){0,3}(?:to|into) (?:\\w+ )?X'],
    [
      3.5,
      'connect\\w*|links?|linking|chain|trail|route|stepping stones|bridges?|thread|in between|steps between|line (?:of \\w+ )?(?:from|between)|path (?:from|between)|hops',
    ],
  ],
  plan: [
    [
      3.5,
      '(?:study|reading|learning|weekly|weeks?|months?) (?:plan|schedule|path|order|program\\w*|sequence|course)|syllabus|curriculum|road ?map|timetable|week by week|crash course',
    ],
    [
      3.5,
      '(?:what|which|sensible|right|best|good|an?|in) (?:\\w+ )?(?:order|sequence)(?! to [^r])|(?:a|me a|us a|the) (?:\\w+ ){0,3}(?:plan|course|schedule|programme?|itinerary)',
    ],
    [
      3,
      '(?:spread|schedule|pace|plan|sequence|order) (?:out |up )?(?:the |a |my |our )?(?:N|L|papers|reading\\w*|them)|(?:into|over|across) (?:\\w+ ){1,2}(?:weeks|sessions|months)|up to speed|each week',
    ],
    [
      2.5,
      'where (?:\\w+ ){0,3}(?:start|begin)|work(?:ing)? (?:my way )?through (?:the )?L(?! .)|get started|ramp\\w* up',
    ],
    [1, '(?:learn|study|master|understand|get into)(?: about| more about)? (?:the )?N|teach me'],
  ],
  prerequisites: [
    [
      4,
      'pre ?req\\w*|pre reading|beforehand|groundwork|under my belt|warm up|homework|presuppos\\w+|prior (?:knowledge|reading)|background (?:reading|knowledge|do|does|would|should|am|is|i)|takes? for granted',
    ],
    [
      4,
      `(?:${reads}|need\\w*) … (?:first|before|ahead of|prior to|in advance)|before … (?:${reads}|need)|(?:should|to|must) (?:come|go) (?:before|first)|prepare (?:me |myself |us )?for`,
    ],
    [
      3,
      `assumes?|(?:${reads}|need) … to (?:follow|understand|make sense|get through|keep up)|work up to|ready for|am i missing|lead ?up`,
    ],
  ],
  descendants: [
    [
      3,
      `(?:${buildsOn}) (?:the |that |this )?N|N (?:\\w+ ){0,4}(?:${influenced})(?! by)|(?:t[ao]+ke?n?|carried|pushed|picked up|ran with) N (?:further|forward)`,
    ],
    [
      3,
      'legacy|descendants?|successors?|offshoots?|offspring|heirs|downstream|follow ?(?:ups?|on)|aftermath|afterlife|ripples?|in (?:its|N s) wake|impact|(?:its|s|the) influence|spin ?offs?',
    ],
    [
      2.5,
      `(?:c[ao]me|happened|followed|appeared|read) (?:next|after\\w*|since)|what followed|(?:later|newer|subsequent) (?:${things})|where … (?:went|go|led?)`,
    ],
  ],
  ancestors: [
    [
      3.2,
      `N (?:\\w+ ){0,3}(?:${buildsOn})(?! (?:the |that |this )?N)|(?<!N (?:\\w+ ){0,4})(?:${influenced}|le[ad]+ up to|preceded|went into) (?:the )?N|where … (?:c[ao]mes? from|originate\\w*|g[eo]t (?:its|their|the))`,
    ],
    [
      3.2,
      'ancest\\w+|predecessors?|precursors?|forerunners?|antecedents?|roots|origins?|upstream|prior art|shoulders|parentage|pedigree|prehistory|intellectual (?:debts?|parents)|backwards?|c[ao]me before',
    ],
    [3.1, `(?:earlier|older|prior|previous) (?:${things})|(?:${things}) behind`],
  ],
  systems: [
    [
      3.6,
      `(?:real|actual|production|open source|commercial|shipping|running|industrial|existing|concrete)(?: \\w+){0,2} (?:${software})|in (?:production|industry|practice|the wild|the real world)|real world`,
    ],
    [
      3.4,
      `(?:which|what|any|the|of) (?:\\w+ )?(?:${software}) (?:\\w+ ){0,4}(?:uses?|using|runs?|implement\\w*|ships?|adopt\\w*|${buildsOn})|(?:${influenced}) (?:\\w+ ){0,2}(?:${software})|(?:${software}) (?:people|i|we|you) (?:\\w+ ){0,2}(?:run|use|install|download|deploy)`,
    ],
    [2.5, 'who (?:\\w+ )?(?:uses|runs|ships|implemented)|deployed|implementations|under the hood'],
  ],
  authors: [
    [
      3.6,
      '(?:main|key|big|leading|influential|important|central|top|which|the) (?:names|people|researchers|authors|figures|players|scientists|labs|minds|contributors|experts|folks)|pioneers|whos who|whose (?:work|names?|papers)',
    ],
    [
      3.6,
      'who (?:\\w+ ){0,3}(?:shaped|pioneered|drove|driven|drives|founded|built the|led|leads|matters?|dominat\\w+|defined|behind|contribut\\w+)|who (?:should|to) (?:\\w+ )?(?:follow|invite|interview|contact)',
    ],
  ],
  similar: [
    [
      3.3,
      `similar|resembl\\w+|comparable|akin|(?:${things}|more|others?|else|anything|something) (?:\\w+ ){0,3}like (?:the )?N|same (?:vein|spirit|style|flavou?r|mould|mold|lines|ground|neighbou?rhood|family|problem)`,
    ],
    [
      3,
      `along (?:\\w+ ){1,2}lines|(?:related|neighbou?ring|kindred|adjacent|closest|companion) (?:${things}|to)|neighbou?rs|cousins|siblings|relatives|close to N|more of the same|look ?alikes?`,
    ],
  ],
  subjects: [
    [
      3.3,
      '(?:sub ?)(?:fields|areas|topics|disciplines|communities)|themes|strands|clusters(?! \\w+ing)|camps|buckets|categories|schools of thought|lay of the land|taxonomy|thematic\\w*',
    ],
    [
      3.1,
      '(?:main|major|broad|big|distinct|different|which|what|into|by) (?:research )?(?:areas|topics|groups|branches|threads|families|subjects|piles|lines|theme|topic)|breaks? (?:… )?down|(?:splits?|divides?|carves?) up|(?:group|cluster) (?:the|them|its)',
    ],
  ],
  story: [
    [
      3.4,
      `history(?! \\w+ (?:student|teacher))|story|timeline|chronolog\\w+|evolution|narrat\\w+|(?:the|an?) (?:\\w+ )?(?:arc|saga|tale)|historical\\w*|milestones|turning points|how … (?:${developed})|how we got|development of`,
    ],
    [3, 'over (?:time|the (?:years|decades))|through the (?:years|decades)|main (?:line|path)'],
  ],
  paper: [
    [
      2.4,
      'what (?:is|are|s|was) (?:\\w+ ){0,3}N(?= (?:\\w+ )?(?:about|exactly|actually|really|anyway|in|and|that|she|he|they|for|from|all|even|supposed)| L|$| paper| model| essay| theorem)|what (?:\\w+ ){0,3}N (?:\\w+ ){0,3}(?:is|are|means?|says?|proves?|claims?|about|shows?|does|stands? for|refers? to|found|finds?|argues?)(?! \\w+ (?:on|from))',
    ],
    [
      2.3,
      'summar\\w+|gist|tl ?dr|defin(?:e|ition)|in a nutshell|plain (?:words|english|terms|language)|(?:simple|lay\\w*) terms|eli5|rundown|(?:main|key|core|big|basic) (?:idea|point|contribution|takeaway|claim)s?|(?:explanation|meaning|overview|primer) (?:of|on)|meant by|mean by',
    ],
    [
      2.2,
      `(?:explain|describe|unpack|demystify|tell me about) (?:to me )?(?:the |what )?N|(?:${things}|anything|something) (?:\\w+ ){0,4}(?:on|about|covers?|covering|deals? with|discuss\\w*) (?:the )?N`,
    ],
  ],
};

const reference =
  'it|its|them|they|their|(?:this|that|these|those)$|(?:the|this|that) (?:paper|term|phrase|one|study|work|idea|thing|technique|method|concept|approach|protocol|two|former|latter|pair)';

const compiled = Object.entries(table)
  .flatMap(([ask, cues]) =>
    cues.map(([weight, cue]) => {
      const source = cue.replace(/\bN\b/g, `(?:(?:the )?X(?: paper)?|${reference})`).replaceAll('… ', '(?:\\w+ ){0,5}');
      return { ask: ask as Intent, weight, pattern: new RegExp(`\\b(?:${source})\\b`) };
    }),
  )
  .sort((a, b) => b.weight - a.weight);

/** Returns the questions that the text has a cue of, the heaviest first. */
export function cuesIn(masked: string): Intent[] {
  return [...new Set(compiled.filter(({ pattern }) => pattern.test(masked)).map(({ ask }) => ask))];
}
