/**
 * Prints training references again as the corpora never have them: as lines of reading lists, with and without their title,
 * and in the short styles of chemistry and of PubMed.
 */
import { readNames } from '../../../ingest/read/citation/names.ts';
import type { Field } from '../../../ingest/read/citation/tagger/model.ts';
import type { Segment } from './restyle.ts';

type Name = readonly [given: string, family: string];

const bare = (text = '') => text.replace(/^[^\p{L}\d]*(?:[Ii]n:? )?[^\p{L}\d]*|[^\p{L}\d)?]+$/gu, '');
const textOf = (segments: readonly Segment[], wanted: Field) =>
  bare(segments.find(([, field]) => field === wanted)?.[0]);

/** The corpora have few Chinese names, and lists have many. */
const syllables =
  `li wang zhang liu chen yang zhao huang zhou wu xu sun hu zhu gao lin he guo ma luo liang song zheng xie han tang
  feng yu dong xiao cheng cao yuan deng fu shen zeng peng lu jiang wei jia ding ren fan shi yao qi jun jie ming hao yi xin`.split(
    /\s+/,
  );
const capitalized = (word: string) => word[0]!.toUpperCase() + word.slice(1);

export class ListLines {
  readonly #names: readonly Name[];
  readonly #meetings: readonly string[];
  #seed = 7;

