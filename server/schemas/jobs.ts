/** Ingests: those that this server runs, and the journal of all. */

import { z } from 'zod';
import { entryKind } from '../../graph/answers/entry-parts.ts';
import { maxFilesInJob, maxListBytes } from '../../graph/model/input-limits.ts';
import { listFormats } from '../../ingest/index.ts';

const stage = z.strictObject({
  stage: z.enum([
    'pdfs',
    'fetch-pdfs',
    'read',
    'resolve',
    'look-up',
    'search',
    'expand',
    'citations',
    'merge',
    'store',
  ]),
  done: z.int(),
  total: z.int(),
  perSecond: z.number().nullable().optional().describe('Steps a second since the stage began'),
  secondsLeft: z.number().nullable().optional().describe('Until the stage ends, at its pace so far'),
});

const line = z.strictObject({
  key: z.string().describe('Of its entry'),
  list: z.int().exactOptional().describe('In a job of several `files`: the place of its file, from 0'),
  line: z.int(),
  text: z.string(),
  kind: entryKind,
  paper: z
    .strictObject({ id: z.string().nullable(), title: z.string(), year: z.int().nullable() })
    .nullable()
    .describe('What it means, as far as is known; `id`: null when the graph did not have it'),
});

/** Base64 writes three bytes as four characters. */
export const maxEncodedList = 4 * Math.ceil(maxListBytes / 3);

export const runningJob = z
  .strictObject({
    id: z.string(),
    title: z.string(),
    status: z.enum(['waiting', 'running', 'done', 'failed', 'cancelled']),
    startedAt: z.string().nullable(),
    finishedAt: z.string().nullable(),
    progress: z.array(stage).describe('The latest of each stage'),
    lines: z.array(line).describe('Those of the lists that are read, at most 2,000 of each'),
    requests: z.record(z.string(), z.unknown()).describe('What was asked of networked sources, by source'),
    notes: z.array(z.string()),
    report: z.unknown().describe('What the ingest reports at its end'),
    problem: z.string().nullable().describe('Why it failed'),
    meanings: z
      .array(z.strictObject({ topic: z.string(), papers: z.int(), example: z.string() }))
      .exactOptional()
      .describe(
        'When it failed because its topic has several meanings: a narrower topic for each, its hits, and a title',
      ),
  })
  .meta({ id: 'RunningJob' });

export const jobPage = z
  .strictObject({
    items: z
      .array(
        z.strictObject({
          id: z.string(),
          kind: z.string(),
          status: z.enum(['running', 'done', 'failed', 'cancelled']),
          startedAt: z.string(),
          finishedAt: z.string().nullable(),
          detail: z.unknown().describe('What the job says of itself'),
        }),
      )
      .describe('The journal: every input that was ever ingested, and how its last ingest went'),
    running: z.array(runningJob).describe('What this server runs or ran, newest first'),
    next: z.null(),
  })
  .meta({ id: 'JobPage' });

export const jobParams = z.strictObject({ job: z.string().min(1).max(200).describe("The job's id") });

const listName = z.string().trim().min(1).max(200);

export const newListBody = z
  .strictObject({
    name: listName.describe(
      'For people; the same name later replaces the list. An ending tells the format: systems.bib',
    ),
    text: z
      .string()
      .min(1)
      .max(maxListBytes)
      .optional()
      .describe('Markdown, BibTeX, RIS, CSL-JSON, HTML, a paper a line, "topic: WORDS", or "zotero:"'),
    bytes: z
      .base64()
      .min(1)
      .max(maxEncodedList)
      .optional()
      .describe('A file of any format that is read, binary ones too, in base64'),
    pdfs: z
      .array(z.strictObject({ name: z.string().min(1).max(300), bytes: z.base64() }))
      .min(1)
      .max(1000)
      .optional()
      .describe('Several PDFs in base64. Like one in `bytes`, they join the list "My PDFs"'),
    files: z
      .array(z.strictObject({ name: listName, bytes: z.base64().min(1) }))
      .min(1)
      .max(maxFilesInJob)
      .optional()
      .describe('Several files in base64, other than PDFs, as one job. Each is a list with its own name'),
    url: z
      .url({ protocol: /^https?$/ })
      .max(2000)
      .optional()
      .describe('Where a list or a paper is, instead of its text'),
    format: z.enum(listFormats).optional(),
    adds: z.boolean().optional().describe('These lines of plain text come to those that the list of this name has'),
  })
  .refine(
    ({ text, bytes, url, pdfs, files }) =>
      [text, bytes, url, pdfs, files].filter((given) => given !== undefined).length === 1,
    {
      error: 'exactly one of text, bytes, url, pdfs, files',
    },
  )
  .meta({ id: 'NewList' });
