/** Says once, under an answer, that a model wrote the summaries of its papers. */
import { modelNote } from '../../graph/model/summary.ts';
import type { Paper } from '../api/client.ts';

export function ModelNote({ papers }: { readonly papers: readonly Paper[] }) {
  const [note] = modelNote(papers);
  return note === undefined ? null : <p class="answer-size muted">{note}</p>;
}
