/** Systems that people run: what each is, and who says that it comes from the subject. */
import type { SystemsAnswer } from '../api/client.ts';
import { useExplorer } from '../state/context.ts';
import { webAddress } from '../state/paper-words.ts';

/** What a system is, and what it takes from where. */
export function SystemItself({ system }: { readonly system: NonNullable<SystemsAnswer['system']> }) {
  const { actions } = useExplorer();
  const { name, what, url, from, partition } = system;
  return (
    <section>
      <p dir="auto">
        {what}. {partition !== undefined && `While the network is split: ${partition.why}.`}{' '}
        {webAddress(url) !== null && (
          <a href={url!} rel="noreferrer" target="_blank">
            {name}
          </a>
        )}
      </p>
      {from.length > 0 && <h3>It comes from</h3>}
      <ul class="systems">
        {from.map((link) => (
          <li key={link.to}>
            {link.to.includes(':') ? (
              <button type="button" class="link-button" onClick={() => actions.openPaper(link.to)}>
                {link.name}
              </button>
            ) : (
              <b>{link.name}</b>
            )}{' '}
            <span class="muted" dir="auto">
              {link.what}.{' '}
              {webAddress(link.source) !== null && (
                <a href={link.source} rel="noreferrer" target="_blank">
                  Source
                </a>
              )}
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
      {systems.map(({ id, name, year, what, url, from }) => {
        const source = webAddress(from[0]?.source ?? null);
        return (
          <li key={id}>
            <span>
              {webAddress(url) === null ? (
                <b>{name}</b>
              ) : (
                <a href={url!} rel="noreferrer" target="_blank">
                  {name}
                </a>
              )}{' '}
              <span class="muted">{year}</span>
            </span>
            <span class="muted" dir="auto">
              {what}.{' '}
              {source !== null && (
                <a href={source} rel="noreferrer" target="_blank">
                  Source
                </a>
              )}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
