/** The cookies of one chain of redirects. It lasts seconds, so paths and expiry dates are ignored. */
export class RedirectCookies {
  readonly #cookies = new Map<string, { readonly domain: string; readonly pair: string }>();

  get isEmpty(): boolean {
    return this.#cookies.size === 0;
  }

  /** @param headers the `Set-Cookie` headers that this URL answered with */
  add({ hostname }: URL, headers: readonly string[]): void {
    for (const header of headers) {
      const pair = header.split(';', 1)[0]!.trim();
      const domain = /;\s*domain=\.?([^;\s]+)/i.exec(header)?.[1]?.toLowerCase() ?? hostname;
      if (isWithin(hostname, domain)) this.#cookies.set(`${domain} ${pair.split('=', 1)[0]}`, { domain, pair });
    }
  }

  headersFor({ hostname }: URL): Record<string, string> {
    const own = [...this.#cookies.values()].filter(({ domain }) => isWithin(hostname, domain));
    return own.length === 0 ? {} : { cookie: own.map(({ pair }) => pair).join('; ') };
  }
}

function isWithin(hostname: string, domain: string): boolean {
  return `.${hostname}`.endsWith(`.${domain}`);
}
