/** The library as the engine sees it: what it adds to answers. */
import type { LibraryView } from '../../graph/engine/library-view.ts';
import type { Library } from './library.ts';
import { ownBibliography } from './lists/own-bibliography.ts';
import { withReferenceAsId } from './papers/cited-as.ts';
import { collectionId } from './saved-rows.ts';

export function viewOf(library: Library): LibraryView {
  return {
    recordsOf: (paper) => library.papers.recordsOf(paper),
    evidenceOf: (list) => new Map(library.lists.entries(list).map(({ key, evidence }) => [key, evidence])),
    versionEvidence: (papers) => library.papers.versionEvidence(papers),
    keys: library.keys,
    withReferenceAsId: (text) => withReferenceAsId(library, text),
    collections: () => [...library.saved.all('collection').values()],
    collection: (name) => library.saved.get('collection', collectionId(name)),
    bibliography: (id) => {
      const found = library.lists.find(id);
      return found === undefined ? null : ownBibliography(found.list);
    },
  };
}
