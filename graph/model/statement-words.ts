/** How the sentences that open an answer are shown, with their origin. */

interface Stated {
  readonly text: string;
  readonly source: 'model' | 'abstract' | 'pdf' | 's2';
}

export function statementText({ text, source }: Stated): string {
  return source === 'model' ? text : `“${text}”`;
}

/** The names of the statement's papers follow. */
export function statementOrigin({ source }: Stated): string {
  if (source === 'model') return 'Written by a language model. Sources:';
  return source === 'abstract' ? 'From the abstract of' : 'Quoted from';
}
