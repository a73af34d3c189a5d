/** For those who doubt or look further: identifiers, and the work as each source describes it. */

import { identifierLinks, webAddress } from '../../../graph/model/paper-links.ts';
import type { PaperDetails } from '../../api/client.ts';
import { readingAddresses, referencesKnown } from '../../state/paper-words.ts';
import { Outside } from '../links.tsx';

export function Record({ details }: { readonly details: PaperDetails }) {
  return (
    <section>
      <h3>Record</h3>
      <Addresses details={details} />
      <p class="muted">{referencesKnown(details)}.</p>
      <Versions details={details} />
    </section>
  );
}

/** Where it can be read, best first, then where it can be looked up. */
function Addresses({ details }: { readonly details: PaperDetails }) {
  return (
    <ul class="identifiers">
      {readingAddresses(details).map((address) => (
        <li key={address}>
          <span class="muted">Text</span> <Outside url={address}>{new URL(address).host}</Outside>
        </li>
      ))}
      {identifierLinks(details.identifiers).map(({ label, text, href }) => (
        <li key={href}>
          <span class="muted">{label}</span> <Outside url={href}>{text}</Outside>
        </li>
      ))}
    </ul>
  );
}

function Versions({ details: { versions = [] } }: { readonly details: PaperDetails }) {
  if (versions.length === 0) return null;
  return (
    <details>
      <summary>{versions.length === 1 ? 'One version' : `${versions.length} versions`}</summary>
      <ul class="versions">
        {versions.map(({ source, title, year, venue, url, provenance }, at) => (
          <li key={at}>
            <span dir="auto">{title}</span>
            <span class="muted">
              {[venue, year, `by ${source}`, provenance].filter((fact) => fact !== null).join(' · ')}
            </span>
            {webAddress(url) !== null && <Outside url={url}>{new URL(url!).host}</Outside>}
          </li>
        ))}
      </ul>
    </details>
  );
}
