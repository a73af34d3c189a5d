import { afterEach, describe, expect, it, vi } from 'vitest';
import { papersReadApi } from '../../../../web/api/papers-read.ts';

afterEach(() => vi.unstubAllGlobals());

/** A browser's storage, as far as it is used here. */
function stubStorage(): Map<string, string> {
  const kept = new Map<string, string>();
  const storage = {
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: (name: string, value: string) => void kept.set(name, value),
  };
  vi.stubGlobal('localStorage', storage);
  return kept;
}

function apiOf(send: (address: string, init: RequestInit) => Promise<Response>) {
  vi.stubGlobal('fetch', send);
  return papersReadApi();
}

describe('papers that were read', () => {
  it('stay in the browser where the server keeps none, and nothing is written to the server', async () => {
    stubStorage();
    const methods: string[] = [];
    const send = async (_: string, { method = 'GET' }: RequestInit) => {
      methods.push(method);
      return Response.json({ isKept: false, items: [] });
    };
    await apiOf(send).markRead('doi:10.1/x', true);
    const another = apiOf(send);
    expect([...(await another.papersRead()).keys()]).toEqual(['doi:10.1/x']);
    expect([...(await another.markRead('doi:10.1/x', false)).keys()]).toEqual([]);
    expect(new Set(methods)).toEqual(new Set(['GET']));
  });

  it('go to the server that keeps them, and the browser keeps none', async () => {
    const kept = stubStorage();
    const sent: string[] = [];
    const send = async (address: string, { method = 'GET' }: RequestInit) => {
      sent.push(`${method} ${address}`);
      return Response.json({ isKept: true, items: [{ id: 'doi:10.1/x', date: '2026-12-17' }] });
    };
    expect([...(await apiOf(send).markRead('doi:10.1/x', true))]).toEqual([['doi:10.1/x', '2026-12-17']]);
    expect(sent.at(-1)).toBe('PUT ./api/read/doi%3A10.1%2Fx');
    expect(kept.size).toBe(0);
  });
});
