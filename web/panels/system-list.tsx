/** Systems that people run: what each is, and who says that it comes from the subject. */

import { webAddress } from '../../graph/model/paper-links.ts';
import type { SystemsAnswer } from '../api/client.ts';
import { Open, Outside } from './links.tsx';

/** What a system is, and what it takes from where. */
export function SystemItself({ system }: { readonly system: NonNullable<SystemsAnswer['system']> }) {
  const { name, what, url, from, partition } = system;
  return (
    <section>
      <p dir="auto">
        {what}. {partition !== undefined && `While the network is split: ${partition.why}.`}{' '}
        <Outside url={url}>{name}</Outside>
      </p>
      {from.length > 0 && <h3>It comes from</h3>}
      <ul class="systems">
        {from.map((link) => (
          <li key={link.to}>
            {link.to.includes(':') ? <Open id={link.to}>{link.name}</Open> : <b>{link.name}</b>}{' '}
            <span class="muted" dir="auto">
              {link.what}. <Outside url={link.source}>Source</Outside>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function SystemList({ systems }: { readonly systems: SystemsAnswer['items'] }) {
  return (
    <ul class="systems">
      {systems.map(({ id, name, year, what, url, from }) => (
        <li key={id}>
          <span>
            {webAddress(url) === null ? <b>{name}</b> : <Outside url={url}>{name}</Outside>}{' '}
            <span class="muted">{year}</span>
          </span>
          <span class="muted" dir="auto">
            {what}. <Outside url={from[0]?.source ?? null}>Source</Outside>
          </span>
        </li>
      ))}
    </ul>
  );
}
