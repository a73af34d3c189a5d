/**
 * Decides who may send requests. A page on another site can make a browser send requests here, and its host name can be
 * pointed at this machine (DNS rebinding), so both the `Host` and the requesting page are checked.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { isIP } from 'node:net';
import type { NextFunction, Request, Response } from 'express';
import { type Config, isLoopback } from '../../app/config.ts';
import { StemmaError } from '../../graph/index.ts';
import { HttpProblem } from './problem.ts';

export type Exposure = Pick<
  Config,
  'host' | 'hostnames' | 'token' | 'behindLoopback' | 'trustedProxies' | 'openReading'
>;

/** Whether other machines can reach the server, directly or through a proxy. */
export function isExposed({ host, behindLoopback, trustedProxies }: Exposure): boolean {
  return trustedProxies.length > 0 || !(isLoopback(host) || behindLoopback);
}

/** @throws StemmaError `forbidden` when others could reach the server and no token protects it */
export function checkExposure(config: Exposure): void {
  if (!isExposed(config) || config.token !== null) return;
  const where = config.trustedProxies.length > 0 ? 'Serving through a proxy' : `Listening on ${config.host}`;
  throw new StemmaError('forbidden', `${where} needs a token: others could write to the graph.`, {
    hint: 'Set STEMMA_TOKEN, or STEMMA_BEHIND_LOOPBACK=1 if only this machine can reach the port.',
  });
}

/** Whether reading needs the token too. */
export function isReadingClosed(config: Exposure): boolean {
  return config.token !== null && isExposed(config) && !config.openReading;
}

/** Whoever watches the service needs no token, and learns only whether it is well. */
export function isForWatchers(path: string): boolean {
  return path === '/healthz' || path === '/readyz';
}

/** Refuses unknown host names, and requests from pages of other origins. */
export function checkHostAndOrigin(config: Exposure) {
  return (request: Request, _response: Response, next: NextFunction): void => {
    const host = hostNameOf(request.headers.host);
    if (host === undefined || !isOurName(host, config)) {
      throw new HttpProblem('forbidden', 'Unknown host name in the request.', {
        hint: 'Use localhost, an IP address, or a name listed in STEMMA_HOSTNAMES.',
      });
    }
    const { origin } = request.headers;
    if (origin !== undefined && !isSameOrigin(origin, request.headers.host!)) {
      throw new HttpProblem('forbidden', 'Requests from pages of other origins are not allowed.');
    }
    if (request.headers['sec-fetch-site'] === 'cross-site' && !isFollowedLink(request)) {
      throw new HttpProblem(
        'forbidden',
        'Other sites may link to this server; other requests from their pages are not allowed.',
      );
    }
    next();
  };
}

/** A person followed a link. Images, scripts, frames and forms are requests that the other page makes by itself. */
function isFollowedLink({ method, headers }: Request): boolean {
  const target = headers['sec-fetch-dest'] ?? 'document';
  return method === 'GET' && headers['sec-fetch-mode'] === 'navigate' && target === 'document';
}

/**
 * Lets a request pass with the token of the configuration; without one, only the machine itself reaches us. A browser that
 * opens a closed server asks its user for a name and a password: the token is the password, and any name will do.
 */
export function requireToken(config: Exposure) {
  return (request: Request, _response: Response, next: NextFunction): void => {
    const { scheme, secret } = credentials(request.headers.authorization);
    if (hasToken(request, config)) {
      next();
      return;
    }
    const asksUser = isReadingClosed(config) && scheme !== 'bearer';
    throw new HttpProblem('unauthorized', secret === undefined ? 'This request needs a token.' : 'Wrong token.', {
      hint: 'Send "Authorization: Bearer" with the value of STEMMA_TOKEN.',
      headers: { 'WWW-Authenticate': `${asksUser ? 'Basic' : 'Bearer'} realm="stemma"` },
    });
  };
}

export function hasToken({ headers }: Request, { token }: Exposure): boolean {
  const { secret } = credentials(headers.authorization);
  return token === null || (secret !== undefined && sameText(secret, token));
}

function credentials(header = ''): { readonly scheme?: string; readonly secret?: string } {
  const [, scheme, value] = /^(basic|bearer) +(\S+)$/i.exec(header) ?? [];
  if (scheme === undefined || value === undefined) return {};
  if (scheme.toLowerCase() === 'bearer') return { scheme: 'bearer', secret: value };
  return {
    scheme: 'basic',
    secret: Buffer.from(value, 'base64')
      .toString()
      .replace(/^[^:]*:/, ''),
  };
}

/** Compares in constant time, whatever the lengths. */
function sameText(a: string, b: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(a), digest(b));
}

/** The name or address of a `Host` header, without port and brackets; undefined when it is none. */
function hostNameOf(header: string | undefined): string | undefined {
  if (header === undefined || !URL.canParse(`http://${header}/`)) return undefined;
  const url = new URL(`http://${header}/`);
  return url.username !== '' || url.pathname !== '/' ? undefined : url.hostname.replace(/^\[(.*)\]$/, '$1');
}

/** DNS rebinding needs a name, so IP addresses are always accepted. */
function isOurName(host: string, { host: own, hostnames }: Exposure): boolean {
  return isIP(host) !== 0 || host === 'localhost' || host === own.toLowerCase() || hostnames.includes(host);
}

function isSameOrigin(origin: string, host: string): boolean {
  return URL.canParse(origin) && new URL(origin).host === new URL(`http://${host}/`).host;
}
