/**
 * One name for each place of publication, however it is printed: "Proc. 5th OSDI, Boston" and "6th USENIX Symposium on
 * Operating Systems Design and Implementation (OSDI '04)" are "OSDI". Follows from the printed text alone, so that papers can
 * come in any order.
 */
import { fold } from '../model/folding.ts';
import { memoize } from '../model/memoize.ts';
import { shorten } from '../model/shorten.ts';

/**
 * `name: full name; another`. Names with capitals are found as they stand, and those after `=` only when nothing else is printed. The first
 * that fits counts, so series that bear the name of another come first.
 */
const known = `
Communications of the ACM: communications acm; comm acm; CACM
Journal of the ACM: journal acm; j acm; JACM
PVLDB: vldb endowment; PVLDB
The VLDB Journal: vldb journal; VLDBJ
SIGMOD Record: sigmod record
SIGOPS Operating Systems Review: operating systems review
SIGCOMM Computer Communication Review: computer communication review
SIGMETRICS Performance Evaluation Review: performance evaluation review
SIGPLAN Notices: sigplan notices
SIGACT News: sigact news
SIGARCH Computer Architecture News: computer architecture news
ACM Computing Surveys: computing surveys; CSUR
ACM Transactions on Computer Systems: transactions computer systems; TOCS
ACM Transactions on Database Systems: transactions database systems; TODS
ACM Transactions on Programming Languages and Systems: transactions programming languages systems; TOPLAS
ACM Transactions on Storage: transactions storage; TOS
IEEE Transactions on Parallel and Distributed Systems: transactions parallel distributed systems; TPDS
IEEE Transactions on Software Engineering: transactions software engineering
IEEE Transactions on Knowledge and Data Engineering: transactions knowledge data engineering; TKDE
IEEE Transactions on Dependable and Secure Computing: transactions dependable secure computing; TDSC
IEEE Transactions on Information Theory: transactions information theory
IEEE Transactions on Computers: transactions computers
Transactions on Networking: transactions networking
IEEE Data Engineering Bulletin: data engineering bulletin; bulletin technical committee data engineering
IEEE Internet Computing: internet computing
Information Processing Letters: information processing letters
Information and Computation: information computation
Theoretical Computer Science: theoretical computer science
Journal of Computer and System Sciences: journal computer system sciences
Journal of Parallel and Distributed Computing: journal parallel distributed computing
Journal of Machine Learning Research: journal machine learning research; JMLR
Journal of Algorithms: journal algorithms
Journal of Cryptology: journal cryptology
SIAM Journal on Computing: siam journal computing
IBM Systems Journal: ibm systems journal
Software: Practice and Experience: software practice experience
Concurrency and Computation: concurrency computation practice experience
Foundations and Trends in Databases: foundations trends databases
Distributed and Parallel Databases: distributed parallel databases
Science of Computer Programming: science computer programming
Acta Informatica: acta informatica
Cryptology ePrint Archive: cryptology eprint archive
arXiv: arxiv; CoRR; computing research repository
HotOS: hot topics operating systems; HotOS
HotNets: hot topics networks; HotNets
HotStorage: hot topics storage; HotStorage
HotCloud: hot topics cloud; HotCloud
OSDI: operating systems design implementation; operating system design implementation; OSDI
SOSP: operating systems principles; operating system principles; SOSP
NSDI: networked systems design implementation; NSDI
USENIX ATC: usenix annual technical; usenix technical; USENIX ATC; ATC
FAST: file storage technologies; FAST
USENIX Security: usenix security; USENIX Security
EuroSys: european computer systems; EuroSys; EUROSYS; Eurosys
ASPLOS: architectural support programming languages operating; architecture support programming languages operating; ASPLOS
VLDB: very large data bases; very large databases; VLDB
ICDE: international data engineering; =data engineering; ICDE
CIDR: innovative data systems research; CIDR
EDBT: extending database technology; EDBT
PODS: principles database systems; PODS
KDD: knowledge discovery data mining; KDD; SIGKDD
SIGMOD: management data; SIGMOD; SIGFIDET
SoCC: cloud computing socc; acm cloud computing; SoCC; SOCC
SIGCOMM: protocols computer communication; special interest group data communication; SIGCOMM
CoNEXT: emerging networking experiments; CoNEXT
INFOCOM: infocom; INFOCOM
IMC: internet measurement; IMC
SIGMETRICS: measurement modeling computer; SIGMETRICS
PODC: principles distributed computing; PODC
OPODIS: principles distributed systems; OPODIS
ICDCS: distributed computing systems; ICDCS
ICDCN: distributed computing networking; ICDCN
DISC: international distributed computing; distributed algorithms; DISC; WDAG
SRDS: reliable distributed systems; SRDS
DSN: dependable systems networks; DSN
FTCS: fault tolerant computing; FTCS
Middleware: ifip middleware; Middleware
SPAA: parallelism algorithms architectures; parallel algorithms architectures; SPAA
PPoPP: principles practice parallel programming; PPoPP; PPOPP
HPDC: high performance distributed computing; HPDC
SC: high performance computing networking storage; supercomputing
HPCA: high performance computer architecture; HPCA
ISCA: international computer architecture; annual computer architecture; =computer architecture; ISCA
MICRO: international microarchitecture; MICRO
PLDI: programming language design implementation; PLDI
POPL: principles programming languages; POPL
OOPSLA: object oriented programming systems; OOPSLA
ECOOP: european object oriented programming; ECOOP
ICFP: functional programming icfp; international functional programming; ICFP
ICSE: international software engineering; ICSE
STOC: theory computing; STOC
FOCS: foundations computer science; FOCS
SODA: discrete algorithms; SODA
CCS: computer communications security; CCS
IEEE Symposium on Security and Privacy: security privacy; S&P
NDSS: network distributed system security; NDSS
Financial Cryptography: financial crypto; financial cryptography
EUROCRYPT: eurocrypt; EUROCRYPT
CRYPTO: advances cryptology crypto; CRYPTO; Crypto
NeurIPS: neural information processing systems; NeurIPS; NIPS
ICML: international machine learning; ICML
WWW: world wide web; WWW
WSDM: web search data mining; WSDM
SIGIR: research development information retrieval; SIGIR
CSCW: computer supported cooperative work; CSCW
DaMoN: data management new hardware; DaMoN
IPTPS: peer to peer systems; IPTPS
LISA: large installation system administration; LISA
HPTS: high performance transaction systems; HPTS
SIGOPS European Workshop: sigops european; european sigops
GRADES: graph data management experiences; GRADES
PaPoC: principles practice consistency distributed data; PaPoC
SSDBM: scientific statistical database management; SSDBM
PDIS: parallel distributed information systems; PDIS
CIKM: information knowledge management; CIKM
SYSTOR: =systems and storage; SYSTOR
MSST: mass storage systems; MSST
VMCAI: verification model checking; VMCAI
WORLDS: real large distributed systems; WORLDS
TARK: theoretical aspects reasoning knowledge; TARK
IPDPS: parallel distributed processing; IPDPS; IPPS
ICPP: =parallel processing; ICPP
PACT: parallel architectures compilation techniques; PACT
CGO: code generation optimization; CGO
MobiCom: mobile computing networking; MobiCom; MOBICOM
HotMobile: mobile computing systems applications; HotMobile
USITS: internet technologies systems; USITS
ESOP: =european symposium on programming; ESOP
AFIPS: joint computer; AFIPS
COMPCON: COMPCON; Compcon; CompCon
Linux Symposium: ottawa linux
Distributed Computing: =dist comput
RFC: request comments; requests comment; RFC; =internet engineering task force
IEEE Computer: =computer; =ieee computer
IEEE Software: =software; =ieee software
IEEE Micro: =micro; =ieee micro
ACM Queue: =queue; =acm queue
Lecture Notes in Computer Science: lecture notes computer science; LNCS`
  .trim()
  .split('\n')
  .map((line) => {
    const at = line.lastIndexOf(': ');
    const spellings = line.slice(at + 2).split('; ');
    return {
      name: line.slice(0, at),
      inFull: spellings.filter((one) => /^[a-z]/.test(one) && one === one.toLowerCase()).map((one) => one.split(' ')),
      short: spellings.filter((one) => one !== one.toLowerCase()),
      alone: spellings.filter((one) => one.startsWith('=')).map((one) => one.slice(1)),
    };
  });
