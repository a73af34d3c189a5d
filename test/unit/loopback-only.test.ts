import { describe, expect, it, vi } from 'vitest';
import { guarded, hostOf } from '../support/loopback-only.mjs';

describe('the guard that keeps tests on loopback', () => {
  const wrap = () => {
    const [inner, refused] = [vi.fn(), []];
    return { inner, refused, call: guarded(inner, (args) => hostOf(args, 'every interface'), refused) };
  };

  it.each([[[80, 'host.invalid']], [[{ host: '127.0.0.1.invalid' }]], [[[{ host: '192.0.2.1' }, null]]], [[0]]])(
    'refuses and notes %j',
    (args) => {
      const { inner, refused, call } = wrap();
      expect(() => call(...args)).toThrow(/loopback only/);
      expect(inner).not.toHaveBeenCalled();
      expect(refused).toHaveLength(1);
    },
  );

  it.each([[[80, '127.0.0.1']], [[{ host: '::1' }]], [['/run/a.socket']]])('passes %j on', (args) => {
    const { inner, call } = wrap();
    call(...args);
    expect(inner).toHaveBeenCalledWith(...args);
  });
});
