// The schemas of a fuzz session's data, as progress files, shards and queues store it. The data may
// come from another machine, so no field is a command, and no field that becomes part of a file
// name can lead out of the folder.

import { Type } from '@sinclair/typebox';
import {
  RANDOM_FAULTS,
  RANDOM_PROFILES,
  type RandomFault,
  type Verdict,
} from '../../../dsl/index.ts';
import { NUMBER_OVERRIDES, type Overrides, type Variant } from '../../../fuzz/index.ts';
import {
  type CoverageData,
  EDITION_NAMES,
  EVIDENCE_KINDS,
  type Finding,
  type Level,
  PROPERTIES,
  RULES,
  ADAPTER_RULE_PATTERN,
  type RuleWarning,
  STAGES,
  waiverProblem,
} from '../../../sim/index.ts';
import type { Code } from '../../system/code/code.ts';
import type { CountedGap } from '../report/account.ts';
import type { RunDivergence } from '../report/reporter.ts';
import type { CountedWarning } from '../report/warnings.ts';
import {
  closed,
  Count,
  type Data,
  type FieldsOf,
  oneOf,
  optional,
  orNull,
  Text,
  Texts,
} from '../schema.ts';

const Checksum = Type.String({ pattern: '^[0-9a-f]{8}$' });
const Version = Type.String({ pattern: '^[\\w.+-]{1,40}$' });
const Uint32 = Type.Integer({ minimum: 0, maximum: 2 ** 32 - 1 });
const Counts = Type.Record(Text, Count);
const WAIVABLE = RULES.map(({ code }): string => code).filter(
  (code) => waiverProblem(code) === undefined,
);
const AdapterRule = Type.String({ pattern: ADAPTER_RULE_PATTERN.source });
const Waivable = Type.Union([oneOf(WAIVABLE), AdapterRule]);

export const RaftIdentitySchema = closed({
  /** The version of Whitewater. */
  version: Version,
  /** The implementation's name, for display. */
  name: Text,
  /** A checksum of everything that the adapter declares, or of a planted bug's source changes. */
  checksum: Checksum,
});

/**
 * Identifies the Whitewater version and the Raft under test, which must match for two machines to
 * make the same runs. It contains no path and no command.
 */
export type RaftIdentity = Data<typeof RaftIdentitySchema>;

const RepeatedTestsInfoSchema = closed({
  /** The files as the user typed them. They are only shown, and never opened. */
  files: Texts,
  suite: Type.Boolean(),
  /**
   * The value of `--edition`, if given. It applies to the tests that name no edition themselves.
   */
  edition: optional(oneOf(EDITION_NAMES)),
  /** The number of tests that are rerun with added faults, and the number that are skipped. */
  repeated: Count,
  skipped: Count,
  /**
   * `moments` is the number of distinct points in the tests at which a fault can be injected.
   * `runs` is the number of runs needed to try every fault at all of those points.
   */
  moments: Count,
  runs: Count,
  /**
   * A checksum of what the tests do without an added fault, which determines the session's runs.
   */
  checksum: Checksum,
});

/** Describes the tests that `fuzz FILE` reruns, each time with one added fault. */
export type RepeatedTestsInfo = Data<typeof RepeatedTestsInfoSchema>;

export const VariantSchema = closed({
  origin: Text,
  fault: orNull(Text),
  text: Text,
  staysInModel: Type.Boolean(),
  endsMoment: Type.Boolean(),
} satisfies FieldsOf<Variant>);

