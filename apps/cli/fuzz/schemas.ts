// The data of a fuzz session, as progress files, shards and queues hold it. It may come from another machine, so nothing
// in it is a command, and what becomes a part of a file's name cannot leave the folder.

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
import type { Difference } from '../report/reporter.ts';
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
const Half = Type.Integer({ minimum: 0, maximum: 2 ** 32 - 1 });
const Counts = Type.Record(Text, Count);
const WAIVABLE = RULES.map(({ code }): string => code).filter(
  (code) => waiverProblem(code) === undefined,
);
const AdapterRule = Type.String({ pattern: ADAPTER_RULE_PATTERN.source });
const Waivable = Type.Union([oneOf(WAIVABLE), AdapterRule]);

export const IdentitySchema = closed({
  /** That of Whitewater. */
  version: Version,
  /** For people. */
  name: Text,
  /** A checksum of all that the adapter declares, or of the bug's edits. */
  checksum: Checksum,
});

/** What two machines must have in common to make the same runs. It has no path, and names no program. */
export type Identity = Data<typeof IdentitySchema>;

const TestsSchema = closed({
  /** As they were typed. They are only shown, and never opened. */
  files: Texts,
  suite: Type.Boolean(),
  /** Present only if it was typed, because it then changes what the files mean. */
  edition: optional(oneOf(EDITION_NAMES)),
  /** How many tests are repeated, and how many cannot be. */
  repeated: Count,
  skipped: Count,
  /** Their distinct moments, and the runs that it takes to try all. */
  moments: Count,
  runs: Count,
  /** Of what the tests do without another fault, which decides these runs. */
  checksum: Checksum,
});

/** The tests that a fuzz session repeats with one more fault. */
export type Tests = Data<typeof TestsSchema>;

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
  /** Whether every run is repeated, to compare. */
  audit: Type.Boolean(),
  /** The absolute path of the folder of a planted bug. Other machines get only its name: see `portable`. */
  bug: orNull(Type.String({ pattern: '^[\\w-]+$' })),
  /** Name and version of the implementation, unless it is the built-in Raft. */
  implementation: Type.Optional(Text),
  /** A checksum of the known bugs that count, if there is a list. */
  known: Type.Optional(Checksum),
  /** Absent for `convention`, whatever the adapter asks for. */
  failOn: optional(oneOf(EVIDENCE_KINDS)),
  /** The rules of `--waive`, sorted. */
  waive: optional(Type.Array(Waivable)),
  /** Absent if everything is tested. */
  stage: optional(oneOf(STAGES)),
  /** Absent if the runs are random. */
  tests: optional(TestsSchema),
});

/** What decides the runs of a fuzz session and what is known of them; how many there are does not. */
export type FuzzSession = Data<typeof FuzzSessionSchema>;

export const SearchSchema = closed({
  /** The fuzz session, under the name that shards and jobs store. */
  campaign: FuzzSessionSchema,
  bail: Type.Boolean(),
  /** Whether `firstReached` is wanted even if the fuzz session counts no coverage. */
  plots: optional(Type.Literal(true)),
});

/** The runs of a fuzz session, and whether the first that fails ends it. */
export type Search = Data<typeof SearchSchema>;

export const RangeSchema = closed({ from: Count, to: Count });

/** Runs `from` up to, but not including, `to`. */
export type Range = Data<typeof RangeSchema>;

export const ShrinkOrderSchema = closed({
  /** A failing scenario with one test. */
  text: Text,
  /** Runs to spend on it, about. */
  runs: Count,
  /** The work to spend on it, about. Absent if only `runs` counts. */
  work: optional(Count),
});

/** What is shrunk. */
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
  /** Its replay id. */
  ticket: Text,
  /** The test and the added fault. Absent for a random run. */
  origin: optional(Text),
  verdict: oneOf<Verdict>(['failed', 'violated', 'stalled', 'broken']),
  /** Id of the property that was violated, or the verdict when none was. */
  property: Type.String({ pattern: '^[\\w -]{1,80}$' }),
  /** See `Failure`. Absent in progress that version 0.5.0 saved. */
  level: optional(oneOf<Level>(['harm', 'rule', 'expectation'])),
  /** Absent if no rule broke, and before version 0.7.0. */
  evidence: optional(oneOf(EVIDENCE_KINDS)),
  finding: optional(FindingSchema),
  /** What went wrong, in one sentence. */
  message: Text,
  /** The same in a few words. Absent before version 0.8.0. */
  headline: optional(Text),
  /** See `symptomOf`. */
  signature: Text,
  ticks: Count,
  hash: Type.String({ pattern: '^[0-9a-f-]{16}$' }),
  /** Statements of its plan. */
  statements: Count,
  /** Everything it did, as a scenario; null when its thread died. */
  plan: orNull(Text),
});

export type FailedRun = Data<typeof FailedRunSchema>;

