/** Why a paper of a story follows from the earlier ones. */
import type { Story } from '../../api/client.ts';

export function reasonsOf({ steps }: Story, id: string): string[] {
  return steps
    .filter(({ citing }) => citing === id)
    .map(({ says, takes }) => (takes === null ? says : `${says}: ${takes}`));
}