const FuzzSessionSchema = closed({
  /** The version of the package, which is part of every replay id. */
  version: Version,
  edition: oneOf(EDITION_NAMES),
  seed: Type.String({ pattern: '^[\\w.-]{1,50}$' }),
  profile: oneOf(RANDOM_PROFILES),
  overrides: Type.Unsafe<Overrides>(
    closed({
      ...Object.fromEntries(
        [...NUMBER_OVERRIDES].map(([name, { min, max }]) => [
          name,
          optional(Type.Integer({ minimum: min, maximum: max })),
        ]),
      ),
      pace: optional(oneOf(['steady', 'stepwise'])),
      unrestricted: optional(Type.Literal(true)),
    }),
  ),
  /** Whether coverage points, faults and operations are counted. */
  coverage: Type.Boolean(),
  /** Whether every run is repeated to check determinism (`--check-determinism`). */
  audit: Type.Boolean(),
  /**
   * The absolute path of a planted bug. `portableSession` reduces it to a name for other machines.
   */
  bug: orNull(Type.String({ pattern: '^[\\w-]+$' })),
  /** Name and version of the implementation, unless it is the built-in Raft. */
  implementation: Type.Optional(Text),
  /** A checksum of the known bugs that the session accepts. Absent without `--known`. */
  known: Type.Optional(Checksum),
  /** The effective `--fail-on`, including the adapter's default. Absent for `convention`. */
  failOn: optional(oneOf(EVIDENCE_KINDS)),
  /** The rules of `--waive`, sorted. */
  waive: optional(Type.Array(Waivable)),
  /** The stage of `--stage`. Absent if everything is tested. */
  stage: optional(oneOf(STAGES)),
  /** For `fuzz FILE`: the tests that are rerun with added faults. Absent if the runs are random. */
  tests: optional(RepeatedTestsInfoSchema),
});

/**
 * The settings that determine a fuzz session's runs and how they are judged. The number of runs is
 * not among them.
 */
export type FuzzSession = Data<typeof FuzzSessionSchema>;

export const RunnerSettingsSchema = closed({
  /**
   * The fuzz session. The field keeps its old name, because shard files and queue jobs store it.
   */
  campaign: FuzzSessionSchema,
  bail: Type.Boolean(),
  /**
   * Whether to record the first run that reaches each coverage point, for the plots of `--html`,
   * even if the fuzz session counts no coverage.
   */
  plots: optional(Type.Literal(true)),
});

/**
 * A fuzz session with the options that its runners need. With `bail`, the first failure ends it.
 */
export type RunnerSettings = Data<typeof RunnerSettingsSchema>;

export const RunRangeSchema = closed({ from: Count, to: Count });

/** The runs with indexes from `from` up to, but not including, `to`. */
export type RunRange = Data<typeof RunRangeSchema>;

export const ShrinkOrderSchema = closed({
  /** A failing scenario with one test. */
  text: Text,
  /** Roughly how many candidate runs shrinking may use. */
  runs: Count,
  /**
   * Roughly how much simulation work shrinking may use, in the units of `Meter`. Absent if only
   * `runs` limits shrinking.
   */
  work: optional(Count),
});

/** A request to shrink a scenario. */
export type ShrinkOrder = Data<typeof ShrinkOrderSchema>;

export const FindingSchema = closed({
  property: Text,
  rule: Text,
  facts: Texts,
  details: Type.Optional(Texts),
  site: Type.Optional(Text),
  line: Type.Optional(Count),
  after: Texts,
} satisfies FieldsOf<Finding>);

const FailedRunSchema = closed({
  index: Count,
  /** The run's replay id. */
  ticket: Text,
  /** For `fuzz FILE`: a phrase that names the test and the added fault. Absent for a random run. */
  origin: optional(Text),
  verdict: oneOf<Verdict>(['failed', 'violated', 'stalled', 'broken']),
  /** Id of the property that was violated, or the verdict when none was. */
  property: Type.String({ pattern: '^[\\w -]{1,80}$' }),
  /** The kind of failure, as in `Failure.level`. Absent in progress that version 0.5.0 saved. */
  level: optional(oneOf<Level>(['harm', 'rule', 'expectation'])),
  /** How directly the violation shows. Absent if no rule was violated, and before version 0.7.0. */
  evidence: optional(oneOf(EVIDENCE_KINDS)),
  finding: optional(FindingSchema),
  /** What went wrong, in one sentence. */
  message: Text,
  /** What went wrong, in a few words. Absent before version 0.8.0. */
  headline: optional(Text),
  /** The failure's signature, as `symptomOf` computes it. */
  signature: Text,
  ticks: Count,
  hash: Type.String({ pattern: '^[0-9a-f-]{16}$' }),
  /** The number of statements in the recorded run (`plan`). */
  statements: Count,
  /**
   * The recorded run: everything that the run did, as a scenario. Null if the run's thread died.
   */
  plan: orNull(Text),
});

