// What goes through a queue: jobs, and their results. Neither side trusts what the other has sent.

import { Type } from '@sinclair/typebox';
import { isRecognizableInAnyTest, type KnownPattern } from '../../../sim/index.ts';
import {
  FindingSchema,
  type Identity,
  IdentitySchema,
  RangeSchema,
  SearchSchema,
  ShrinkOrderSchema,
  type Summary,
  SummarySchema,
  VariantSchema,
} from '../fuzz/schemas.ts';
import { identityText } from '../fuzz/subject.ts';
import { contradictionIn } from '../fuzz/summary.ts';
import {
  checker,
  closed,
  Count,
  type Data,
  type FieldsOf,
  optional,
  orNull,
  Text,
  Texts,
} from '../schema.ts';

/** That of jobs and results. */
export const VERSION = 1;
/** The most runs of a job: about a second's work on the core. */
export const JOB_RUNS_MAX = 64;

const version = Type.Literal(VERSION);

const HeadSchema = closed({
  version,
  identity: IdentitySchema,
  /** A checksum of the project's `sources` and libraries, if it has them. */
  sources: optional(Text),
  ...SearchSchema.properties,
  /** The known bugs, without the files that show them. */
  patterns: Type.Array(
    closed({
      ...FindingSchema.properties,
      ignoring: Type.Optional(Texts),
      entry: Count,
      version: Type.Optional(Type.Literal(2)),
    } satisfies FieldsOf<Omit<KnownPattern, 'path' | 'test' | 'alsoIn' | 'alsoAt' | 'isRated'>>),
  ),
});
const RangeWork = closed({
  range: RangeSchema,
  /** One for each run, if the fuzz session repeats tests. */
  variants: optional(Type.Array(VariantSchema)),
});
const ShrinkWork = closed({ shrink: ShrinkOrderSchema });
const RangeResult = closed({ version, summary: SummarySchema });
const ShrinkResult = closed({ version, text: orNull(Text), problem: optional(Text) });

/** What all jobs of a fuzz session have in common. */
export type JobHead = Data<typeof HeadSchema>;
export type Work = Data<typeof RangeWork | typeof ShrinkWork>;
export type Job = JobHead & Work;
export type Result = Data<typeof RangeResult | typeof ShrinkResult>;

const inRangeJob = checker(closed({ ...HeadSchema.properties, ...RangeWork.properties }));
const inShrinkJob = checker(closed({ ...HeadSchema.properties, ...ShrinkWork.properties }));
const inRangeResult = checker(RangeResult);
const inShrinkResult = checker(ShrinkResult);

/** Each version and implementation has a queue of its own, so a worker never sees the jobs of others. */
export function queueOf({ version, checksum }: Identity): string {
  return `${version}-${checksum}`;
}

/** The others match only in their own test, and so in no random run. */
export function portablePatterns(patterns: readonly KnownPattern[] = []): JobHead['patterns'] {
  return patterns
    .filter(isRecognizableInAnyTest)
    .map(
      ({
        path: _path,
        test: _test,
        alsoIn: _alsoIn,
        alsoAt: _alsoAt,
        isRated: _isRated,
        ...rest
      }) => rest,
    );
}

/** Why a worker does not take a job; undefined if it does. */
export function problemInJob(data: unknown, own: Identity, sources?: string): string | undefined {
  const isShrinking = typeof data === 'object' && data !== null && 'shrink' in data;
  const problem = (isShrinking ? inShrinkJob : inRangeJob)(data);
  if (problem !== undefined) return problem;
  const job = data as Job;
  const [theirs, ours] = [job.identity, own].map(identityText);
  if (theirs !== ours) return `it is for ${theirs}, but the worker tests ${ours}`;
  if (sources !== undefined && (job.sources ?? sources) !== sources)
    return 'the worker was started with other sources; give it the same code, and start it again';
  if ('shrink' in job) return undefined;
  const runs = job.range.to - job.range.from;
  if (job.variants?.length !== (job.campaign.tests && runs))
    return 'its scenarios are not its runs';
  return runs >= 1 && runs <= JOB_RUNS_MAX ? undefined : `it has ${runs} runs`;
}

/** Why something cannot be the result of a job; undefined if it can. */
export function problemInResult(data: unknown, job: Job): string | undefined {
  if ('shrink' in job) return inShrinkResult(data);
  return (
    inRangeResult(data) ?? contradictionIn((data as { summary: Summary }).summary, job.range, job)
  );
}
