import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { expect, it } from 'vitest';
import type { MapColors } from '../../../../web/map/colors.ts';
import type { MapModel, NodeLook } from '../../../../web/map/map-model.ts';
import { drawPicture } from '../../../../web/share/draw-picture.ts';

const hostile = '</text><script>alert(1)</script> "&\u202E\u0000';
const look: NodeLook = {
  label: hostile,
  suffix: '',
  note: '',
  slot: 0,
  isRoot: false,
  isSystem: false,
  isStub: false,
  importance: 1,
};
const node = (id: string, x: number) => ({ id, x, y: 60, radius: 4, labelSide: 'right' as const });
const size = { width: 600, height: 200 };
const model: MapModel = {
  key: '',
  kind: 'stemma',
  scene: {
    ...size,
    nodes: [node('old', 40), node('new', 300), node('system', 400)],
    lines: [{ citing: 'new', cited: 'old', kind: 'branch', parent: 'old', rail: null }],
    years: [{ year: 1998, x: 40 }],
    lanes: [],
    undated: [],
  },
  room: size,
  looks: new Map([
    ['old', look],
    ['new', { ...look, isStub: true }],
    ['system', { ...look, isSystem: true }],
  ]),
  citations: [],
  highlighted: null,
  laneNames: new Map([
    [0, { name: 'Consensus', slot: 0 }],
    [1, { name: 'Storage', slot: 1 }],
  ]),
};
const colors = { slots: ['#00f'], canvas: '#fff', text: '#000', muted: '#555' } as unknown as MapColors;

it('a drawing holds every paper, its lines, a legend and the source, whatever titles say', () => {
  const drawing = { colors, measure: (text: string) => text.length * 6 };
  const { text } = drawPicture(model, { title: hostile, source: 'Made with Stemma' }, drawing);
  expect(XMLValidator.validate(text)).toBe(true);
  expect(text).not.toContain('<script');
  const svg = new XMLParser({ ignoreAttributes: false }).parse(text).svg;
  expect(svg['@_aria-label']).toContain('alert(1)');
  expect(
    text.match(/<(?:circle|rect) data-paper=|<(?:circle|rect) [^>]*data-paper="(?:old|new|system)"/g),
  ).toHaveLength(3);
  for (const words of ['1998', 'Known only from citations', 'System that people run', 'Consensus', 'Made with Stemma'])
    expect(text).toContain(`>${words}<`);
  expect(text).not.toContain('Storage');
});
