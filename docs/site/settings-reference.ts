/** Describes every environment variable. */

import { settings } from '../../app/settings.ts';
import { sourceNames } from '../../ingest/sources/source-names.ts';

export function settingsReference(): string {
  const rows = [...settings].map(([name, meaning]) => `| \`${name}\` | ${meaning} |`);
  return [
    '# Settings',
    'Settings are environment variables. Stemma also reads them from a file `.env` in the folder where it starts; what is set in the environment wins. A misspelt name is reported at the start.',
    ['| variable | meaning |', '| --- | --- |', ...rows].join('\n'),
    `SOURCE is one of ${sourceNames.map((name) => `\`${name.toUpperCase()}\``).join(', ')}. \`http_proxy\`, \`https_proxy\` and \`no_proxy\` are honoured.`,
  ].join('\n\n');
}
