/** What is new in a list that was checked before: findings that an earlier version of it did not have. */
import type { Finding } from '../../../graph/model/finding.ts';

export interface Former {
  readonly findings: readonly Finding[];
  /** Its text, in which links that were there already stand: those of a former version are not asked for again. */
  readonly text: string;
}

export interface Since {
  readonly added: readonly Finding[];
  readonly stayed: readonly Finding[];
  /** Of the former version alone. */
  readonly gone: readonly Finding[];
}

/** The same for a finding that moved to another line. */
export function findingKey({ kind, subject }: Finding): string {
  return `${kind} ${subject}`;
}

export function findingsSince(findings: readonly Finding[], former: Former): Since {
  const before = new Set(former.findings.map(findingKey));
  const now = new Set(findings.map(findingKey));
  const isLink = ({ kind }: Finding) => kind === 'dead-link' || kind === 'moved-link';
  const wasThere = (finding: Finding) =>
    isLink(finding) ? former.text.includes(finding.subject) : before.has(findingKey(finding));
  return {
    added: findings.filter((finding) => !wasThere(finding)),
    stayed: findings.filter(wasThere),
    gone: former.findings.filter((finding) => !now.has(findingKey(finding))),
  };
}
