// The schemas of a fuzz session's data, as progress files, shards and queues store it. The data may
// come from another machine, so no field is a command, and no field that becomes part of a file
// name can lead out of the folder.

import { Type } from '@sinclair/typebox';
import {
  RANDOM_FAULTS,
  RANDOM_PROFILES,
  type RandomFault,
  type Verdict,
} from '../../../../dsl/index.ts';
import { NUMBER_OVERRIDES, type Overrides, type Variant } from '../../../../fuzz/index.ts';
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
} from '../../../../sim/index.ts';
import type { TestedCodeIdentity } from '../../../system/code/code.ts';
import type { NotCheckedCount } from '../report/account.ts';
import type { RunDivergence } from '../report/reporter.ts';
import type { RuleWarningCount } from '../report/warnings.ts';
import {
  strictObjectSchema,
  CountSchema,
  type DataOfSchema,
  type FieldSchemasOf,
  stringEnumSchema,
  optional,
  orNull,
  StringSchema,
  StringArraySchema,
} from '../common/schema.ts';

const ChecksumSchema = Type.String({ pattern: '^[0-9a-f]{8}$' });
const VersionSchema = Type.String({ pattern: '^[\\w.+-]{1,40}$' });
const Uint32 = Type.Integer({ minimum: 0, maximum: 2 ** 32 - 1 });
const CountsByNameSchema = Type.Record(StringSchema, CountSchema);
const WAIVABLE_RULE_CODES = RULES.map(({ code }): string => code).filter(
  (code) => waiverProblem(code) === undefined,
);
const AdapterRuleCodeSchema = Type.String({ pattern: ADAPTER_RULE_PATTERN.source });
const WaivableRuleSchema = Type.Union([
  stringEnumSchema(WAIVABLE_RULE_CODES),
  AdapterRuleCodeSchema,
]);

export const RaftIdentitySchema = strictObjectSchema({
  /** The version of Whitewater. */
  version: VersionSchema,
  /** The implementation's name, for display. */
  name: StringSchema,
  /** A checksum of everything that the adapter declares, or of a planted bug's source changes. */
  checksum: ChecksumSchema,
});

/**
 * Identifies the Whitewater version and the Raft under test, which must match for two machines to
 * make the same runs. It contains no path and no command.
 */
export type RaftIdentity = DataOfSchema<typeof RaftIdentitySchema>;

const FuzzedTestsInfoSchema = strictObjectSchema({
  /** The files as the user typed them. They are only shown, and never opened. */
  files: StringArraySchema,
  suite: Type.Boolean(),
  /**
   * The value of `--edition`, if given. It applies to the tests that name no edition themselves.
   */
  edition: optional(stringEnumSchema(EDITION_NAMES)),
  /** The number of tests that are rerun with added faults, and the number that are skipped. */
  repeated: CountSchema,
  skipped: CountSchema,
  /**
   * `moments` is the number of distinct points in the tests at which a fault can be injected.
   * `runs` is the number of runs needed to try every fault at all of those points.
   */
  moments: CountSchema,
  runs: CountSchema,
  /**
   * A checksum of what the tests do without an added fault, which determines the session's runs.
   */
  checksum: ChecksumSchema,
});

/** Describes the tests that `fuzz FILE` reruns, each time with one added fault. */
export type FuzzedTestsInfo = DataOfSchema<typeof FuzzedTestsInfoSchema>;

export const TestWithAddedFaultSchema = strictObjectSchema({
  origin: StringSchema,
  fault: orNull(StringSchema),
  text: StringSchema,
  staysInModel: Type.Boolean(),
  endsMoment: Type.Boolean(),
} satisfies FieldSchemasOf<Variant>);

