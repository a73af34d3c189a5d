/** Everyday words, which do not start or end a name, even if a source has them as keywords. */
import { phrasesOf } from '../phrases.ts';

export const isEveryday = phrasesOf(`
  what, which, who, whose, where, when, why, how, a, an, the, this, that, these, those, it, its, itself, they, them, their, he, she, his, her, i, me, my, we, us, our, you, your, one, ones, s,
  of, for, on, in, to, at, by, with, from, into, onto, over, under, about, around, through, across, between, among, against, along, as, up, down,
  out, off, than, then, so, if, but, and, or, nor, not, no, because, since, while, until, after, before, behind, beyond, without, within, toward~,
  via, per, vs, versus, here, there, now, today, still, yet, just, only, also, too, very, really, quite, pretty, much, many, more, most, less,
  some, any, all, each, every, both, other~, another, same, such, own, few, couple, lot~, bit, little, enough, even, ever, never, always, again,
  already, actually, exactly, honestly, mostly, first, last, next, later, earlier, new, old, good, best, better, well, big, main, key, real, whole,
  short, brief, quick, long, early, sure, right, plain, simple, rough, am, is, are, was, were, be, been, being, do, does, did, done, doing, dont, doesnt,
  didnt, cant, have, has, had, having, can, could, will, would, should, might, must, may, get~, got, go~, went, gone, come~, came, make~, made, take~, took,
  give~, gave, put~, keep~, know~, knew, think~, see, seen, say~, said, tell~, told, ask~, want~, need~, like~, love~, help~, try~, use~, work~, read~,
  learn~, understand~, study~, start~, begin~, write~, build~, built, run~, find~, look~, show~, follow~, cover~, mean~, call~, turn~, hear~, heard, please, thanks, hi, hey,
  paper~, article~, list~, repo~, repository, thing~, stuff, way~, idea~, people, person, part~, kind~, sort~, term~, word~, name~, question~, answer~,
  time~, day~, week~, month~, year~, hour~, evening~, order, plan~, course~, class~, lecture~, talk~, seminar~, syllabus, schedule~, group~, club, team~, lab, job,
  student~, phd, undergrad, postdoc, professor, advisor, supervisor, colleague~, coworker~, manager, engineer~, developer~, dev, researcher~, scientist~, beginner~,
  thesis, chapter, section~, project~, interview~, company, startup, background, history, story, context, field~, area~, topic~, subject~, research, literature,
  science, computer, data, break~, review~, narrative, lead~, draw~, sense, mind, head, wall, links, hand~, place, line~, step~, draft~, note~, summary, introduction, intro, overview, example~, difference~, problem~, choice~, point~, side~, set~, zero, two, three, four, five, six`);
