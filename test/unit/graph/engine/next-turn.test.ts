import { expect, it } from 'vitest';
import { nextTurn } from '../../../../graph/engine/memory/next-turn.ts';

it('pieces of work that wait together go on in different turns of the event loop, so that requests come between them', async () => {
  let turn = 0;
  const count = () => {
    turn++;
    if (turn < 50) setImmediate(count);
  };
  setImmediate(count);
  const piece = async () => {
    await nextTurn();
    return turn;
  };
  const turns = await Promise.all([piece(), piece(), piece()]);
  expect(new Set(turns).size).toBe(3);
});