const alone = new Map(known.flatMap(({ name, alone: spellings }) => spellings.map((one) => [one, name])));

/** Not told apart by these; the names above do without them. */
const small = /^(?:of|the|and|on|for|in|its|a|an|proc|proceedings|conf|conference|symp|symposium|workshop)$/;
/** Words that any venue may have, and with which no name begins or ends. */
const occasion =
  /^(?:proc|procs|proceedings?|conf|conference|symp|symposium|workshop|annual|intl?|int|international|of|the|on|in|and|for|acm|ieee|usenix|ifip|vol|volume|no|pp|pages|\d+(?:st|nd|rd|th)?|first|second|third|fourth|fifth|sixth|seventh|eighth|ninth|tenth|jan\w*|feb\w*|mar|march|apr\w*|may|june?|july?|aug\w*|sept?\w*|oct\w*|nov\w*|dec\w*|winter|summer|spring|fall)$/;
/** What references print where a venue would stand; publishers are none. */
const none =
  /^(?:(?:url|accessed|available|https?|www|retrieved|online|personal communication|private communication|submitted|unpublished|manuscript|white paper|tech|technical report|ph ?d|master|masters|doctoral|u s patent|r package|springer|addison|morgan kaufmann|prentice|mcgraw|o ?reilly|oreilly|(?:john )?wiley|(?:\w+ )?(?:university|mit|academic|microsoft|crc) press|apress|pearson|elsevier|north holland|manning|chapman and hall|macmillan|hafner|morgan (?:and )?claypool|computer science press|digital press|us patent|united states patent|google patents|research report|res rep|working paper|white paper|internet draft|product (?:brief|page)|blog post|department of|ibm (?:tech|corp)|oracle (?:corp|white)|sun microsystems|eppinger)\b.*|draft|press|edition|ed|tr|group|part|pub|std|ann|stat|inform|real|x technical|s m thesis|github|google|viewed|association|applications|verification|berkeley|cambridge|princeton|san francisco|comm|commun|communications?|trans|transactions|j|journal|technical|report|comput|distrib|princ|dist|op|doc|u s)$/;
