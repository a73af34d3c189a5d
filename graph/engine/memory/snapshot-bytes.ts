/**
 * Turns objects with large typed arrays into bytes and back. Neither way copies an array: those that are opened are views on the
 * bytes. Numbers are in the byte order of the machine, so a machine of the other order refuses the bytes.
 *
 * ```
 * 0    CRC-32 of all that follows (u32), format (u32), where the arrays end (f64)
 * 16   the arrays, each at a multiple of 8
 * …    everything else, as V8 serializes it
 * ```
 */
import { DefaultDeserializer, DefaultSerializer } from 'node:v8';
import { crc32 } from 'node:zlib';
import { StringList, StringTable } from '../../lineage/arrays/string-table.ts';

export type Opened<T> =
  | { readonly ok: true; readonly value: T }
  /** Without a reason, the bytes are sound but another version wrote them. */
  | { readonly ok: false; readonly reason?: string };

const kinds = [Uint8Array, Uint16Array, Int16Array, Uint32Array, Float64Array] as const;
type Kind = InstanceType<(typeof kinds)[number]>;
const alignment = 8;
const headBytes = 16;

/** @returns the parts to write, in their order */
export function encodeSnapshot(value: unknown, format: number): Uint8Array[] {
  const serializer = new Serializer();
  serializer.writeHeader();
  serializer.writeValue(value);
  const parts = [...serializer.parts, serializer.releaseBuffer()].filter(({ length }) => length > 0);
  const head = new Uint32Array([0, format, 0, 0]);
  new Float64Array(head.buffer)[1] = serializer.end;
  head[0] = parts.reduce((sum, part) => crc32(part, sum), crc32(new Uint8Array(head.buffer, 4)));
  return [new Uint8Array(head.buffer), ...parts];
}

/** Checks all bytes, then opens them. */
export function openSnapshot<T>(bytes: ArrayBuffer, format: number): Opened<T> {
  if (bytes.byteLength < headBytes) return { ok: false, reason: 'it is cut off' };
  const [checksum, formatThere] = new Uint32Array(bytes, 0, 2);
  if (formatThere !== format) return { ok: false };
  if (checksum !== crc32(new Uint8Array(bytes, 4))) return { ok: false, reason: 'its checksum is wrong' };
  const deserializer = new Deserializer(bytes, new Float64Array(bytes, 8, 1)[0]!);
  try {
    deserializer.readHeader();
  } catch {
    // A newer Node wrote it.
    return { ok: false };
  }
  return { ok: true, value: withClasses(deserializer.readValue()) as T };
}

/** Restores lists and tables of strings, which V8 reads back as plain objects. */
function withClasses(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Symbol.iterator in value) return value;
  if ('text' in value && 'starts' in value) {
    const table = value as StringTable;
    return 'slots' in value ? new StringTable(table, table.slots) : new StringList(table);
  }
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, withClasses(part)]));
}

class Serializer extends DefaultSerializer {
  readonly parts: Uint8Array[] = [];
  end = headBytes;

  /** V8 calls this for each typed array. */
  _writeHostObject(array: Kind): void {
    const kind = kinds.findIndex(({ name }) => name === array[Symbol.toStringTag]);
    if (kind < 0) throw new TypeError(`A snapshot cannot hold a ${array[Symbol.toStringTag]}.`);
    this.writeUint32(kind);
    this.writeDouble(this.end);
    this.writeUint32(array.length);
    const padding = (alignment - (array.byteLength % alignment)) % alignment;
    this.parts.push(new Uint8Array(array.buffer, array.byteOffset, array.byteLength), new Uint8Array(padding));
    this.end += array.byteLength + padding;
  }
}

class Deserializer extends DefaultDeserializer {
  readonly #bytes: ArrayBuffer;

  constructor(bytes: ArrayBuffer, start: number) {
    super(new Uint8Array(bytes, start));
    this.#bytes = bytes;
  }

  _readHostObject(): Kind {
    const kind = kinds[this.readUint32()]!;
    return new kind(this.#bytes, this.readDouble(), this.readUint32());
  }
}
