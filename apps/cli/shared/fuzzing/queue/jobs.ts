// The formats of the jobs and results that go through the Redis queue. Both the `fuzz` command and
// the workers validate what they receive.

import { Type } from '@sinclair/typebox';
import { isRecognizableInAnyTest, type KnownPattern } from '../../../../../sim/index.ts';
import {
  FindingSchema,
  type RaftIdentity,
  RaftIdentitySchema,
  RunRangeSchema,
  RunnerSettingsSchema,
  ShrinkTaskRequestSchema,
  type RunRangeSummary,
  RunRangeSummarySchema,
  TestWithAddedFaultSchema,
} from '../../session/schemas.ts';
import { formatRaftIdentity } from '../subject.ts';
import { findSummaryContradiction } from '../summary.ts';
import {
  compileSchemaValidator,
  strictObjectSchema,
  CountSchema,
  type DataOfSchema,
  type FieldSchemasOf,
  optional,
  orNull,
  StringSchema,
  StringArraySchema,
} from '../../common/schema.ts';

/** The version of the format of jobs and results. */
export const JOB_FORMAT_VERSION = 1;
/** The most runs in one job: about a second's work on the built-in Raft. */
export const JOB_RUNS_MAX = 64;

const JobVersionSchema = Type.Literal(JOB_FORMAT_VERSION);

const SharedJobFieldsSchema = strictObjectSchema({
  version: JobVersionSchema,
  identity: RaftIdentitySchema,
  /** A checksum of the adapter's code and commands. Absent without an adapter. */
  sources: optional(StringSchema),
  ...RunnerSettingsSchema.properties,
  /**
   * The signatures by which workers recognize known bugs, without the paths of the bugs' scenarios.
   */
  patterns: Type.Array(
    strictObjectSchema({
      ...FindingSchema.properties,
      ignoring: Type.Optional(StringArraySchema),
      entry: CountSchema,
      version: Type.Optional(Type.Literal(2)),
    } satisfies FieldSchemasOf<
      Omit<KnownPattern, 'path' | 'test' | 'alsoIn' | 'alsoAt' | 'isRated'>
    >),
  ),
});
const RangeWorkSchema = strictObjectSchema({
  range: RunRangeSchema,
  /** For `fuzz FILE`: the test of each run, with its added fault. */
  variants: optional(Type.Array(TestWithAddedFaultSchema)),
});
const ShrinkWorkSchema = strictObjectSchema({ shrink: ShrinkTaskRequestSchema });
const RangeResultSchema = strictObjectSchema({
  version: JobVersionSchema,
  summary: RunRangeSummarySchema,
});
const ShrinkResultSchema = strictObjectSchema({
  version: JobVersionSchema,
  text: orNull(StringSchema),
  problem: optional(StringSchema),
});

/** What all jobs of a fuzz session have in common. */
export type SharedJobFields = DataOfSchema<typeof SharedJobFieldsSchema>;
export type JobWork = DataOfSchema<typeof RangeWorkSchema | typeof ShrinkWorkSchema>;
export type Job = SharedJobFields & JobWork;
export type WorkerResult = DataOfSchema<typeof RangeResultSchema | typeof ShrinkResultSchema>;

const checkRangeJob = compileSchemaValidator(
  strictObjectSchema({ ...SharedJobFieldsSchema.properties, ...RangeWorkSchema.properties }),
);
const checkShrinkJob = compileSchemaValidator(
  strictObjectSchema({ ...SharedJobFieldsSchema.properties, ...ShrinkWorkSchema.properties }),
);
const checkRangeResult = compileSchemaValidator(RangeResultSchema);
const checkShrinkResult = compileSchemaValidator(ShrinkResultSchema);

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
export function knownBugPatternsForWorkers(
  patterns: readonly KnownPattern[] = [],
): SharedJobFields['patterns'] {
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
export function whyJobIsRefused(
  data: unknown,
  own: RaftIdentity,
  sources?: string,
): string | undefined {
  const isShrinking = typeof data === 'object' && data !== null && 'shrink' in data;
  const problem = (isShrinking ? checkShrinkJob : checkRangeJob)(data);
  if (problem !== undefined) return problem;
  const job = data as Job;
  const [theirs, ours] = [job.identity, own].map(formatRaftIdentity);
  if (theirs !== ours) return `it is for ${theirs}, but the worker tests ${ours}`;
  if (job.sources !== sources)
    return 'the worker was started with other sources; give it the same code, and start it again';
  if ('shrink' in job) return undefined;
  const runs = job.range.to - job.range.from;
  if (job.variants?.length !== (job.campaign.tests && runs))
    return 'its scenarios are not its runs';
  return runs >= 1 && runs <= JOB_RUNS_MAX ? undefined : `it has ${runs} runs`;
}

/** Why `data` is not a valid result of a job. Undefined if it is valid. */
export function whyJobResultIsInvalid(data: unknown, job: Job): string | undefined {
  if ('shrink' in job) return checkShrinkResult(data);
  return (
    checkRangeResult(data) ??
    findSummaryContradiction((data as { summary: RunRangeSummary }).summary, job.range, job)
  );
}
