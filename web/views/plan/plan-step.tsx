/** One paper of a plan: what was read takes one line, the next one has the buttons. */
import { pictureTitle } from '../../../graph/layout/picture-labels.ts';
import { materialInWords } from '../../../graph/model/reasons-in-words.ts';
import { ListedMark } from '../../panels/listed-mark.tsx';
import { useExplorer } from '../../state/context.ts';
import { webAddress } from '../../state/paper-words.ts';
import { inHours, type Material, type PlannedPaper } from './plan-progress.ts';

interface Props {
  readonly planned: PlannedPaper;
  readonly label: string;
  readonly place: number;
  readonly isNext: boolean;
  readonly hasStars: boolean;
}

export function PlanStep({ planned, label, place, isNext, hasStars }: Props) {
  const { papersRead, hovered, actions } = useExplorer();
  const { paper, hours, why, companions } = planned;
  const isRead = papersRead.value.has(paper.id);
  const name = label.includes('…') ? paper.title : label;
  const more = label.includes('…') ? '' : pictureTitle(paper);
  const state = isRead ? 'is-read' : isNext ? 'is-next' : '';
  return (
    <li
      class={`plan-step ${state} ${hovered.value === paper.id ? 'is-pointed' : ''}`}
      data-paper={paper.id}
      onMouseEnter={() => actions.hover(paper.id)}
      onMouseLeave={() => actions.hover(null)}
    >
      <button
        type="button"
        class="plan-place"
        aria-pressed={isRead}
        aria-label={`${place}, ${label}: read`}
        title={isRead ? 'Mark as not read' : 'Mark as read'}
        onClick={() => actions.markRead(paper.id, !isRead)}
      >
        {isRead ? '✓' : place}
      </button>
      <button type="button" class="plan-name" dir="auto" onClick={() => actions.openPaper(paper.id)}>
        <b>{name}</b> {(isRead || paper.shortName === undefined) && more}
      </button>
      <span class="plan-hours muted">
        {hasStars && planned.listed && <ListedMark />}
        {isNext && <b class="plan-next">Next</b>}
        {isNext && ' · '}
        {inHours(hours)}
      </span>
      {!isRead && (
        <div class="plan-about">
          <p dir="auto">{why}</p>
          {companions.slice(0, 2).map(({ url, text, kind }) => {
            const address = webAddress(url);
            return (
              address !== null && (
                <p key={url}>
                  Easier: <a href={address}>{text}</a>, {kind}
                </p>
              )
            );
          })}
          {isNext && <NextButtons planned={planned} />}
        </div>
      )}
    </li>
  );
}

export function MaterialStep({ material: { text, url, kind, hours } }: { readonly material: Material }) {
  return (
    <li class="plan-step">
      <span />
      <a class="plan-name" dir="auto" href={webAddress(url) ?? '#'} target="_blank" rel="noreferrer">
        {text}
      </a>
      <span class="plan-hours muted">{inHours(hours)}</span>
      <p class="plan-about">{materialInWords(kind)}</p>
    </li>
  );
}

function NextButtons({ planned: { paper } }: { readonly planned: PlannedPaper }) {
  const { actions } = useExplorer();
  const address = [...(paper.read ?? []), doiAddress(paper.identifiers.doi)]
    .map(webAddress)
    .find((url) => url !== null);
  return (
    <p class="button-row">
      {address !== undefined && (
        <a class="button is-main" href={address} target="_blank" rel="noreferrer">
          {/\.pdf$/i.test(address) ? 'Open the PDF' : 'Read it'}
        </a>
      )}
      <button type="button" class="button" onClick={() => actions.markRead(paper.id, true)}>
        Mark as read
      </button>
    </p>
  );
}

function doiAddress(doi: string | undefined): string | null {
  return doi === undefined ? null : `https://doi.org/${encodeURI(doi)}`;
}
