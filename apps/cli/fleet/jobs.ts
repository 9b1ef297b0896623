// The formats of the jobs and results that go through the Redis queue. Both the `fuzz` command and
// the workers validate what they receive.

import { Type } from '@sinclair/typebox';
import { isRecognizableInAnyTest, type KnownPattern } from '../../../sim/index.ts';
import {
  FindingSchema,
  type RaftIdentity,
  RaftIdentitySchema,
  RunRangeSchema,
  RunnerSettingsSchema,
  ShrinkOrderSchema,
  type RangeSummary,
  RangeSummarySchema,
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

/** The version of the format of jobs and results. */
export const VERSION = 1;
/** The most runs in one job: about a second's work on the built-in Raft. */
export const JOB_RUNS_MAX = 64;

const version = Type.Literal(VERSION);

const HeadSchema = closed({
  version,
  identity: RaftIdentitySchema,
  /** A checksum of the project's `sources` and libraries, if the project has any. */
  sources: optional(Text),
  ...RunnerSettingsSchema.properties,
  /**
   * The signatures by which workers recognize known bugs, without the paths of the bugs' scenarios.
   */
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
  range: RunRangeSchema,
  /** For `fuzz FILE`: the test of each run, with its added fault. */
  variants: optional(Type.Array(VariantSchema)),
});
const ShrinkWork = closed({ shrink: ShrinkOrderSchema });
const RangeResult = closed({ version, summary: RangeSummarySchema });
const ShrinkResult = closed({ version, text: orNull(Text), problem: optional(Text) });

/** What all jobs of a fuzz session have in common. */
export type JobHead = Data<typeof HeadSchema>;
export type JobWork = Data<typeof RangeWork | typeof ShrinkWork>;
export type Job = JobHead & JobWork;
export type WorkerResult = Data<typeof RangeResult | typeof ShrinkResult>;

const checkRangeJob = checker(closed({ ...HeadSchema.properties, ...RangeWork.properties }));
const checkShrinkJob = checker(closed({ ...HeadSchema.properties, ...ShrinkWork.properties }));
const checkRangeResult = checker(RangeResult);
const checkShrinkResult = checker(ShrinkResult);

/**
 * The queue's name. Each pair of a Whitewater version and a Raft implementation has its own queue,
 * so a worker never sees jobs that it cannot run.
 */
export function queueNameOf({ version, checksum }: RaftIdentity): string {
  return `${version}-${checksum}`;
}

/**
 * The signatures of known bugs to send to workers. A known bug that is accepted only in its own
 * test is left out, because it never matches a random run.
 */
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

/** Why a worker must refuse a job. Undefined if the job is acceptable. */
export function problemInJob(
  data: unknown,
  own: RaftIdentity,
  sources?: string,
): string | undefined {
  const isShrinking = typeof data === 'object' && data !== null && 'shrink' in data;
  const problem = (isShrinking ? checkShrinkJob : checkRangeJob)(data);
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

/** Why `data` is not a valid result of a job. Undefined if it is valid. */
export function problemInResult(data: unknown, job: Job): string | undefined {
  if ('shrink' in job) return checkShrinkResult(data);
  return (
    checkRangeResult(data) ??
    contradictionIn((data as { summary: RangeSummary }).summary, job.range, job)
  );
}
