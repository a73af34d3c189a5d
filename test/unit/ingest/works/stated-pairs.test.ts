import { expect, it } from 'vitest';
import { toForms } from '../../../../ingest/works/forms/forms.ts';
import { clusterForms } from '../../../../ingest/works/merge/clusters.ts';
import { record } from '../../../support/evidence.ts';

const version = (key, doi, more = {}) => record(key, { title: `Title ${doi}`, identifiers: { doi }, ...more });
const preprint = version('preprint', '10.1/p', { type: 'article' });
const paper = version('paper', '10.1/a', { aliases: ['doi:10.1/p'] });

function works(records, different = []) {
  const { works } = clusterForms(toForms({ records, references: [] }), [], { same: [], different });
  return works.map((forms) => forms.map(({ key }) => key.slice('test:'.length)).join(' '));
}

it('joins a record with the one that its alias names', () => {
  expect(works([preprint, paper])).toEqual(['paper preprint']);
});

it('does not join two papers through a preprint that both name', () => {
  const second = version('second', '10.1/b', { aliases: ['doi:10.1/p'] });
  expect(works([preprint, paper, second])).toEqual(['paper', 'preprint', 'second']);
});

it('lets a decision hold the versions apart, and no more than those', () => {
  expect(works([preprint, paper, version('copy', '10.1/a')], [['doi:10.1/a', 'doi:10.1/p']])).toEqual([
    'copy paper',
    'preprint',
  ]);
});
