// What goes through a queue: jobs, and their results. Neither side trusts what the other has sent.

import { Type } from '@sinclair/typebox';
import { isSpecific, type KnownPattern } from '../../system/known/match.ts';
import {
  FuzzSessionSchema,
  checker,
  closed,
  contradictionIn,
  Count,
  FINDING_FIELDS,
  IdentitySchema,
  orNull,
  SummarySchema,
  Text,
} from '../fuzz/schemas.ts';
import { type Identity, identityText } from '../fuzz/subject.ts';
import type { Range, Search, Summary } from '../fuzz/summary.ts';
import type { ShrinkOrder } from '../fuzz/tasks.ts';

/** That of jobs and results. */
export const VERSION = 1;
/** The most runs of a job: about a second's work on the core. */
export const JOB_RUNS_MAX = 64;

/** A known finding without the file that shows it. */
type Pattern = Omit<KnownPattern, 'path' | 'test'>;

/** What all jobs of a fuzz session have in common. */
export interface JobHead extends Search {
  readonly version: typeof VERSION;
  readonly identity: Identity;
  readonly patterns: readonly Pattern[];
}

export type Work = { readonly range: Range } | { readonly shrink: ShrinkOrder };
export type Job = JobHead & Work;

export type Result = { readonly version: typeof VERSION } & (
  { readonly summary: Summary } | { readonly text: string | null }
);

const version = Type.Literal(VERSION);
const HEAD = {
  ...{ version, identity: IdentitySchema, campaign: FuzzSessionSchema, bail: Type.Boolean() },
  patterns: Type.Array(
    closed({ ...FINDING_FIELDS, ignoring: Type.Optional(Type.Array(Text)), entry: Count }),
  ),
};
const inRangeJob = checker(closed({ ...HEAD, range: closed({ from: Count, to: Count }) }));
const inShrinkJob = checker(closed({ ...HEAD, shrink: closed({ text: Text, runs: Count }) }));
const inRangeResult = checker(closed({ version, summary: SummarySchema }));
const inShrinkResult = checker(closed({ version, text: orNull(Text) }));

/** Each version and implementation has a queue of its own, so a worker never sees the jobs of others. */
export function queueOf({ version, checksum }: Identity): string {
  return `${version}-${checksum}`;
}

/** The others match only in their own test, and so in no random run. */
export function portablePatterns(patterns: readonly KnownPattern[] = []): Pattern[] {
  return patterns.filter(isSpecific).map(({ path: _path, test: _test, ...rest }) => rest);
}

/** Why a worker does not take a job; undefined if it does. */
export function problemInJob(data: unknown, own: Identity): string | undefined {
  const isShrinking = typeof data === 'object' && data !== null && 'shrink' in data;
  const problem = (isShrinking ? inShrinkJob : inRangeJob)(data);
  if (problem !== undefined) return problem;
  const job = data as Job;
  const [theirs, ours] = [job.identity, own].map(identityText);
  if (theirs !== ours) return `it is for ${theirs}, but the worker tests ${ours}`;
  if ('shrink' in job) return undefined;
  const runs = job.range.to - job.range.from;
  return runs >= 1 && runs <= JOB_RUNS_MAX ? undefined : `it has ${runs} runs`;
}

/** Why something cannot be the result of a job; undefined if it can. */
export function problemInResult(data: unknown, job: Job): string | undefined {
  if ('shrink' in job) return inShrinkResult(data);
  return (
    inRangeResult(data) ?? contradictionIn((data as { summary: Summary }).summary, job.range, job)
  );
}
