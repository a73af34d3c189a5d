/** Databases export 500 or 1,000 records a file: "savedrecs", "savedrecs (1)", "savedrecs_2". Such files are shown as one list. */

/** Numbered lists that are all shorter than this were written by hand: "week 1", "week 2". */
const minRecords = 100;

export interface ListGroup<List> {
  readonly title: string;
  readonly lists: readonly List[];
}

/** Returns a group for each export, and one for each other list, in the order of the lists. */
export function byExport<List extends { readonly title: string; readonly matched: number }>(
  lists: readonly List[],
): ListGroup<List>[] {
  const stems = lists.map(({ title }) => title.replace(/(?:[ _-]?\(\d+\)|[ _-]\d{1,3})$/, ''));
  return lists.flatMap((list, at) => {
    const files = lists.filter((_, other) => stems[other] === stems[at]);
    const isExport = files.length > 1 && files.some(({ matched }) => matched >= minRecords);
    if (!isExport) return { title: list.title, lists: [list] };
    return files[0] === list ? { title: stems[at]!, lists: files } : [];
  });
}