export type FailedRun = Data<typeof FailedRunSchema>;

const BugSchema = closed({
  /** The signature of the bug's first run. */
  signature: Text,
  /**
   * The key by which the bug's runs are grouped. Absent before edition 0.8, which groups by
   * signature.
   */
  key: optional(Text),
  runs: Count,
  /**
   * The lowest indexes of the bug's runs. Absent if there is only one run, and before version 1.0.
   */
  indexes: optional(Type.Array(Count)),
  /**
   * The bug's earliest run. Its recorded scenario (`plan`) is dropped once it is saved to a file.
   */
  first: FailedRunSchema,
  /** The run with the fewest statements. */
  smallest: FailedRunSchema,
});

/** A group of failed runs that seem to have the same bug. */
export type Bug = Data<typeof BugSchema>;

const WarningSchema = closed({
  property: oneOf<RuleWarning['property']>(PROPERTIES.map(({ id }) => id)),
  rule: Type.Union([oneOf(RULES.map(({ code }): string => code)), AdapterRule]),
  evidence: oneOf(EVIDENCE_KINDS),
  guardsSafety: Type.Boolean(),
  message: Text,
  runs: Count,
  index: Count,
  after: Type.Array(Waivable),
  onlyWarns: Type.Optional(Type.Literal(true)),
} satisfies FieldsOf<CountedWarning>);

const TotalsSchema = closed({
  runs: Count,
  ticks: Count,
  failed: Count,
  /** Runs that were skipped, because the implementation does not support them. */
  skipped: Count,
  /** Runs that ended with a known bug. They do not count as failed. */
  accepted: Count,
  /** Runs that continued past a known bug and had no other failure. They do not count as passed. */
  continued: Count,
  /** Present if a library applied a write in any run. */
  appliedWrite: optional(Type.Literal(true)),
  /**
   * For `fuzz FILE`: the number of fault injection points that these runs completed, by trying the
   * last of each point's possible faults.
   */
  moments: optional(Count),
  /** For each entry in the list of known bugs, by its index: how many runs showed that bug. */
  seen: Type.Unsafe<Record<string, number>>(
    Type.Record(Type.Integer(), Count, { additionalProperties: false }),
  ),
  /**
   * For each signature in the list of known bugs: how many runs showed it, and the index of the
   * first such run. Absent without `--known`, and before version 0.8.0.
   */
  signatures: optional(Type.Record(Text, closed({ runs: Count, first: Count }))),
  /**
   * Panics that were accepted as a known bug, although their message or panicking function differs
   * from the one in the list of known bugs. Absent if there are none.
   */
  inexact: optional(Type.Array(closed({ entry: Count, message: Text, index: Count }))),
  gaps: Type.Array(
    closed({
      kind: oneOf<CountedGap['kind']>(['skipped', 'excused', 'unchecked']),
      code: Text,
      text: Text,
      runs: Count,
    } satisfies FieldsOf<CountedGap>),
  ),
  /**
   * By `rule/waiver`: how many runs used that waiver. Absent if a version before 0.7.0 made some of
   * the runs.
   */
  waived: optional(Counts),
  /** The rules whose violations were warnings and failed no run. Absent if there are none. */
  warnings: optional(Type.Array(WarningSchema)),
  /** A hash over the hashes of all runs. */
  digest: Type.Tuple([Uint32, Uint32]),
  bugs: Type.Array(BugSchema),
  /** The coverage counts. Null unless the session counts coverage. */
  coverage: orNull(
    Type.Unsafe<CoverageData>(
      closed({
        runs: Count,
        situations: Counts,
        messages: Type.Record(Text, Counts),
        cases: Type.Optional(Counts),
      } satisfies FieldsOf<CoverageData>),
    ),
  ),
  /**
   * By coverage point: the index of the first run that reached it. Absent unless every run recorded
   * its coverage points.
   */
  firstReached: optional(Counts),
  /** In how many runs each fault and operation was carried out. */
  faults: Type.Unsafe<Partial<Record<RandomFault, number>>>(
    closed(Object.fromEntries(RANDOM_FAULTS.map((name) => [name, optional(Count)]))),
  ),
});