const FuzzSessionSchema = strictObjectSchema({
  /** The version of the package, which is part of every replay id. */
  version: VersionSchema,
  edition: stringEnumSchema(EDITION_NAMES),
  seed: Type.String({ pattern: '^[\\w.-]{1,50}$' }),
  profile: stringEnumSchema(RANDOM_PROFILES),
  overrides: Type.Unsafe<Overrides>(
    strictObjectSchema({
      ...Object.fromEntries(
        [...NUMBER_OVERRIDES].map(([name, { min, max }]) => [
          name,
          optional(Type.Integer({ minimum: min, maximum: max })),
        ]),
      ),
      pace: optional(stringEnumSchema(['steady', 'stepwise'])),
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
  implementation: Type.Optional(StringSchema),
  /** The name of the service that the nodes run. */
  service: Type.Optional(StringSchema),
  /** A checksum of the known bugs that the session accepts. Absent without `--known`. */
  known: Type.Optional(ChecksumSchema),
  /** The effective `--fail-on`, including the adapter's default. Absent for `convention`. */
  failOn: optional(stringEnumSchema(EVIDENCE_KINDS)),
  /** The rules of `--waive`, sorted. */
  waive: optional(Type.Array(WaivableRuleSchema)),
  /** The stage of `--stage`. Absent if everything is tested. */
  stage: optional(stringEnumSchema(STAGES)),
  /** For `fuzz FILE`: the tests that are rerun with added faults. Absent if the runs are random. */
  tests: optional(FuzzedTestsInfoSchema),
});

/**
 * The settings that determine a fuzz session's runs and how they are judged. The number of runs is
 * not among them.
 */
export type FuzzSession = DataOfSchema<typeof FuzzSessionSchema>;

export const RunnerSettingsSchema = strictObjectSchema({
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
export type RunnerSettings = DataOfSchema<typeof RunnerSettingsSchema>;

export const RunRangeSchema = strictObjectSchema({ from: CountSchema, to: CountSchema });

/** The runs with indexes from `from` up to, but not including, `to`. */
export type RunRange = DataOfSchema<typeof RunRangeSchema>;

export const ShrinkTaskRequestSchema = strictObjectSchema({
  /** A failing scenario with one test. */
  text: StringSchema,
  /** Roughly how many candidate runs shrinking may use. */
  runs: CountSchema,
  /**
   * Roughly how much simulation work shrinking may use, in the units of `Meter`. Absent if only
   * `runs` limits shrinking.
   */
  work: optional(CountSchema),
});

/** A request to shrink a scenario. */
export type ShrinkTaskRequest = DataOfSchema<typeof ShrinkTaskRequestSchema>;

export const FindingSchema = strictObjectSchema({
  property: StringSchema,
  rule: StringSchema,
  facts: StringArraySchema,
  details: Type.Optional(StringArraySchema),
  site: Type.Optional(StringSchema),
  line: Type.Optional(CountSchema),
  after: StringArraySchema,
} satisfies FieldSchemasOf<Finding>);

const FailedRunSchema = strictObjectSchema({
  index: CountSchema,
  /** The run's replay id. */
  ticket: StringSchema,
  /** For `fuzz FILE`: a phrase that names the test and the added fault. Absent for a random run. */
  origin: optional(StringSchema),
  verdict: stringEnumSchema<Verdict>(['failed', 'violated', 'stalled', 'broken']),
  /** Id of the property that was violated, or the verdict when none was. */
  property: Type.String({ pattern: '^[\\w -]{1,80}$' }),
  /** The kind of failure, as in `Failure.level`. Absent in progress that version 0.5.0 saved. */
  level: optional(stringEnumSchema<Level>(['harm', 'rule', 'expectation'])),
  /** How directly the violation shows. Absent if no rule was violated, and before version 0.7.0. */
  evidence: optional(stringEnumSchema(EVIDENCE_KINDS)),
  finding: optional(FindingSchema),
  /** What went wrong, in one sentence. */
  message: StringSchema,
  /** What went wrong, in a few words. Absent before version 0.8.0. */
  headline: optional(StringSchema),
  /** The failure's signature, as `symptomOf` computes it. */
  signature: StringSchema,
  ticks: CountSchema,
  hash: Type.String({ pattern: '^[0-9a-f-]{16}$' }),
  /** The number of statements in the recorded run (`plan`). */
  statements: CountSchema,
  /**
   * The recorded run: everything that the run did, as a scenario. Null if the run's thread died.
   */
  plan: orNull(StringSchema),
});

export type FailedRun = DataOfSchema<typeof FailedRunSchema>;

const BugSchema = strictObjectSchema({
  /** The signature of the bug's first run. */
  signature: StringSchema,
  /**
   * The key by which the bug's runs are grouped. Absent in stored sessions that were grouped by
   * signature.
   */
  key: optional(StringSchema),
  runs: CountSchema,
  /**
   * The lowest indexes of the bug's runs. Absent if there is only one run, and before version 1.0.
   */
  indexes: optional(Type.Array(CountSchema)),
  /**
   * The bug's earliest run. Its recorded scenario (`plan`) is dropped once it is saved to a file.
   */
  first: FailedRunSchema,
  /** The run with the fewest statements. */
  smallest: FailedRunSchema,
});

/** A group of failed runs that seem to have the same bug. */
export type Bug = DataOfSchema<typeof BugSchema>;

const WarningSchema = strictObjectSchema({
  property: stringEnumSchema<RuleWarning['property']>(PROPERTIES.map(({ id }) => id)),
  rule: Type.Union([
    stringEnumSchema(RULES.map(({ code }): string => code)),
    AdapterRuleCodeSchema,
  ]),
  evidence: stringEnumSchema(EVIDENCE_KINDS),
  guardsSafety: Type.Boolean(),
  message: StringSchema,
  runs: CountSchema,
  index: CountSchema,
  after: Type.Array(WaivableRuleSchema),
  onlyWarns: Type.Optional(Type.Literal(true)),
} satisfies FieldSchemasOf<RuleWarningCount>);

const FuzzTotalsSchema = strictObjectSchema({
  runs: CountSchema,
  ticks: CountSchema,
  failed: CountSchema,
  /** Runs that were skipped, because the implementation does not support them. */
  skipped: CountSchema,
  /** Runs that ended with a known bug. They do not count as failed. */
  accepted: CountSchema,
  /** Runs that continued past a known bug and had no other failure. They do not count as passed. */
  continued: CountSchema,
  /**
   * What the random runs did. Absent for `fuzz FILE`, and if a version before 2.0.0 made some of the
   * runs.
   */
  activity: optional(
    strictObjectSchema({
      faults: CountSchema,
      elections: optional(CountSchema),
      membershipChanges: optional(CountSchema),
      acknowledgedWrites: CountSchema,
    }),
  ),
  /** With a service: how its commands ended, and how many runs reached each `sometimes`. */
  service: optional(
    strictObjectSchema({
      commands: Type.Record(
        StringSchema,
        strictObjectSchema({ done: CountSchema, mismatch: CountSchema, unknown: CountSchema }),
      ),
      sometimes: CountsByNameSchema,
      alone: optional(strictObjectSchema({ commands: CountSchema, damaged: CountSchema })),
      deploy: optional(strictObjectSchema({ commands: CountSchema, upgrades: CountSchema })),
    }),
  ),
  /** Present if a library applied a write in any run. */
  appliedWrite: optional(Type.Literal(true)),
  /**
   * For `fuzz FILE`: the number of fault injection points that these runs completed, by trying the
   * last of each point's possible faults.
   */
  moments: optional(CountSchema),
  /** For each entry in the list of known bugs, by its index: how many runs showed that bug. */
  seen: Type.Unsafe<Record<string, number>>(
    Type.Record(Type.Integer(), CountSchema, { additionalProperties: false }),
  ),
  /**
   * For each signature in the list of known bugs: how many runs showed it, and the index of the
   * first such run. Absent without `--known`, and before version 0.8.0.
   */
  signatures: optional(
    Type.Record(StringSchema, strictObjectSchema({ runs: CountSchema, first: CountSchema })),
  ),
  /**
   * Panics that were accepted as a known bug, although their message or panicking function differs
   * from the one in the list of known bugs. Absent if there are none.
   */
  inexact: optional(
    Type.Array(
      strictObjectSchema({ entry: CountSchema, message: StringSchema, index: CountSchema }),
    ),
  ),
  gaps: Type.Array(
    strictObjectSchema({
      kind: stringEnumSchema<NotCheckedCount['kind']>(['skipped', 'excused', 'unchecked']),
      code: StringSchema,
      text: StringSchema,
      runs: CountSchema,
    } satisfies FieldSchemasOf<NotCheckedCount>),
  ),
  /**
   * By `rule/waiver`: how many runs used that waiver. Absent if a version before 0.7.0 made some of
   * the runs.
   */
  waived: optional(CountsByNameSchema),
  /** The rules whose violations were warnings and failed no run. Absent if there are none. */
  warnings: optional(Type.Array(WarningSchema)),
  /** A hash over the hashes of all runs. */
  digest: Type.Tuple([Uint32, Uint32]),
  bugs: Type.Array(BugSchema),
  /** The coverage counts. Null unless the session counts coverage. */
  coverage: orNull(
    Type.Unsafe<CoverageData>(
      strictObjectSchema({
        runs: CountSchema,
        situations: CountsByNameSchema,
        messages: Type.Record(StringSchema, CountsByNameSchema),
        cases: Type.Optional(CountsByNameSchema),
      } satisfies FieldSchemasOf<CoverageData>),
    ),
  ),
  /**
   * By coverage point: the index of the first run that reached it. Absent unless every run recorded
   * its coverage points.
   */
  firstReached: optional(CountsByNameSchema),
  /** In how many runs each fault and operation was carried out. */
  faults: Type.Unsafe<Partial<Record<RandomFault, number>>>(
    strictObjectSchema(
      Object.fromEntries(RANDOM_FAULTS.map((name) => [name, optional(CountSchema)])),
    ),
  ),
});

/**
 * The aggregated results of some runs. A field that an older progress file lacks takes its value
 * from `EMPTY_TOTALS`.
 */
export type FuzzTotals = DataOfSchema<typeof FuzzTotalsSchema>;

const NondeterministicRunSchema = strictObjectSchema({
  index: CountSchema,
  difference: strictObjectSchema({
    message: StringSchema,
    first: StringSchema,
    second: StringSchema,
  } satisfies FieldSchemasOf<RunDivergence>),
});

/** A run that had another hash when it was repeated, and so is not deterministic. */
export type NondeterministicRun = DataOfSchema<typeof NondeterministicRunSchema>;

export const RunRangeSummarySchema = strictObjectSchema({
  totals: FuzzTotalsSchema,
  different: Type.Array(NondeterministicRunSchema),
  /** Whether the range was abandoned because the adapter did not answer. */
  isSilent: optional(Type.Boolean()),
});

/**
 * The results of a range of runs. They cover the whole range, unless the fuzz session ends within
 * it, because of `--bail` or an adapter that does not answer.
 */
export type RunRangeSummary = DataOfSchema<typeof RunRangeSummarySchema>;

const ShrunkRunSchema = strictObjectSchema({
  index: CountSchema,
  /** The signature of the scenario's failure. */
  signature: StringSchema,
  /** The shrunk scenario. Null if the run was not shrunk. */
  text: orNull(StringSchema),
});

/** The result of shrinking one failed run, which `index` identifies. */
export type ShrunkRun = DataOfSchema<typeof ShrunkRunSchema>;

export const SessionResultsSchema = strictObjectSchema({
  summary: RunRangeSummarySchema,
  smalls: Type.Array(ShrunkRunSchema),
  elapsedMs: CountSchema,
});

/** The final results of a fuzz session, as a shard stores them. */
export type SessionResults = DataOfSchema<typeof SessionResultsSchema>;

const HashedRunRangeSchema = strictObjectSchema({
  ...RunRangeSchema.properties,
  digest: FuzzTotalsSchema.properties.digest,
});

/** Finished runs, with the hash that they must have when they are repeated. */
export type HashedRunRange = DataOfSchema<typeof HashedRunRangeSchema>;

export const SessionProgressSchema = Type.Object({
  /** The edition in which the session began. */
  edition: stringEnumSchema(EDITION_NAMES),
  /** The results of the first `totals.runs` runs. */
  totals: FuzzTotalsSchema,
  different: Type.Array(NondeterministicRunSchema),
  /** Milliseconds that were spent on those runs. */
  elapsedMs: Type.Number({ minimum: 0 }),
  /** Scenarios that were in the folder before the fuzz session began. */
  earlier: StringArraySchema,
  /**
   * A random id, chosen when the session first uses a queue. A resumed session uses the id to find
   * its own jobs, and never those of a session that was started afresh.
   */
  instance: Type.Optional(StringSchema),
  /** Checksums of the code under test that made the runs. Absent before 0.9.0, as is `samples`. */
  code: optional(
    strictObjectSchema({
      commands: StringSchema,
      files: Type.Record(StringSchema, StringSchema),
      libraries: optional(Type.Record(StringSchema, StringSchema)),
    } satisfies FieldSchemasOf<TestedCodeIdentity>),
  ),
  samples: optional(Type.Array(HashedRunRangeSchema)),
  /** For `fuzz FILE`: the checksum of the tests that are rerun with added faults. */
  tests: optional(ChecksumSchema),
});

/** The saved state from which a fuzz session resumes. */
export type SessionProgress = DataOfSchema<typeof SessionProgressSchema>;
