/** The choice and order of a plan, before its papers are fetched and explained. */
import type { Material } from '../../../answers/study.ts';
import type { StudyPaper } from '../../../lineage/study/study-choice.ts';
import type { StudyTime } from '../../../lineage/study/study-weeks.ts';
import type { Topic } from '../../../lineage/topics/topic.ts';

export interface Syllabus {
  /** The paper that the plan leads to; it is in no stage. */
  readonly goal: number | null;
  readonly chosen: readonly StudyPaper[];
  /** Papers for which there is no time. */
  readonly left: readonly number[];
  readonly stages: readonly SyllabusStage[];
}

export interface SyllabusStage {
  readonly title: string;
  readonly papers: readonly number[];
  readonly materials: Material[];
}

/** What the reader asked for, by paper number. */
export interface StudyWishes {
  readonly topic: Topic;
  readonly known: ReadonlySet<number>;
  /** Planned whatever time they take. */
  readonly included: readonly number[];
  /** Left out; unlike known papers, they say nothing about what else the reader needs. */
  readonly skipped: ReadonlySet<number>;
  readonly listed: ReadonlySet<number>;
  /** The listed papers, unless they are most records: an export lists all, which says nothing for any of them. */
  readonly preferred: ReadonlySet<number>;
  readonly time: StudyTime;
  readonly more: number;
}
