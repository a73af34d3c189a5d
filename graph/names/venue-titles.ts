/** Full titles of the venues that `venue-names.ts` knows, for bibliographies. Other venues are printed as their sources name them. */
import { fold } from '../model/folding.ts';
import { memoize } from '../model/memoize.ts';
import { spellingsOf, venueName } from './venue-names.ts';

const conferences = new Map(
  `HotOS: Workshop on Hot Topics in Operating Systems
HotNets: ACM Workshop on Hot Topics in Networks
HotStorage: Workshop on Hot Topics in Storage and File Systems
HotCloud: USENIX Workshop on Hot Topics in Cloud Computing
OSDI: USENIX Symposium on Operating Systems Design and Implementation
SOSP: ACM Symposium on Operating Systems Principles
NSDI: USENIX Symposium on Networked Systems Design and Implementation
USENIX ATC: USENIX Annual Technical Conference
FAST: USENIX Conference on File and Storage Technologies
USENIX Security: USENIX Security Symposium
EuroSys: European Conference on Computer Systems
ASPLOS: International Conference on Architectural Support for Programming Languages and Operating Systems
VLDB: International Conference on Very Large Data Bases
ICDE: IEEE International Conference on Data Engineering
CIDR: Conference on Innovative Data Systems Research
EDBT: International Conference on Extending Database Technology
PODS: ACM Symposium on Principles of Database Systems
KDD: ACM SIGKDD International Conference on Knowledge Discovery and Data Mining
SIGMOD: ACM SIGMOD International Conference on Management of Data
SoCC: ACM Symposium on Cloud Computing
SIGCOMM: ACM SIGCOMM Conference
CoNEXT: International Conference on Emerging Networking Experiments and Technologies
INFOCOM: IEEE Conference on Computer Communications
IMC: Internet Measurement Conference
SIGMETRICS: ACM SIGMETRICS International Conference on Measurement and Modeling of Computer Systems
PODC: ACM Symposium on Principles of Distributed Computing
OPODIS: International Conference on Principles of Distributed Systems
ICDCS: IEEE International Conference on Distributed Computing Systems
DISC: International Symposium on Distributed Computing
WDAG: International Workshop on Distributed Algorithms
SRDS: IEEE Symposium on Reliable Distributed Systems
DSN: International Conference on Dependable Systems and Networks
FTCS: International Symposium on Fault-Tolerant Computing
Middleware: International Middleware Conference
SPAA: ACM Symposium on Parallelism in Algorithms and Architectures
PPoPP: ACM SIGPLAN Symposium on Principles and Practice of Parallel Programming
HPCA: IEEE International Symposium on High-Performance Computer Architecture
ISCA: International Symposium on Computer Architecture
PLDI: ACM SIGPLAN Conference on Programming Language Design and Implementation
POPL: ACM Symposium on Principles of Programming Languages
OOPSLA: ACM SIGPLAN Conference on Object-Oriented Programming, Systems, Languages, and Applications
ECOOP: European Conference on Object-Oriented Programming
ICFP: ACM SIGPLAN International Conference on Functional Programming
ICSE: International Conference on Software Engineering
STOC: ACM Symposium on Theory of Computing
FOCS: IEEE Symposium on Foundations of Computer Science
SODA: ACM-SIAM Symposium on Discrete Algorithms
CCS: ACM Conference on Computer and Communications Security
IEEE Symposium on Security and Privacy: IEEE Symposium on Security and Privacy
NDSS: Network and Distributed System Security Symposium
Financial Cryptography: International Conference on Financial Cryptography and Data Security
NeurIPS: Conference on Neural Information Processing Systems
ICML: International Conference on Machine Learning
ICLR: International Conference on Learning Representations
CVPR: IEEE Conference on Computer Vision and Pattern Recognition
ICCV: IEEE International Conference on Computer Vision
ECCV: European Conference on Computer Vision
ACL: Annual Meeting of the Association for Computational Linguistics
EMNLP: Conference on Empirical Methods in Natural Language Processing
AAAI: AAAI Conference on Artificial Intelligence
IJCAI: International Joint Conference on Artificial Intelligence
UAI: Conference on Uncertainty in Artificial Intelligence
CHI: Conference on Human Factors in Computing Systems
UIST: ACM Symposium on User Interface Software and Technology
WWW: International World Wide Web Conference
CIKM: ACM International Conference on Information and Knowledge Management
WSDM: ACM International Conference on Web Search and Data Mining
SIGIR: International ACM SIGIR Conference on Research and Development in Information Retrieval
ICDM: IEEE International Conference on Data Mining
AISTATS: International Conference on Artificial Intelligence and Statistics
ISMM: International Symposium on Memory Management
CONCUR: International Conference on Concurrency Theory
FMCO: International Symposium on Formal Methods for Components and Objects
HPDC: International Symposium on High-Performance Parallel and Distributed Computing
MobiSys: International Conference on Mobile Systems, Applications, and Services
DaMoN: International Workshop on Data Management on New Hardware
IPTPS: International Workshop on Peer-to-Peer Systems
LISA: Large Installation System Administration Conference
PaPoC: Workshop on Principles and Practice of Consistency for Distributed Data
SSDBM: International Conference on Scientific and Statistical Database Management
PDIS: International Conference on Parallel and Distributed Information Systems
SYSTOR: International Systems and Storage Conference
MSST: IEEE Symposium on Mass Storage Systems and Technologies
VMCAI: International Conference on Verification, Model Checking, and Abstract Interpretation
IPDPS: IEEE International Parallel and Distributed Processing Symposium
ESOP: European Symposium on Programming
CAV: International Conference on Computer Aided Verification
LADIS: Workshop on Large-Scale Distributed Systems and Middleware
AFT: Conference on Advances in Financial Technologies
PPDP: International Symposium on Principles and Practice of Declarative Programming
SSS: International Symposium on Stabilization, Safety, and Security of Distributed Systems
DAIS: International Conference on Distributed Applications and Interoperable Systems
DEBS: ACM International Conference on Distributed and Event-Based Systems
NCA: IEEE International Symposium on Network Computing and Applications`
    .split('\n')
    .map((line) => line.split(': ') as [string, string]),
);