const BugSchema = closed({
  /** That of the first run. */
  signature: Text,
  /** What its runs have in common. Absent before edition 0.8, where that is the signature. */
  key: optional(Text),
  runs: Count,
  /** The lowest indexes of its runs. Absent for a single run, and before version 1.0. */
  indexes: optional(Type.Array(Count)),
  /** The one with the lowest index. It has its plan only until that is saved. */
  first: FailedRunSchema,
  /** The one with the shortest plan. */
  smallest: FailedRunSchema,
});

/** Runs that fail by what looks like one bug. */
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
  /** Runs that the implementation cannot make. */
  skipped: Count,
  /** Runs that ended with a known bug. They are not among those that failed. */
  accepted: Count,
  /** Runs that broke a known rule or expectation, and then passed. They are not among those that passed. */
  continued: Count,
  /** Present if a library applied a write in any run. */
  appliedWrite: optional(Type.Literal(true)),
  /** If tests are repeated: the moments whose last fault is among these runs. */
  moments: optional(Count),
  /** By entry of the known bugs: the runs that showed it. */
  seen: Type.Unsafe<Record<string, number>>(
    Type.Record(Type.Integer(), Count, { additionalProperties: false }),
  ),
  /** By signature of the known bugs: the runs that showed it, and the first. Absent without a list, and before 0.8.0. */
  signatures: optional(Type.Record(Text, closed({ runs: Count, first: Count }))),
  /** Known panics whose message or function is not the listed one. Absent if there are none. */
  inexact: optional(Type.Array(closed({ entry: Count, message: Text, index: Count }))),
  gaps: Type.Array(
    closed({
      kind: oneOf<CountedGap['kind']>(['skipped', 'excused', 'unchecked']),
      code: Text,
      text: Text,
      runs: Count,
    } satisfies FieldsOf<CountedGap>),
  ),
  /** By `rule/waiver`: the runs that used it. Absent if a version before 0.7.0 made some of the runs. */
  waived: optional(Counts),
  /** The rules that only warned. Absent if there are none. */
  warnings: optional(Type.Array(WarningSchema)),
  /** A hash over the hashes of all runs. */
  digest: Type.Tuple([Half, Half]),
  bugs: Type.Array(BugSchema),
  /** Null unless it is counted. */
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
  /** By coverage point: the first run that reached it. Absent unless every run watched for them. */
  firstReached: optional(Counts),
  /** In how many runs each fault and operation was carried out. */
  faults: Type.Unsafe<Partial<Record<RandomFault, number>>>(
    closed(Object.fromEntries(RANDOM_FAULTS.map((name) => [name, optional(Count)]))),
  ),
});

/** What some runs came to. In an older progress file, a field that it lacks has the value in `NOTHING`. */
export type Totals = Data<typeof TotalsSchema>;

const DifferentRunSchema = closed({
  index: Count,
  difference: closed({ message: Text, first: Text, second: Text } satisfies FieldsOf<Difference>),
});

/** A run that came to something else when it was repeated. */
export type DifferentRun = Data<typeof DifferentRunSchema>;

export const SummarySchema = closed({
  totals: TotalsSchema,
  different: Type.Array(DifferentRunSchema),
  /** Whether it gave up on an implementation that does not answer. */
  isSilent: optional(Type.Boolean()),
});

/** What a range came to. It has all runs of the range, unless it `isLast`. */
export type Summary = Data<typeof SummarySchema>;

const SmallSchema = closed({
  index: Count,
  /** How it fails. */
  signature: Text,
  /** The smallest scenario; null if the plan was not shrunk. */
  text: orNull(Text),
});

/** What the plan of a failed run was shrunk to. */
export type Small = Data<typeof SmallSchema>;

export const EndingSchema = closed({
  summary: SummarySchema,
  smalls: Type.Array(SmallSchema),
  elapsedMs: Count,
});

/** What is known at the end of a fuzz session. */
export type Ending = Data<typeof EndingSchema>;

const SampleSchema = closed({ ...RangeSchema.properties, digest: TotalsSchema.properties.digest });

/** Finished runs, with the hash that they must have when they are repeated. */
export type Sample = Data<typeof SampleSchema>;

export const ProgressSchema = Type.Object({
  /** The edition in which it began. */
  edition: oneOf(EDITION_NAMES),
  /** What runs 0 up to `totals.runs` came to. */
  totals: TotalsSchema,
  different: Type.Array(DifferentRunSchema),
  /** Milliseconds that were spent on them. */
  elapsedMs: Type.Number({ minimum: 0 }),
  /** Scenarios that were in the folder before the fuzz session began. */
  earlier: Texts,
  /** Drawn when it first uses a queue, so that it finds its own jobs again, and never those of another start. */
  instance: Type.Optional(Text),
  /** What the runs were made with. Absent before 0.9.0, as are the samples. */
  code: optional(
    closed({
      commands: Text,
      files: Type.Record(Text, Text),
      libraries: optional(Type.Record(Text, Text)),
    } satisfies FieldsOf<Code>),
  ),
  samples: optional(Type.Array(SampleSchema)),
  /** The checksum of the tests that it repeats. */
  tests: optional(Checksum),
});

/** How far a fuzz session is. */
export type Progress = Data<typeof ProgressSchema>;