/**
 * The aggregated results of some runs. A field that an older progress file lacks takes its value
 * from `EMPTY_TOTALS`.
 */
export type Totals = Data<typeof TotalsSchema>;

const DifferentRunSchema = closed({
  index: Count,
  difference: closed({
    message: Text,
    first: Text,
    second: Text,
  } satisfies FieldsOf<RunDivergence>),
});

/** A run that had another hash when it was repeated, and so is not deterministic. */
export type DifferentRun = Data<typeof DifferentRunSchema>;

export const RangeSummarySchema = closed({
  totals: TotalsSchema,
  different: Type.Array(DifferentRunSchema),
  /** Whether the range was abandoned because the adapter did not answer. */
  isSilent: optional(Type.Boolean()),
});

/**
 * The results of a range of runs. They cover the whole range, unless the fuzz session ends within
 * it, because of `--bail` or an adapter that does not answer.
 */
export type RangeSummary = Data<typeof RangeSummarySchema>;

const ShrunkRunSchema = closed({
  index: Count,
  /** The signature of the scenario's failure. */
  signature: Text,
  /** The shrunk scenario. Null if the run was not shrunk. */
  text: orNull(Text),
});

/** The result of shrinking one failed run, which `index` identifies. */
export type ShrunkRun = Data<typeof ShrunkRunSchema>;

export const SessionResultsSchema = closed({
  summary: RangeSummarySchema,
  smalls: Type.Array(ShrunkRunSchema),
  elapsedMs: Count,
});

/** The final results of a fuzz session, as a shard stores them. */
export type SessionResults = Data<typeof SessionResultsSchema>;

const HashedRunsSchema = closed({
  ...RunRangeSchema.properties,
  digest: TotalsSchema.properties.digest,
});

/** Finished runs, with the hash that they must have when they are repeated. */
export type HashedRuns = Data<typeof HashedRunsSchema>;

export const ProgressSchema = Type.Object({
  /** The edition in which the session began. */
  edition: oneOf(EDITION_NAMES),
  /** The results of the first `totals.runs` runs. */
  totals: TotalsSchema,
  different: Type.Array(DifferentRunSchema),
  /** Milliseconds that were spent on those runs. */
  elapsedMs: Type.Number({ minimum: 0 }),
  /** Scenarios that were in the folder before the fuzz session began. */
  earlier: Texts,
  /**
   * A random id, chosen when the session first uses a queue. A resumed session uses the id to find
   * its own jobs, and never those of a session that was started afresh.
   */
  instance: Type.Optional(Text),
  /** Checksums of the code under test that made the runs. Absent before 0.9.0, as is `samples`. */
  code: optional(
    closed({
      commands: Text,
      files: Type.Record(Text, Text),
      libraries: optional(Type.Record(Text, Text)),
    } satisfies FieldsOf<Code>),
  ),
  samples: optional(Type.Array(HashedRunsSchema)),
  /** For `fuzz FILE`: the checksum of the tests that are rerun with added faults. */
  tests: optional(Checksum),
});

/** The saved state from which a fuzz session resumes. */
export type Progress = Data<typeof ProgressSchema>;
