import { expect, it } from 'vitest';
import { storyLanes, storyLayout } from '../../../../web/layouts/story-layout.ts';

const ids = ['origin', 'first', 'left', 'right', 'last', 'late'];
const links = [
  ['last', 'first'],
  ['left', 'first'],
  ['right', 'first'],
  ['late', 'last'],
  ['first', 'origin'],
].map(([citing, cited]) => ({ citing, cited }));
const main = ['first', 'last'];

it('gives siblings lanes of their own, and uses a lane again once it is free', () => {
  expect(Object.fromEntries(storyLanes(ids, { main, links }))).toEqual({
    first: 0,
    last: 0,
    left: 1,
    right: 2,
    late: 1,
    origin: 3,
  });
});

it('keeps rows apart on a low stage, and draws only the main path thick', () => {
  const scene = storyLayout({ rows: ids.map((id) => ({ id, height: 50 })), main, links }, () => 0, 100);
  const tops = ids.map((id) => scene.marks.get(id).y);
  expect(tops.slice(1).map((y, at) => y - tops[at])).toEqual([62, 62, 62, 62, 62]);
  expect(scene.lines.map(({ isMain }) => isMain)).toEqual([true, false, false, false, false]);
});
