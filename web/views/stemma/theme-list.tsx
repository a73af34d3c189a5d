/** The themes of a tree as a list: each with its extent, the paper to start with and its BibTeX. A theme opens to all its papers. */
import { pictureLabel, pictureTitle } from '../../../graph/layout/picture-labels.ts';
import { themeExtent } from '../../../graph/layout/theme-bands.ts';
import { slotColor, themeSlot } from '../../layouts/cluster-slots.ts';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { PaperButton } from '../../panels/paper-button.tsx';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { type StemmaQuestion, withThemeToggled } from '../../questions/stemma.ts';
import type { Answer, AnswerTheme } from '../../state/answer.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { paperIds } from '../../state/system-id.ts';
import { listedInTree } from '../../state/why-shown.ts';
import './themes.css';

export function ThemeList({ question, answer }: Shown<StemmaQuestion, Answer>) {
  return (
    <ul class="themes" aria-label="Themes">
      {answer.themes?.map((theme, at) => (
        <Theme key={theme.papers[0]} question={question} answer={answer} theme={theme} slot={themeSlot(theme, at)} />
      ))}
    </ul>
  );
}

interface ThemeProps extends Shown<StemmaQuestion, Answer> {
  readonly theme: AnswerTheme;
  readonly slot: number | null;
}

function Theme({ question, answer, theme, slot }: ThemeProps) {
  const { actions } = useExplorer();
  const byId = new Map(answer.papers.map((each) => [each.paper.id, each]));
  const members = theme.papers.map((id) => byId.get(id)!);
  const years = members.flatMap(({ paper }) => paper.year ?? []);
  const span = years.length === 0 ? null : { from: Math.min(...years), to: Math.max(...years) };
  const first = members[0]!.paper;
  const cited = paperIds(theme.papers);
  return (
    <li class="theme" style={{ '--theme': `var(${slotColor(slot ?? undefined)})` }}>
      <div class="theme-summary">
        <h3>
          <button
            type="button"
            dir="auto"
            aria-expanded={theme.isOpen}
            onClick={() => actions.ask(withThemeToggled(question, theme)!)}
          >
            {theme.name}
          </button>
        </h3>
        <p class="muted">
          {themeExtent(members.length, span)} {cited.length > 0 && <CopyBibtex ids={cited} isLink about={theme.name} />}
        </p>
        {!theme.isMinor && !theme.isOpen && (
          <p class="theme-first" dir="auto">
            Start with <PaperButton paper={first} label={pictureLabel(first)} /> {pictureTitle(first)}
          </p>
        )}
      </div>
      {theme.isOpen && <PaperList papers={members.map((each) => listedInTree(answer, each))} label={theme.name} />}
    </li>
  );
}
