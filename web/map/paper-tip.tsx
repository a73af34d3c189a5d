/** What is said of the paper under the pointer or the keyboard's cursor, beside it. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../graph/model/phrasing.ts';
import { summaryInWords } from '../../graph/model/summary.ts';
import type { Paper } from '../api/client.ts';

export interface TipPlace {
  readonly x: number;
  readonly y: number;
  /** Of the stage, to keep the tip inside. */
  readonly width: number;
  readonly height: number;
}

export function PaperTip({
  paper,
  subject,
  why,
  place,
}: {
  readonly paper: Paper;
  readonly subject: string | null;
  /** Why it stands where it does. */
  readonly why: string | null;
  readonly place: TipPlace;
}) {
  const said = why ?? summaryInWords(paper);
  return (
    <Tip place={place}>
      <strong dir="auto">{paper.title}</strong>
      <span dir="auto">{authorsOf(paper)}</span>
      <span class="muted">{factsOf(paper, subject)}</span>
      {said !== undefined && <span dir="auto">{said}</span>}
    </Tip>
  );
}

/** A note beside a place of the stage, inside it. */
export function Tip({ place, children }: { readonly place: TipPlace; readonly children: ComponentChildren }) {
  const { x, y, width, height } = place;
  const isLow = y > height * 0.6;
  const left = Math.max(8, Math.min(x - 40, width - 316));
  const style = isLow
    ? { left: `${left}px`, bottom: `${height - y + 14}px` }
    : { left: `${left}px`, top: `${y + 14}px` };
  return (
    <div class="paper-tip" style={style} aria-hidden="true">
      {children}
    </div>
  );
}

/** The same for screen readers. */
export function spokenPaper(paper: Paper, label: string, subject: string | null): string {
  const { citations, references } = paper.counts;
  const named = label === paper.title ? label : `${label}: ${paper.title}`;
  const year = paper.year === null ? 'no year known' : String(paper.year);
  return `${named}, ${year}, cited ${citations}, builds on ${references}${subject === null ? '' : `, ${subject}`}`;
}

function authorsOf({ authors }: Paper): string {
  const names = authors.slice(0, 3).map(({ name }) => name);
  return authors.length > 3 ? `${names.join(', ')} et al.` : names.join(', ');
}

function factsOf({ year, venue, counts, status }: Paper, subject: string | null): string {
  const facts = [
    year === null ? 'no year known' : String(year),
    venue,
    counts.worldwide === undefined ? null : `${counted(counts.worldwide, 'citation')} worldwide`,
    `cited ${counts.citations} · builds on ${counts.references} here`,
    status === 'stub' ? 'known only from citations' : null,
    subject,
  ];
  return facts.filter((fact) => fact !== null && fact !== '').join(' · ');
}
