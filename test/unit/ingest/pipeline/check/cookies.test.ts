import { expect, it } from 'vitest';
import { askLinks } from '../../../../../ingest/pipeline/check/ask-links.ts';
import { RedirectCookies } from '../../../../../ingest/pipeline/check/redirect-cookies.ts';
import { serverWith } from '../../sources/http/client-of.ts';

it.each([
  ['there', 'the page follows once the cookie comes back', ['seen=1; Path=/'], 200],
  ['gone', 'a 404 follows', ['seen=1'], 404],
  ['unknown', 'the loop goes on with the cookie', ['other=1'], 200],
  ['gone', 'the loop sets no cookie', [], 200],
])('calls a link that redirects to itself "%s" when %s', async (is, _, cookies, status) => {
  const server = await serverWith(({ headers, url }, response) => {
    if (headers.cookie === 'seen=1') response.writeHead(status).end();
    else response.writeHead(302, { location: url, 'set-cookie': cookies }).end();
  });
  const link = `${server.url}/paper`;
  const answers = await askLinks([link], { permits: (address) => address === '127.0.0.1' });
  expect(answers.get(link)).toMatchObject({ is });
});

it('sends a cookie only within the domain that set it', () => {
  const cookies = new RedirectCookies();
  cookies.add(new URL('https://id.press.example'), [
    'a=1; Domain=.press.example',
    'b=2',
    'c=3; Domain=express.example',
  ]);
  const sent = ['id.press', 'www.press', 'express'].map((host) =>
    cookies.headersFor(new URL(`https://${host}.example`)),
  );
  expect(sent).toEqual([{ cookie: 'a=1; b=2' }, { cookie: 'a=1' }, {}]);
});
