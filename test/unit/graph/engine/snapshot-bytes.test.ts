import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeSnapshot, openSnapshot } from '../../../../graph/engine/memory/snapshot-bytes.ts';
import { buildGraph } from '../../../../graph/lineage/loading/build-graph.ts';
import { describeCorpus } from '../../../support/corpus.ts';
import { draw, mutualCitation, randomDrawing } from '../../../support/graphs.ts';
import { networkRows, readHepth } from '../../../support/hepth.ts';

const format = 7;
const bytesOf = (value: unknown) => new Uint8Array(Buffer.concat(encodeSnapshot(value, format)));
const sound = bytesOf(draw(mutualCitation).graph);

function refusal(bytes: ArrayBuffer): string | undefined {
  const opened = openSnapshot(bytes, format);
  return opened.ok ? 'opened' : opened.reason;
}

function reopened<T>(value: T): T {
  const opened = openSnapshot<T>(bytesOf(value).buffer, format);
  if (!opened.ok) throw new Error(opened.reason);
  return opened.value;
}

function altered(change: (bytes: Uint8Array<ArrayBuffer>) => Uint8Array<ArrayBuffer> | undefined): ArrayBuffer {
  const bytes = sound.slice();
  return (change(bytes) ?? bytes).slice().buffer;
}

describe('a snapshot', () => {
  it('opens as the graph that it was made of, and finds its papers by id', () => {
    fc.assert(
      fc.property(randomDrawing({ maxPapers: 20 }), (drawing) => {
        const { graph } = draw(drawing);
        const opened = reopened(graph);
        expect(opened).toStrictEqual(graph);
        expect(opened.ids.numberOf(graph.ids.at(0))).toBe(0);
      }),
    );
  });

  it('of an empty graph opens', () => {
    expect(reopened(buildGraph([]).graph).paperCount).toBe(0);
  });

  it('holds an array once however often it is used, and opens all as views on the same bytes', () => {
    const shared = new Uint32Array(1000);
    const { first, second, other } = reopened({ first: shared, second: { shared }, other: Uint8Array.of(1) });
    expect(second.shared).toBe(first);
    expect(other.buffer).toBe(first.buffer);
    expect(first.buffer.byteLength).toBeLessThan(2 * shared.byteLength);
  });

  it('of another format is passed over without a complaint', () => {
    expect(openSnapshot(sound.buffer, format + 1)).toEqual({ ok: false });
  });
});

describe('a damaged snapshot', () => {
  it('is refused whichever single bit is flipped', () => {
    for (let place = 0; place < sound.length; place++) {
      const damaged = altered((bytes) => {
        bytes[place]! ^= 1 << (place % 8);
        return undefined;
      });
      expect(refusal(damaged)).not.toBe('opened');
    }
  });

  it('is refused wherever it is cut off, and with anything after its end', () => {
    for (let length = 0; length < sound.length; length += 16) {
      expect(refusal(altered((bytes) => bytes.slice(0, length)))).not.toBe('opened');
    }
    for (const extra of [1, 64, 4096]) {
      expect(refusal(altered((bytes) => new Uint8Array([...bytes, ...new Uint8Array(extra)])))).not.toBe('opened');
    }
  });

  it('is refused with a range overwritten, zeroed or moved, and never throws', () => {
    const range = fc.record({ start: fc.nat(sound.length - 1), length: fc.integer({ min: 1, max: 300 }) });
    fc.assert(
      fc.property(range, fc.uint8Array({ minLength: 1, maxLength: 300 }), ({ start, length }, noise) => {
        const damaged = altered((bytes) => {
          for (let i = 0; i < length && start + i < bytes.length; i++) bytes[start + i] = noise[i % noise.length]!;
          return undefined;
        });
        const same = new Uint8Array(damaged).every((byte, i) => byte === sound[i]);
        expect(refusal(damaged) === 'opened').toBe(same);
      }),
      { numRuns: 1000 },
    );
  });

  it('is refused when it is just noise', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 3000 }), (noise) => {
        expect(refusal(new Uint8Array(noise).buffer)).not.toBe('opened');
      }),
    );
  });
});

describeCorpus('a snapshot of hep-th', (path) => {
  it('opens as it was', () => {
    const { graph } = buildGraph(networkRows(readHepth(path())));
    expect(isDeepStrictEqual(reopened(graph), graph)).toBe(true);
  });
});
