import { expect, it } from 'vitest';
import { readMarkdownList } from '../../../../ingest/read/markdown/markdown.ts';

const list = `<h1 align="center">Awesome Gossip</h1>

<p align="center"><a href="https://awesome.example"><img src="badge.svg"></a></p>

## Papers

<ul>
  <li><a href="https://a.example/trees.pdf">Gossip in Trees</a>, 2014</li>

  <li><a href="https://a.example/rings.pdf">Gossip in Rings</a></li>
</ul>

- [Gossip in Grids](https://a.example/grids.pdf)

<details>
<summary>More</summary>
<table>
  <tr><td><b>Paper</b></td><td>Year</td></tr>
  <tr>
    <td><a href="https://a.example/stars.pdf">Gossip in Stars</a></td>
    <td>2007</td>
  </tr>
</table>
</details>

<h2>Thanks</h2>

<table>
  <tr><td><a href="https://github.com/jane"><img src="jane.png"><br><b>Jane Doe</b></a></td></tr>
</table>
`;

it('lists and tables of papers in HTML are entries on their lines, and tables of other things are not', () => {
  const { title, items } = readMarkdownList(list, { name: 'README.md' });
  expect(title).toBe('Awesome Gossip');
  expect(items.map(({ line, section, mentions: [paper] }) => [line, section[0], paper?.title, paper?.year])).toEqual([
    [8, 'Papers', 'Gossip in Trees', 2014],
    [10, 'Papers', 'Gossip in Rings', null],
    [13, 'Papers', 'Gossip in Grids', null],
    [19, 'Papers', 'Gossip in Stars', 2007],
  ]);
});