  constructor(references: readonly (readonly Segment[])[]) {
    const names = references.flatMap((one) => readNames(`${textOf(one, 'author')} (2000). Title`)?.names ?? []);
    this.#names = [...new Set(names)].flatMap((name) => {
      const [, given, family] =
        /^(\p{Lu}\p{Ll}{2,}(?: \p{Lu}\.)?) ((?:van |de )?\p{Lu}\p{Ll}[\p{L}-]+)$/u.exec(name) ?? [];
      return given === undefined ? [] : [[given, family!] as const];
    });
    const containers = references.map((one) => textOf(one, 'container'));
    this.#meetings = containers.filter((name) => /Proc|Conference|Symposium|Workshop/.test(name));
  }

  /** At most one line. */
  of(segments: readonly Segment[]): Segment[][] {
    const [title, container] = [textOf(segments, 'title'), textOf(segments, 'container')];
    const isJournal = container !== '' && textOf(segments, 'volume') !== '' && !this.#meetings.includes(container);
    const choice = this.#upTo(20);
    const behind = segments.slice(segments.findIndex(([, field]) => field === 'title') + 1);
    const isUsable = title !== '' && ['container', 'date'].every((field) => textOf(behind, field as Field) !== '');
    const publication =
      isUsable && this.#upTo(2) === 0
        ? behind.slice(behind.findIndex(([, field]) => field !== undefined))
        : this.#publication(isJournal ? container : '');
    if (choice < 4) return [this.#line('', publication)];
    if (choice < 9 && title !== '') return [this.#line(title, publication)];
    return choice < 12 && isJournal ? [this.#short(container)] : [];
  }

  #line(written: string, publication: readonly Segment[]): Segment[] {
    const title = this.#upTo(2) === 0 ? written : written.replace(/(?<=^| )\p{Ll}{4,}/gu, capitalized);
    const mark = title === '' ? this.#pick('.', '.', '.', ',', ',', '', '') : this.#pick('.', '.', ',', ',', ':');
    const people = this.#people();
    const authors: Segment = [`${people.endsWith('.') && mark === '.' ? people : people + mark} `, 'author'];
    if (title === '') return [authors, ...publication];
    // A book, or a paper of which the list gives only the year.
    const rest = this.#upTo(5) === 0 ? [this.#year()] : publication;
    if (this.#upTo(10) > 0)
      return [authors, [`${title}${mark === '.' ? '.' : this.#pick(',', ',', '.')} `, 'title'], ...rest];
    return [authors, [`${title} (`, 'title'], ...rest, [')', undefined]];
  }

  #people(): string {
    const isChinese = this.#upTo(4) === 0;
    const syllable = () => this.#pick(...syllables);
    const names = Array.from(
      { length: this.#pick(1, 2, 2, 2, 3, 3, 4, 5, 7) },
      (): Name =>
        isChinese && this.#upTo(4) > 0
          ? [capitalized(syllable() + this.#pick('', syllable(), syllable())), capitalized(syllable())]
          : this.#name(),
    );
    const style = this.#upTo(12);
    if (style === 0) return names.map(([given, family]) => `${family}, ${given}`).join(' and ');
    const printed = names.map(([given, family]) => (style === 1 ? `${given[0]}. ${family}` : `${given} ${family}`));
    if (style === 2) return `${printed.slice(0, 3).join(', ')}${this.#pick('', ',')} et al.`;
    const last = this.#pick(', ', ', ', ' and ', printed.length > 2 ? ', and ' : ' and ');
    return printed.length === 1 ? printed[0]! : printed.slice(0, -1).join(', ') + last + printed.at(-1);
  }

  #publication(journal: string): Segment[] {
    const letters = Array.from({ length: 3 + this.#upTo(3) }, () => this.#pick(...'AACCCDEEIIILMNOPPRSSTV')).join('');
    const short = this.#pick(letters, letters, letters, `${letters} Workshop`, 'NeurIPS', 'arXiv', 'arXiv preprint');
    const meeting = this.#meetings[this.#upTo(this.#meetings.length)]!;
    const pages: Segment[] = this.#upTo(2) === 0 ? [] : [[`${this.#pick('pages', 'pp.')} ${this.#pages()}, `, 'page']];
    const choice = this.#upTo(10);
    if (choice < 4) return [[short + this.#pick(' ', ' ', ', '), 'container'], this.#year()];
    if (choice < 7 && journal !== '')
      return [
        [`${journal}, `, 'container'],
        ...(choice === 4 ? [] : [[`${this.#volume()}, `, 'volume'] as const, ...pages]),
        this.#year(),
      ];
    if (choice === 9) {
      const kind = this.#pick(
        'Technical report',
        'PhD thesis',
        'Ph.D. Thesis',
        "Master's thesis",
        'Unpublished manuscript',
        'Draft',
      );
      const school: Segment[] = this.#upTo(2) === 0 ? [] : [[`University of ${this.#name()[1]}, `, 'imprint']];
      return [[`${kind}, `, 'note'], ...school, this.#year()];
    }
    const lead = this.#pick('In ', 'In ', 'In ', '', '', 'To appear in ');
    return [
      [lead, undefined],
      [`${this.#pick(meeting, meeting, meeting, short)}, `, 'container'],
      ...pages,
      this.#year(),
    ];
  }

  /** "Berg AB and Lund E, Langmuir, 2018, 57, 3915–3923.", "Nature. 2011 Aug 18;476(7360):346-50" */
  #short(journal: string): Segment[] {
    const [year] = this.#year();
    const style = this.#upTo(5);
    const names = Array.from({ length: 1 + this.#upTo(5) }, () => this.#name());
    const printed = names.map(([given, family]) => {
      const initials = given.match(/\p{Lu}/gu)!;
      return (
        [`${initials.join('. ')}. ${family}`, `${family}, ${initials.join('. ')}.`][style] ??
        `${family} ${initials.join('')}`
      );
    });
    if (style < 3) {
      const people = style === 1 ? printed.join('; ') : `${printed.join(', ').replace(/, (?=[^,]*$)/, ' and ')},`;
      const numbers: Segment[] = [
        [`${year.slice(0, 4)}, `, 'date'],
        [`${1 + this.#upTo(140)}, `, 'volume'],
        [`${this.#pages()}.`, 'page'],
      ];
      return [[`${people} `, 'author'], [journal + (style === 1 ? ' ' : ', '), 'container'], ...numbers];
    }
    return [
      ...(this.#upTo(3) === 0 ? [[`${printed.join(', ')}. `, 'author'] as const] : []),
      [`${journal.replaceAll('.', '')}. `, 'container'],
      [`${year.slice(0, 4)}${this.#pick('', ' Aug', ' Mar 18', ' Nov 2', ' Jan-Feb')};`, 'date'],
      [`${this.#volume()}:`, 'volume'],
      [this.#pages(), 'page'],
    ];
  }

  #name(): Name {
    return this.#names[this.#upTo(this.#names.length)]!;
  }

  #year(): Segment {
    return [`${1975 + this.#upTo(50)}${this.#pick('', '.')}`, 'date'];
  }

  #volume(): string {
    return `${1 + this.#upTo(this.#pick(60, 500))}${this.#pick('', `(${1 + this.#upTo(12)})`)}`;
  }

  #pages(): string {
    const first = 1 + this.#upTo(this.#pick(300, 9000));
    return `${first}${this.#pick('-', '–')}${first + 1 + this.#upTo(25)}`;
  }

  #pick<T>(...options: T[]): T {
    return options[this.#upTo(options.length)]!;
  }

  /** Lehmer's generator: a whole number below the limit. */
  #upTo(limit: number): number {
    this.#seed = (this.#seed * 48271) % 2147483647;
    return this.#seed % limit;
  }
}
