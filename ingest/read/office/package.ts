/** The ZIP container of an Office document: XML parts that refer to each other. */
import { posix } from 'node:path';
import { text } from 'node:stream/consumers';
import yauzl, { type Entry } from 'yauzl';
import { StemmaError } from '../../../graph/model/errors.ts';
import { mapElements, type XmlElement } from '../entry/xml.ts';

export interface OfficePackage {
  /** Maps the elements of a part that have one of these names; none if there is no such part. */
  map<T>(part: string, names: readonly string[], map: (element: XmlElement) => T): Promise<T[]>;
  /** By id, what a part refers to: the names of other parts, or URLs. */
  relations(part: string): Promise<Map<string | undefined, string>>;
}

/** Of the XML parts together; pictures are never unpacked. yauzl stops a part that outgrows its stated size. */
const maxUnpackedBytes = 100_000_000;
const maxParts = 10_000;

/** @throws StemmaError `bad-input` for a damaged archive, `too-large` */
export async function openPackage(bytes: Buffer, file: string): Promise<OfficePackage> {
  const damaged = (cause: Error): never => {
    throw new StemmaError('bad-input', `${file} is damaged or cut off (${cause.message}).`, { cause });
  };
  const zip = await yauzl.fromBufferPromise(bytes).catch(damaged);
  if (zip.entryCount > maxParts) throw new StemmaError('too-large', `${file} has more than ${maxParts} parts.`);
  const parts = await partsOf(zip).catch(damaged);
  let unpacked = 0;
  const map: OfficePackage['map'] = async (part, names, each) => {
    const entry = parts.get(part.toLowerCase());
    if (entry === undefined) return [];
    unpacked += entry.uncompressedSize;
    if (unpacked > maxUnpackedBytes)
      throw new StemmaError('too-large', `${file} unpacks to more than the limit of ${maxUnpackedBytes / 1e6} MB.`);
    return mapElements({ xml: await zip.openReadStreamPromise(entry).then(text).catch(damaged), file }, names, each);
  };
  const relations = async (part: string) => {
    const { dir, base } = posix.parse(part);
    const pairs = await map(posix.join(dir, '_rels', `${base}.rels`), ['Relationship'], ({ attributes }) => {
      const { Id, Target = '', TargetMode } = attributes;
      return [Id, TargetMode === 'External' ? Target : posix.resolve('/', dir, Target).slice(1)] as const;
    });
    return new Map(pairs);
  };
  return { map, relations };
}

async function partsOf(zip: yauzl.ZipFile): Promise<Map<string, Entry>> {
  const parts = new Map<string, Entry>();
  for await (const entry of zip.eachEntry()) parts.set(entry.fileName.toLowerCase(), entry);
  return parts;
}
