/**
 * Words that stand in many titles, the most common first, as `titleSkeleton` leaves them. The table is fixed: which words of
 * a title are its rarest must follow from the title alone, or titles that were compared before would have to be compared
 * again whenever another one arrives. Counted in the bundled reference lists, with words of other fields between them.
 */
const inOrder = `
  system distributed data database network storage file performance service scalable memory protocol application based
  fault algorithm time efficient processing scale high transaction management consistency consensus replication large
  parallel cloud design graph model computing fast architecture control byzantine machine replicated analysis
  communication store programming concurrency asynchronous query key object tolerant shared server program
  implementation new web framework cluster approach dynamic language tree reliable concurrent software internet
  failure multi value operating computer log state availability specification apache secure stream computation
  recovery agreement environment virtual broadcast how code real user group disk problem message study atomic support
  building verification amazon practical consistent effect theory method using review structure function process
  property case role development field quantum evidence response measurement cell human change growth order non low
  linear nonlinear equation solution estimation optimal random test experimental numerical simulation evaluation
  research science economic social political public policy health patient clinical treatment disease risk cancer gene
  protein expression molecular water energy temperature surface material light particle mass gauge string black hole
  symmetry dimensional finite boundary stability stochastic matrix algebra space number prediction recognition image
  signal neural classification inference statistical market financial education student child woman age population
  climate environmental chemical magnetic electron spin phase transition interaction behavior comparative history
  international national sql blockchain google information tolerance transactional flash level structured technique
  analytic learning paxo resource detection free open platform access cache highly mapreduce version benchmark latency
  peer synchronization isolation source type update kernel oriented caching security engine guide simple execution
  implementing semantic write multicast project quorum synchronous mobile proof sharing wide routing facebook formal
  area introduction load clock snapshot available event hadoop operation scaling scheduling adaptive big without cost
  decentralized main online search view logic world center hbase lightweight membership sery set through bft causal
  experience flexible global optimistic processor testing error infrastructure optimization processe relational self
  workload general interactive knowledge one robust two correctness grid improving linux mining page survey technology
  block client evolution generation hash interface manual read scalability throughput use abstraction designing
  ordering standard aware bound crash end flow partitioning principle table tool bitcoin checking detector
  deterministic java multiple report unix warehouse window declarative hardware mechanism multiprocessor cassandra
  distribution exploiting issue library monitoring next overlay reference what automatic base collaborative deep layer
  lock microsoft oracle reliability commit content device elastic engineering logging part path streaming azure
  compression coordination debugging future hybrid index modeling optimizing power probabilistic provenance that
  understanding why about challenge configuration continuous core making metric overview parallelism persistent ssd
  supporting balancing comparison complexity dataflow empirical enterprise eventual extensible extension first
  indexing intensive local lsm managing mysql node oltp optimized per presence rocksdb schema scheme second signature
  small strong twitter abstract active anonymous geo hdf modular safe sensor tracing vector attack authentication
  benchmarking bounded conflict digital documentation integrity maintenance more no partitioned placement resilient
  speed transformation all array build centric common concept condition constraint datacenter drive functional gossip
  hashing live location not ordered practice sequential single synchrony theorem unreliable way your action allocation
  automated bandwidth between beyond bug enabling leader logical lower made million multicore partition replica rule
  tcp work advanced column copy editing generalized ii impossibility kafka lazy migration modern multithreaded note
  out packet passing serializability strategy task tradeoff up verifying volume vs weak api billion buffer can
  cryptography dbm ed erasure erlang filesystem finding hierarchical impact incremental many minimal monitor name p2p
  portable propagation querying raft remote request result spark tpc alternative channel cooperative crdt detecting
  domain edition eventually
`
  .trim()
  .split(/\s+/);
const places = new Map(inOrder.map((word, at) => [word, at]));

/** The `count` words of a title that stand in the fewest other titles, without repeats; ties to the longer, then by letters. */
export function rarestWords(skeleton: string, count: number): string[] {
  const place = (word: string) => places.get(word) ?? inOrder.length;
  return [...new Set(skeleton.split(' '))]
    .filter((word) => word !== '')
    .sort((a, b) => place(b) - place(a) || b.length - a.length || (a < b ? -1 : 1))
    .slice(0, count);
}
