// The result file of a shard, which is one part of a fuzz session that `--shard` has split. The
// file has all that `merge` needs, even if `merge` cannot run the Raft under test.

import { Type } from '@sinclair/typebox';
import { RANDOM_FAULTS } from '../../../dsl/index.ts';
import { isNewerVersion, ADAPTER_REPORTS, SITUATIONS } from '../../../sim/index.ts';
import { UsageError } from '../../system/exit.ts';
import { RatesSchema } from '../../system/known/format.ts';
import type {
  FixedEntry,
  KnownSummary,
  StaleCase,
  UnresolvedEntry,
  KnownListUpdate,
} from '../../system/known/summary.ts';
import { packageVersion } from '../../system/version.ts';
import type { ReachableCoverage } from '../fuzz/coverage.ts';
import { checksumOf, withSortedKeys } from '../fuzz/progress/progress-file.ts';
import { SessionResultsSchema, RaftIdentitySchema, RunnerSettingsSchema } from '../fuzz/schemas.ts';
import { contradictionIn } from '../fuzz/summary.ts';
import {
  checker,
  closed,
  Count,
  type Data,
  type FieldsOf,
  oneOf,
  optional,
  Text,
} from '../schema.ts';
import { rangeOf, SHARDS_MAX } from '../fuzz/shard.ts';

const FORMAT = { format: 'whitewater shard', version: 1 } as const;

const ShardNumber = Type.Integer({ minimum: 1, maximum: SHARDS_MAX });

const ShardedSessionSchema = closed({
  ...RunnerSettingsSchema.properties,
  identity: RaftIdentitySchema,
  runs: Count,
  shards: ShardNumber,
  /** How many candidates shrinking may try for each bug. 0 for `--no-shrink`. */
  shrinkRuns: Count,
});

/** What all shards of a fuzz session have in common. */
export type ShardedSession = Data<typeof ShardedSessionSchema>;

const OpenEntries = Type.Optional(
  Type.Array(
    closed({ entry: Count, reason: Text, why: Text } satisfies FieldsOf<
      Omit<UnresolvedEntry, 'command'>
    >),
  ),
);

const ShardFileSchema = closed({
  whole: ShardedSessionSchema,
  index: ShardNumber,
  /** A checksum of the project's `sources`, if the project file lists any. */
  sources: optional(Text),
  /**
   * A checksum of the libraries outside the project's folder. Absent in files from before
   * Whitewater 1.0.0.
   */
  libraries: optional(Text),
  ...SessionResultsSchema.properties,
  reach: closed({
    situations: Type.Array(oneOf(SITUATIONS.map(({ id }) => id))),
    faults: Type.Array(oneOf(RANDOM_FAULTS)),
    rulesOff: optional(Type.Record(Text, Text)),
    waivers: optional(
      Type.Array(closed({ rule: Text, reason: Text, timeouts: optional(Type.Integer()) })),
    ),
    nextStep: optional(
      closed({ report: oneOf(ADAPTER_REPORTS), rules: Type.Integer({ minimum: 0 }) }),
    ),
  } satisfies FieldsOf<ReachableCoverage>),
  known: optional(
    closed({
      file: Text,
      version: Type.Optional(Count),
      seen: Type.Array(closed({ entry: Count, reason: Text, runs: Count })),
      inexact: Type.Optional(Type.Array(closed({ entry: Count, reason: Text, message: Text }))),
      stale: Type.Array(
        closed({
          entry: Type.Optional(Count),
          reason: Text,
          finding: Text,
          scenario: Text,
          problem: Text,
          passes: Type.Optional(Type.Boolean()),
          removed: Type.Boolean(),
          counts: Type.Optional(Type.Literal(true)),
        } satisfies FieldsOf<StaleCase>),
      ),
      fixed: Type.Optional(
        Type.Array(
          closed({
            entry: Count,
            reason: Text,
            cases: Count,
            remaining: Count,
            checked: Type.Optional(
              closed({
                scenarios: Count,
                seeds: Count,
                faults: Type.Optional(Count),
                edits: Type.Optional(Count),
                related: Type.Optional(Count),
                runs: Type.Optional(Count),
              }),
            ),
          } satisfies FieldsOf<FixedEntry>),
        ),
      ),
      unfixed: OpenEntries,
      undecided: OpenEntries,
      rates: Type.Optional(RatesSchema),
      whyUnrated: Type.Optional(Text),
    } satisfies FieldsOf<Omit<KnownSummary, keyof KnownListUpdate | 'risen' | 'ratesCommand'>>),
  ),
});

export type ShardFile = Data<typeof ShardFileSchema>;

const problemIn = checker(ShardFileSchema);

export function shardFileText(file: ShardFile): string {
  return `${JSON.stringify({ ...FORMAT, checksum: checksumOf(file, withSortedKeys), ...file })}\n`;
}

/** Parses and validates a shard's file. Errors: a `UsageError` that says what is wrong. */
export function readShardFile(text: string, shown: string): ShardFile {
  const damaged = (why: string): UsageError =>
    new UsageError(`${shown} is cut off or damaged: ${why}`, 'copy it again, or repeat its shard');
  const data = parseJsonObject(text);
  if (data === undefined) throw damaged('it is not complete JSON');
  const { format, version, checksum, ...rest } = data;
  if (format !== FORMAT.format) {
    throw new UsageError(`${shown} is not a shard`, 'name the --out folders of fuzz --shard');
  }
  if (typeof version === 'number' && version > FORMAT.version) {
    throw new UsageError(
      `${shown} has version ${version} of the format, but this Whitewater reads version ${FORMAT.version}`,
      'install a newer Whitewater',
    );
  }
  if (version !== FORMAT.version) throw damaged('it has no version');
  if (checksum !== checksumOf(rest, withSortedKeys)) throw damaged('its checksum is wrong');
  const file = rest as unknown as ShardFile;
  refuseNewerRelease(file, shown);
  const problem = problemIn(file) ?? contradictionOf(file);
  if (problem !== undefined) throw damaged(problem);
  return file;
}

function parseJsonObject(text: string): Record<string, unknown> | undefined {
  try {
    return { ...(JSON.parse(text) as object) };
  } catch {
    return undefined;
  }
}

/**
 * Throws a `UsageError` if a newer release wrote the shard. Call it before the schema check,
 * because such a release may know other faults and coverage points.
 */
function refuseNewerRelease(file: { whole?: Partial<ShardedSession> }, shown: string): void {
  const [theirs, ours] = [file.whole?.identity?.version, packageVersion()];
  if (typeof theirs !== 'string' || !isNewerVersion(theirs, ours)) return;
  throw new UsageError(
    `${shown} was made by Whitewater ${theirs}, and this is ${ours}`,
    `merge it with version ${theirs} or newer`,
  );
}

function contradictionOf({ whole, index, summary }: ShardFile): string | undefined {
  const { shards: count, runs } = whole;
  if (index > count) return `there is no shard ${index} of ${count}`;
  return contradictionIn(summary, rangeOf({ index, count }, runs), whole);
}
