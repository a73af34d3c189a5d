/** The proxy settings of the environment, and failures that are the proxy's and not the host's. */
import { StemmaError } from '../../../graph/model/errors.ts';

/** Names the proxy and its variable, never its password. */
export class ProxyError extends StemmaError {
  /** The proxy did not answer, which is how it looks without a network. */
  readonly isUnreachable: boolean;

  constructor(message: string, isUnreachable = false) {
    super('source-unavailable', message);
    this.isUnreachable = isUnreachable;
  }
}

export interface ProxySetting {
  readonly variable: string;
  readonly url: URL;
}

/**
 * Reads the proxy for `http:` or `https:`. One without a scheme is an HTTP proxy, as for curl.
 * @throws ProxyError for a setting that is no usable URL
 */
export function proxyFor(protocol: string): ProxySetting | undefined {
  const variables = [...(protocol === 'https:' ? ['https_proxy', 'HTTPS_PROXY'] : []), 'http_proxy', 'HTTP_PROXY'];
  const variable = variables.find((name) => process.env[name]?.trim());
  if (variable === undefined) return undefined;
  const text = process.env[variable]!.trim().replace(/^socks5h:/i, 'socks5:');
  const whole = text.includes('://') ? text : `http://${text}`;
  const hasStrayPercent = /%(?![0-9a-f]{2})/i.test(whole);
  if (!URL.canParse(whole) || !/^(?:https?|socks5?):/i.test(whole) || hasStrayPercent) {
    throw new ProxyError(
      `${variable} is not the URL of a proxy; expected http://[USER:PASSWORD@]HOST:PORT, percent-encoded`,
    );
  }
  return { variable, url: new URL(whole) };
}

/** @returns undefined unless the proxy is the cause of a failed request to `target` */
export function proxyFailure(cause: unknown, target: URL): ProxyError | undefined {
  const proxy = proxyFor(target.protocol);
  if (proxy === undefined || !(cause instanceof Error)) return undefined;
  const { variable, url } = proxy;
  const name = `the proxy ${url.host} (${variable})`;
  const status = /^Proxy response \((\d+)\)/.exec(cause.message)?.[1];
  if (status === '407')
    return new ProxyError(
      `${name} wants a valid user and password (407): write ${url.protocol}//USER:PASSWORD@${url.host}`,
    );
  if (status?.startsWith('4')) return new ProxyError(`${name} refuses to connect to ${target.host} (${status})`);
  const { code, hostname, port } = cause as { code?: string; hostname?: string; port?: number };
  const isUnreachable = hostname === url.hostname || String(port) === url.port;
  return isUnreachable ? new ProxyError(`${name} cannot be reached (${code})`, true) : undefined;
}
