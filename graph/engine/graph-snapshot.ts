/** The two snapshots of a graph: its arrays, and what is known of its papers. */
import { crc32 } from 'node:zlib';
import type { CitationGraph } from '../lineage/citation-graph.ts';
import { encodeSnapshot, openSnapshot, peekSnapshotStamp } from '../lineage/snapshot.ts';
import { arraysAside, openArraysAside } from './arrays-aside.ts';
import type { KnownPapers } from './load-facts.ts';
import type { SnapshotKind } from './snapshot-file.ts';

export const graphSnapshot: SnapshotKind<CitationGraph> = {
  extension: 'snapshot',
  encode: (graph, stamp) => encodeSnapshot({ graph }, stamp),
  open: (bytes, stamp) => {
    if (peekSnapshotStamp(bytes) !== stamp) return { ok: false };
    const opened = openSnapshot(bytes);
    return opened.ok ? { ok: true, value: opened.graph } : opened;
  },
};

/** Grows with each change of `KnownPapers`, so that a file of before is made anew. */
const factsFormat = 4;
/** A checksum of the rest, and the format. */
const headBytes = 8;

export const factsSnapshot: SnapshotKind<KnownPapers> = {
  extension: 'facts',
  encode: (papers, stamp) => {
    const bytes = Buffer.concat([Buffer.alloc(headBytes), ...arraysAside([stamp, papers])]);
    bytes.writeUInt32LE(factsFormat, 4);
    bytes.writeUInt32LE(crc32(bytes.subarray(4)));
    return bytes;
  },
  open: (bytes, stamp) => {
    const head = new DataView(bytes);
    if (bytes.byteLength < headBytes || head.getUint32(0, true) !== crc32(new Uint8Array(bytes, 4))) {
      return { ok: false, reason: 'its checksum is wrong' };
    }
    if (head.getUint32(4, true) !== factsFormat) return { ok: false };
    const [stampThere, papers] = openArraysAside(bytes, headBytes) as [string, KnownPapers];
    return stampThere === stamp ? { ok: true, value: papers } : { ok: false };
  },
};
