/** Findings as SARIF 2.1.0, which GitHub and other code hosts show beside the lines of a list. */

import { sep } from 'node:path';
import type { CheckedFile } from '../../app/checked-file.ts';
import { packageVersion } from '../../app/package-version.ts';
import type { FindingKind, ListFinding } from '../../ingest/index.ts';

const rules: Readonly<Record<FindingKind, string>> = {
  retracted: 'The paper was retracted or withdrawn',
  published: 'The preprint has appeared in a journal or at a conference',
  'dead-link': 'The link is dead',
  'moved-link': 'The page has moved',
  repeated: 'The paper is listed twice',
  'wrong-year': 'The year is wrong',
  'other-paper': 'The identifier leads to another paper',
  'misspelt-title': "The title differs from the paper's record",
  'wrong-authors': "The authors differ from the paper's record",
  'wrong-venue': "The journal or conference differs from the paper's record",
  'wrong-identifier': 'The paper has another identifier',
  unresolved: 'The line could not be resolved to a paper',
  missing: 'The list lacks a paper that many of its papers cite',
};

const levels = { certain: 'warning', likely: 'warning', open: 'note' } as const;

export function checkAsSarif({ path, findings }: CheckedFile): object {
  const results = findings.map((finding) => ({
    ruleId: finding.kind,
    level: levels[finding.certainty],
    message: { text: messageOf(finding) },
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: uriOf(path) },
          // A result without a line is shown nowhere.
          region: { startLine: finding.line ?? 1 },
        },
      },
    ],
    partialFingerprints: { finding: `${finding.kind} ${finding.subject}` },
  }));
  return {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'Stemma',
            version: packageVersion(),
            rules: Object.entries(rules).map(([id, text]) => ({ id, shortDescription: { text } })),
          },
        },
        results,
      },
    ],
  };
}

/** In the name of a file, `#` and `?` are characters like any other. */
function uriOf(path: string): string {
  if (/^https?:\/\//i.test(path)) return new URL(path).href;
  return encodeURI(path.replaceAll(sep, '/')).replace(/[#?]/g, encodeURIComponent);
}

function messageOf({ subject, reason, proposal }: ListFinding): string {
  return `${subject}: ${reason}.${proposal === null ? '' : ` Proposal: ${proposal}.`}`;
}
