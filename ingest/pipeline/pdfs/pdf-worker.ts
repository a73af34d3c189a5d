/** The worker thread that reads PDFs: bytes in, a paper or a fault out. */
import { parentPort } from 'node:worker_threads';
import { Pdfium } from '../../read/pdf/pdfium.ts';
import { readPaper } from '../../read/pdf/read-paper.ts';

const pdfium = await Pdfium.load();

parentPort!.on('message', (bytes: Uint8Array) => {
  const text = pdfium.extract(bytes);
  const outcome = typeof text === 'string' ? { fault: text } : readPaper(text);
  parentPort!.postMessage({ outcome, memoryBytes: pdfium.memoryBytes });
});
