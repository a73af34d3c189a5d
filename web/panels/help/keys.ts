/** Every key of the page and what it does, for the help. */

interface KeyGroup {
  readonly where: string;
  readonly keys: readonly (readonly [string, string])[];
}

export const keyGroups: readonly KeyGroup[] = [
  {
    where: 'Anywhere',
    keys: [
      ['/', 'ask about a paper or a topic'],
      ['?', 'this help'],
      ['Tab', 'tabs, search, list, paper, picture, selection'],
    ],
  },
  {
    where: 'On the map',
    keys: [
      ['← → ↑ ↓', 'walk along branches; in the field along citations and years'],
      ['Shift ← →', 'walk along citations in a family tree or a network'],
      ['Enter', 'open the paper'],
      ['Space', 'select it'],
      ['B', 'what builds on it'],
      ['U', 'what it builds on'],
      ['P', 'what to read before it'],
      ['C', 'compare it with another'],
      ['E', 'in a network, add its neighbours'],
      ['A', 'select the whole answer'],
      ['+ − 0', 'zoom in, out, show all'],
      ['Escape', 'a step back'],
    ],
  },
  {
    where: 'In the list',
    keys: [
      ['↑ ↓ Home End', 'from row to row; the paper on the right follows'],
      ['Enter, Space, A', 'go to the paper, select, select all'],
      ['Escape', 'from the paper back to its row'],
    ],
  },
  {
    where: 'With the mouse',
    keys: [
      ['Shift click', 'select a paper'],
      ['Shift drag', 'select those in a box'],
      ['Drag, double-click', 'in a network, move a paper, add its neighbours'],
      ['Wheel', 'zoom in the field; move a family tree, with Ctrl zoom'],
    ],
  },
];