const periodical = /Journal|Transactions|Communications of|Review|Record|Notices|News|Surveys|Bulletin|Letters|Queue/;
const filler =
  /^(?:of|the|and|on|for|in|proc|proceedings|conf|conference|symp|symposium|annual|biennial|intl?|international|acm|ieee|usenix|ifip|sig(?:ops|act|plan)|\d+(?:st|nd|rd|th)?)$/;
/** VLDB's papers appear in a journal since then. */
const firstPvldb = 2008;

export interface VenueTitle {
  readonly type: 'paper-conference' | 'article-journal';
  readonly venue: string;
}

/**
 * @param ordinal which meeting of a conference it was: "21st"
 * @returns null unless every word of the printed name belongs to the title, so that a workshop never becomes its conference
 */
export function venueTitle(printed: string, year: number | null, ordinal?: string): VenueTitle | null {
  const name = exactName(printed);
  if (name === null) return null;
  // Google Scholar names the journal for papers of the years before it.
  if (name === 'PVLDB' && year !== null && year < firstPvldb) return venueTitle('VLDB', year, ordinal);
  const conference = conferences.get(name);
  if (name === 'PVLDB' || (name === 'VLDB' && (year ?? 0) >= firstPvldb))
    return { type: 'article-journal', venue: 'Proceedings of the VLDB Endowment' };
  if (conference === undefined) return periodical.test(name) ? journal(name, printed) : null;
  const short = name.includes(' ') || conference.includes(name) ? '' : ` (${name})`;
  return { type: 'paper-conference', venue: `Proceedings of the ${ordinal ? `${ordinal} ` : ''}${conference}${short}` };
}

const exactName = memoize((printed) => {
  if (conferences.has(printed)) return printed;
  const name = venueName(printed) ?? '';
  const spellings = spellingsOf(name);
  if (!conferences.has(name) && spellings.length === 0) return null;
  const allowed = fold([name, conferences.get(name), ...spellings].join(' ')).split(' ');
  const words = fold(printed).split(' ');
  return words.every((word) => filler.test(word) || allowed.some((full) => full.startsWith(word))) ? name : null;
});

/** A name that is printed in full already stays as it is. */
function journal(name: string, printed: string): VenueTitle {
  return { type: 'article-journal', venue: printed.endsWith(name) ? printed : name.replace(/^SIG/, 'ACM SIG') };
}
