/** Papers of a cluster, of the whole field or of an answer; or a reading list line by line. */
import { Heading } from '../../panels/heading.tsx';
import { onDemand } from '../../panels/on-demand.tsx';
import { WayBack } from '../../panels/way-back.tsx';
import type { ListQuestion } from '../../questions/list.ts';
import type { ListAnswer } from '../../questions/load-list.ts';
import type { Shown } from '../../state/question.ts';

const ListBody = onDemand(async () => (await import('./list-body.tsx')).ListBody);

export function ListPanel(shown: Shown<ListQuestion, ListAnswer>) {
  return (
    <>
      <WayBack />
      <Heading>{shown.answer.name}</Heading>
      <ListBody {...shown} />
    </>
  );
}
