import { textList } from '../../ingest/pipeline/list-input.ts';
import { previewList } from '../../ingest/pipeline/preview-list.ts';

/** What `stemma read` shows for a file with this name and content. */
export async function readFileOf(name: string, content: string | Buffer) {
  return previewList(await textList(Buffer.from(content), name, name));
}
