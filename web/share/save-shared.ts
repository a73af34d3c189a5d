/** The picture as a file: a drawing (SVG), pixels (PNG), or one page with all its papers for people without Stemma. */
import { fillViewer } from '../../graph/export/html-file.ts';
import type { Api } from '../api/client.ts';
import { send } from '../api/request.ts';
import { readColors } from '../map/colors.ts';
import { isDenseMap } from '../map/legend.tsx';
import { makeModel } from '../map/make-model.ts';
import type { MapModel } from '../map/map-model.ts';
import type { MapView } from '../map/map-view.ts';
import { measureOnCanvas } from '../map/shapes.ts';
import { saveFile } from '../panels/tray/hand-over.ts';
import type { Answer } from '../state/answer.ts';
import { clusterOfPapers } from '../state/belonging.ts';
import { copyDrawing } from './copy-drawing.ts';
import { colorLegend, drawPicture, framed } from './draw-picture.ts';
import { fileContents } from './file-contents.ts';

export interface SharedPicture {
  readonly title: string;
  readonly answer: Answer;
}

export type SharedFormat = 'png' | 'svg' | 'html';

/** The same whatever window it was made in. */
const size = { width: 1400, height: 900 };
/** Pixels of a PNG for one of the drawing: enough for print and large screens. */
const density = 2;

export async function saveShared(format: SharedFormat, picture: SharedPicture, api: Api): Promise<void> {
  const name = `${fileName(picture.title)}.${format}`;
  // Those of the page may still be on their way.
  const clusters = await api.clusters();
  const source = `Made with Stemma on ${new Date().toLocaleDateString('en', { dateStyle: 'long' })}`;
  if (format === 'html') {
    const viewer = await (await send('/papers.html')).text();
    saveFile(name, fillViewer(viewer, await fileContents(api, { ...picture, source, clusters })), 'text/html');
    return;
  }
  const drawing = { colors: readColors(document.documentElement), measure: measureOnCanvas };
  const words = { title: picture.title, source };
  const copied = copyDrawing();
  const input = { answer: picture.answer, clusters, clusterOf: clusterOfPapers(clusters), size };
  const { text: svg } =
    copied === null
      ? drawPicture(arrangedNetwork() ?? makeModel({ ...input, isDense: isDenseMap.value }), words, drawing)
      : framed(
          copied,
          [...colorLegend(copied.clusters, drawing.colors), { mark: null, words: copied.legend }],
          words,
          drawing,
        );
  if (format === 'svg') saveFile(name, svg, 'image/svg+xml');
  else saveFile(name, await pixelsOf(svg), 'image/png');
}

/** The network on the stage, with its papers where the reader dragged them; null for other pictures. */
function arrangedNetwork(): MapModel | null {
  const model = document.querySelector<HTMLElement & { stemmaMap?: MapView }>('.map')?.stemmaMap?.model;
  return model?.kind === 'network' ? model : null;
}

async function pixelsOf(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = image.width * density;
  canvas.height = image.height * density;
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob === null ? reject(new Error('The picture is too large for a PNG.')) : resolve(blob))),
  );
}

/** The title without what file systems refuse. */
function fileName(title: string): string {
  const plain = title.replace(/[\p{C}\\/:*?"<>|.]+/gu, ' ').replace(/\s+/g, ' ');
  return plain.trim().slice(0, 80) || 'stemma';
}
