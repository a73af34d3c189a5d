/** One paper of a shared file: what it added, where to read it, what it takes from whom and who takes what from it. */
import { useEffect, useRef } from 'preact/hooks';
import type { FileContents } from '../../../graph/export/html-file.ts';
import { identifierLinks } from '../../../graph/model/paper-links.ts';
import { summaryInWords } from '../../../graph/model/summary.ts';
import { calledName, factsLine, readingAddresses } from '../../state/paper-words.ts';
import { type Evidence, evidenceWords, relativesOf, takesWords } from './evidence-words.ts';

type FilePaper = FileContents['graph']['papers'][number];

interface Props {
  readonly contents: FileContents;
  readonly paper: FilePaper;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
  readonly onOpen: (id: string | null) => void;
}

export function PaperView({ contents: { graph }, paper, isSelected, onSelect, onOpen }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [paper.id]);
  const links = [
    ...readingAddresses({ ...paper, url: null }).map((href) => ({
      label: 'Read it at',
      text: new URL(href).host,
      href,
    })),
    ...identifierLinks(paper.identifiers),
  ];
  const name = calledName(paper);
  return (
    <article class="file-open">
      <button type="button" class="link-button" onClick={() => onOpen(null)}>
        ← All papers
      </button>
      <h2 ref={heading} tabIndex={-1} dir="auto">
        {name}
      </h2>
      {name !== paper.title && <p dir="auto">{paper.title}</p>}
      <p class="muted" dir="auto">
        {factsLine(paper)}
      </p>
      {paper.adds !== undefined && <p dir="auto">{summaryInWords(paper)}</p>}
      <ul>
        {links.map(({ label, text, href }) => (
          <li key={href}>
            <span class="muted">{label}</span>{' '}
            <a href={href} target="_blank" rel="noreferrer">
              {text}
            </a>
          </li>
        ))}
      </ul>
      <label>
        <input type="checkbox" checked={isSelected} onChange={onSelect} /> Select for BibTeX
      </label>
      <Relatives title="What it builds on" graph={graph} id={paper.id} end="cited" onOpen={onOpen} />
      <Relatives title="What builds on it" graph={graph} id={paper.id} end="citing" onOpen={onOpen} />
    </article>
  );
}

interface RelativesProps {
  readonly title: string;
  readonly graph: FileContents['graph'];
  readonly id: string;
  readonly end: 'citing' | 'cited';
  readonly onOpen: (id: string) => void;
}

function Relatives({ title, graph, id, end, onOpen }: RelativesProps) {
  const { named, others } = relativesOf(graph.citations, id, end);
  if (named.length === 0) return null;
  const byId = new Map(graph.papers.map((paper) => [paper.id, paper]));
  const row = (citation: Evidence) => {
    const other = byId.get(citation[end])!;
    return (
      <li key={other.id}>
        <button type="button" class="link-button" dir="auto" onClick={() => onOpen(other.id)}>
          {calledName(other)}
        </button>{' '}
        <span class="muted">{other.year}</span>
        {takesWords(citation) !== null && <p dir="auto">{takesWords(citation)}</p>}
        <small class="muted">{evidenceWords(citation)}</small>
      </li>
    );
  };
  return (
    <section>
      <h3>
        {title} <span class="muted">{named.length + others.length}</span>
      </h3>
      <ul>{named.map(row)}</ul>
      {others.length > 0 && (
        <details>
          <summary>{others.length} more</summary>
          <ul>{others.map(row)}</ul>
        </details>
      )}
    </section>
  );
}
