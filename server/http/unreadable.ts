/** Answers what Node refuses before Express sees it, in the shape of all other errors. */
import { STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { HttpProblem, problemBody, problemKinds } from './problem.ts';

/** Bytes of address and headers. A question may name as many papers as `bounds.ids` allows, such as all that the reader has read. */
export const maxHeaderSize = 512 * 1024;
/** A client that still sends would lose the answer if its connection were cut at once. */
const patienceMs = 2000;

/** For the event `clientError` of a server. */
export function refuseUnreadable(error: NodeJS.ErrnoException, socket: Duplex): void {
  // The rest of a refused request is refused again, piece by piece.
  if (socket.writableEnded) return;
  if (error.code === 'ECONNRESET' || !socket.writable) {
    socket.destroy();
    return;
  }
  const problem =
    error.code === 'HPE_HEADER_OVERFLOW'
      ? new HttpProblem('headers-too-large', `The URL and the headers are longer than ${maxHeaderSize / 1024} KB.`, {
          hint: 'Name many papers in the body of a POST: /api/graph and /api/export take one.',
        })
      : new HttpProblem('bad-input', 'This is not a valid HTTP request.');
  const { status } = problemKinds[problem.code];
  const body = JSON.stringify(problemBody(problem, '/'));
  const head = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
    'Content-Type: application/problem+json; charset=utf-8',
    `Content-Length: ${Buffer.byteLength(body)}`,
    'Connection: close',
  ];
  socket.end(`${head.join('\r\n')}\r\n\r\n${body}`);
  setTimeout(() => socket.destroy(), patienceMs).unref();
}
