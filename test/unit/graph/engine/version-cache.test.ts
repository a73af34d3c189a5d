import { describe, expect, it } from 'vitest';
import { VersionCache } from '../../../../graph/engine/memory/version-cache.ts';

function counted() {
  let made = 0;
  return { make: async () => ++made, made: () => made };
}

describe('answers kept by version', () => {
  it('are made once for all who ask for the same', async () => {
    const cache = new VersionCache<number>(2);
    const { make, made } = counted();
    expect(await Promise.all([cache.get(1, 'a', make), cache.get(1, 'a', make), cache.get(1, 'b', make)])).toEqual([
      1, 1, 2,
    ]);
    expect(made()).toBe(2);
  });

  it('are made anew when the graph changed', async () => {
    const cache = new VersionCache<number>(2);
    const { make } = counted();
    await cache.get(1, 'a', make);
    expect(await cache.get(2, 'a', make)).toBe(2);
  });

  it('that failed are not kept', async () => {
    const cache = new VersionCache<number>(2);
    await expect(cache.get(1, 'a', () => Promise.reject(new Error('no')))).rejects.toThrow('no');
    expect(await cache.get(1, 'a', async () => 7)).toBe(7);
  });

  it('are aborted when all who waited have given up, and made anew for the next', async () => {
    const cache = new VersionCache<string>(2);
    const work: AbortSignal[] = [];
    const never = (signal: AbortSignal) => {
      work.push(signal);
      return new Promise<string>(() => {});
    };
    const [first, second] = [new AbortController(), new AbortController()];
    const waiting = [first, second].map(({ signal }) => cache.get(1, 'a', never, signal));
    first.abort(new Error('first left'));
    await expect(waiting[0]).rejects.toThrow('first left');
    expect(work.map(({ aborted }) => aborted)).toEqual([false]);
    second.abort(new Error('second left'));
    await expect(waiting[1]).rejects.toThrow('second left');
    expect(work.map(({ aborted }) => aborted)).toEqual([true]);
    expect(await cache.get(1, 'a', async () => 'made anew')).toBe('made anew');
  });

  it('are bounded by their sizes, and one that is too large pushes none out', async () => {
    const cache = new VersionCache<string>(5, ({ length }) => length);
    const made: string[] = [];
    for (const key of ['a', 'bb', 'too large', 'a', 'bb', 'cccc', 'cccc', 'a', 'bb']) {
      await cache.get(1, key, async () => {
        made.push(key);
        return key;
      });
    }
    expect(made).toEqual(['a', 'bb', 'too large', 'cccc', 'a', 'bb']);
  });

  it('are no more than stated, the oldest going first', async () => {
    const cache = new VersionCache<number>(2);
    const { make, made } = counted();
    for (const key of ['a', 'b', 'c', 'b', 'a']) await cache.get(1, key, make);
    expect(made()).toBe(4);
  });
});
