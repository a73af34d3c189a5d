/** What this browser keeps between visits. A browser may forbid storage: then nothing is kept. */
type Place = 'localStorage' | 'sessionStorage';

export function stored(name: string, place: Place = 'localStorage'): string | null {
  try {
    return globalThis[place].getItem(name);
  } catch {
    return null;
  }
}

export function store(name: string, value: string, place: Place = 'localStorage'): void {
  try {
    globalThis[place].setItem(name, value);
  } catch {
    // Storage is forbidden or full.
  }
}

/** The token that a server may ask for before it writes. */
export const keptToken = (): string | null => stored('stemma-token');
export const keepToken = (token: string): void => store('stemma-token', token);