const longestName = 80;

/** The words and acronyms by which a known venue is found; none for other names. */
export function spellingsOf(name: string): readonly string[] {
  const venue = known.find((one) => one.name === name);
  return venue === undefined ? [] : [...venue.inFull.flat(), ...venue.short, ...venue.alone];
}

/** Whether two printed venues have one name, one abbreviates the other word for word, or is its acronym. */
export function isSameVenue(a: string, b: string): boolean {
  if (a === b) return true;
  // References name the conference VLDB for its journal.
  const [one, other] = [a, b].map((printed) => venueName(printed)?.replace('PVLDB', 'VLDB'));
  if (one === undefined || other === undefined) return false;
  if (one === other) return true;
  const [short, long] = [one, other]
    .sort((x, y) => x.length - y.length)
    .map((name) =>
      fold(name)
        .split(' ')
        .filter((word) => !small.test(word)),
    ) as [string[], string[]];
  if (short.length === long.length)
    return short.every((word, at) => long[at]!.startsWith(word.replace(/^natl$/, 'nat')));
  return long.length > 2 && short.join() === long.map((word) => word[0]).join('');
}

/** null when the text names no venue. */
export const venueName = memoize(findName);

function findName(printed: string): string | null {
  const plain = printed.replace(/[{}]/g, '');
  const words = fold(plain).split(' ').slice(0, 40);
  const telling = words.filter((word) => !small.test(word));
  const initials = new Set(telling.map((word) => word[0]));
  const found = known.find(
    ({ inFull, short }) =>
      inFull.some((name) => initials.has(name[0]![0]) && isIn(telling, name)) ||
      short.some((name) => standsIn(plain, name)),
  );
  if (found !== undefined) return found.name;
  // "Proceedings of the 3rd Workshop on X, Boston, MA, 1999": what stands before the place and the year.
  const title = plain.split(/[,([]|\s[-–]\s|(?<=\p{Ll}{5})\. /u)[0]!.trim();
  const kept = title.split(/\s+/).filter((word) => !/^\W*\d/.test(word));
  while (kept.length > 0 && occasion.test(fold(kept[0]!))) kept.shift();
  while (kept.length > 0 && occasion.test(fold(kept.at(-1)!))) kept.pop();
  const name = kept.join(' ').replace(/^[\s"'.:;]+|[\s"'.:;]+$/g, '');
  const folded = fold(name);
  return folded === '' || none.test(folded) ? null : (alone.get(folded) ?? shorten(name, longestName));
}

/** The name's words stand one after the other, each perhaps abbreviated ("Trans. Comput. Syst."). */
function isIn(words: readonly string[], name: readonly string[]): boolean {
  const last = words.length - name.length;
  for (let at = 0; at <= last; at++) {
    if (words[at]![0] === name[0]![0] && name.every((word, place) => isAbbreviation(words[at + place]!, word)))
      return true;
  }
  return false;
}

function isAbbreviation(printed: string, word: string): boolean {
  return (
    printed === word ||
    (printed.length >= 3 && word.startsWith(printed)) ||
    (printed === 'j' && word === 'journal') ||
    (printed === 'intl' && word === 'international')
  );
}

/** As a word of its own, perhaps with a year: "OSDI'04", "OSDI04". */
function standsIn(text: string, name: string): boolean {
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    const [before = ' ', after = ' '] = [text[at - 1], text[at + name.length]];
    if (!/[\p{L}\p{N}]/u.test(before) && !/\p{L}/u.test(after)) return true;
  }
  return false;
}
