import { expect, it } from 'vitest';
import { titleInNormalCase, venueInNormalCase } from '../../../graph/names/normal-case.ts';

it.each([
  ['ESTIMATION OF DNA DAMAGE IN HIV-1: A SURVEY, PART II', 'Estimation of DNA Damage in HIV-1: A Survey, Part II'],
  ["VITAMIN A AND THE CHILD'S P300", "Vitamin A and the Child's P300"],
  ['ТЕОРИЯ ИГР', 'Теория Игр'],
  ['BERT', 'BERT'],
  ['DNA 损伤的估计', 'DNA 损伤的估计'],
  ['The CAP theorem', 'The CAP theorem'],
])('shows the title %s as %s', (title, shown) => {
  expect(titleInNormalCase(title)).toBe(shown);
});

it('keeps the acronyms that the abstract has', () => {
  expect(titleInNormalCase('SURVIVAL IN PROGRAM MARK', 'We estimate survival with MARK.')).toBe(
    'Survival in Program MARK',
  );
});

it.each([
  ['JOURNAL OF WILDLIFE MANAGEMENT', true, 'Journal of Wildlife Management'],
  ['IEEE T BIO-MED ENG', true, 'IEEE T Bio-Med Eng'],
  ['P NATL ACAD SCI USA', true, 'P Natl Acad Sci USA'],
  ['OIKOS', true, 'Oikos'],
  ['NATURE', false, 'Nature'],
  ['JAMA', true, 'JAMA'],
  ['PVLDB', true, 'PVLDB'],
  ['ACM SIGMOD 2004', false, 'ACM SIGMOD 2004'],
  ['FAST', false, 'FAST'],
])('shows the venue %s', (venue, isJournal, shown) => {
  expect(venueInNormalCase(venue, isJournal)).toBe(shown);
});
