import { expect, it } from 'vitest';
import { maxEncodedList, newListBody } from '../../../../server/schemas/jobs.ts';
import { asRequest, inJobs } from '../../../../web/state/joined-files.ts';

const file = (name: string, letters = 4) => ({ name, bytes: 'A'.repeat(letters) });
const sizes = (lists) => inJobs(lists).map(({ length }) => length);

it('joins files, and leaves text and PDFs by themselves', () => {
  const [text, pdfs] = [
    { name: 'Pasted', text: 'Paxos' },
    { name: 'My PDFs', pdfs: [file('a.pdf')] },
  ];
  expect(sizes([file('a'), file('b'), text, file('c'), pdfs, pdfs])).toEqual([2, 1, 1, 1, 1]);
  expect(asRequest([text])).toBe(text);
});

it('begins another job when a request would have too many files or bytes', () => {
  const many = Array.from({ length: 45 }, (_, n) => file(`${n}.txt`));
  expect(sizes(many)).toEqual([20, 20, 5]);
  expect(newListBody.safeParse(asRequest(inJobs(many)[0])).success).toBe(true);
  expect(sizes([file('a', maxEncodedList / 2), file('b', maxEncodedList / 2), file('c')])).toEqual([1, 2]);
});
