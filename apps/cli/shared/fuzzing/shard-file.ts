// The result file of a shard, which is one part of a fuzz session that `--shard` has split. The
// file has all that `merge` needs, even if `merge` cannot run the Raft under test.

import { Type } from '@sinclair/typebox';
import { RANDOM_FAULTS } from '../../../../dsl/index.ts';
import { isNewerVersion, ADAPTER_REPORTS, SITUATIONS } from '../../../../sim/index.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { SignatureRatesSchema } from '../../../bugs/known/format.ts';
import type {
  FixedKnownBug,
  KnownBugSummary,
  UnreproducedKnownCase,
  UnresolvedKnownBug,
  KnownListUpdate,
} from '../../../bugs/known/summary.ts';
import { packageVersion } from '../../../system/common/version.ts';
import type { ReachableCoverage } from './coverage.ts';
import { jsonChecksumOf, sortedKeysReplacer } from './progress/progress-file.ts';
import {
  SessionResultsSchema,
  RaftIdentitySchema,
  RunnerSettingsSchema,
} from '../session/schemas.ts';
import { findSummaryContradiction } from './summary.ts';
import {
  compileSchemaValidator,
  strictObjectSchema,
  CountSchema,
  type DataOfSchema,
  type FieldSchemasOf,
  stringEnumSchema,
  optional,
  StringSchema,
} from '../common/schema.ts';
import { runRangeOfShard, SHARDS_MAX } from './shard.ts';

const SHARD_FILE_FORMAT = { format: 'whitewater shard', version: 1 } as const;

const ShardNumberSchema = Type.Integer({ minimum: 1, maximum: SHARDS_MAX });

const ShardedSessionSchema = strictObjectSchema({
  ...RunnerSettingsSchema.properties,
  identity: RaftIdentitySchema,
  runs: CountSchema,
  shards: ShardNumberSchema,
  /** How many candidates shrinking may try for each bug. 0 for `--no-shrink`. */
  shrinkRuns: CountSchema,
});

/** What all shards of a fuzz session have in common. */
export type ShardedSession = DataOfSchema<typeof ShardedSessionSchema>;

const UnresolvedKnownBugsSchema = Type.Optional(
  Type.Array(
    strictObjectSchema({
      entry: CountSchema,
      reason: StringSchema,
      why: StringSchema,
    } satisfies FieldSchemasOf<Omit<UnresolvedKnownBug, 'command'>>),
  ),
);

const ShardFileSchema = strictObjectSchema({
  whole: ShardedSessionSchema,
  index: ShardNumberSchema,
  /** A checksum of the project's `sources`, if the project file lists any. */
  sources: optional(StringSchema),
  /**
   * A checksum of the libraries outside the project's folder. Absent in files from before
   * Whitewater 1.0.0.
   */
  libraries: optional(StringSchema),
  ...SessionResultsSchema.properties,
  reach: strictObjectSchema({
    situations: Type.Array(stringEnumSchema(SITUATIONS.map(({ id }) => id))),
    faults: Type.Array(stringEnumSchema(RANDOM_FAULTS)),
    rulesOff: optional(Type.Record(StringSchema, StringSchema)),
    waivers: optional(
      Type.Array(
        strictObjectSchema({
          rule: StringSchema,
          reason: StringSchema,
          timeouts: optional(Type.Integer()),
        }),
      ),
    ),
    nextStep: optional(
      strictObjectSchema({
        report: stringEnumSchema(ADAPTER_REPORTS),
        rules: Type.Integer({ minimum: 0 }),
      }),
    ),
  } satisfies FieldSchemasOf<ReachableCoverage>),
  known: optional(
    strictObjectSchema({
      file: StringSchema,
      version: Type.Optional(CountSchema),
      seen: Type.Array(
        strictObjectSchema({ entry: CountSchema, reason: StringSchema, runs: CountSchema }),
      ),
      inexact: Type.Optional(
        Type.Array(
          strictObjectSchema({ entry: CountSchema, reason: StringSchema, message: StringSchema }),
        ),
      ),
      stale: Type.Array(
        strictObjectSchema({
          entry: Type.Optional(CountSchema),
          reason: StringSchema,
          finding: StringSchema,
          scenario: StringSchema,
          problem: StringSchema,
          passes: Type.Optional(Type.Boolean()),
          removed: Type.Boolean(),
          counts: Type.Optional(Type.Literal(true)),
        } satisfies FieldSchemasOf<UnreproducedKnownCase>),
      ),
      fixed: Type.Optional(
        Type.Array(
          strictObjectSchema({
            entry: CountSchema,
            reason: StringSchema,
            cases: CountSchema,
            remaining: CountSchema,
            checked: Type.Optional(
              strictObjectSchema({
                scenarios: CountSchema,
                seeds: CountSchema,
                faults: Type.Optional(CountSchema),
                edits: Type.Optional(CountSchema),
                related: Type.Optional(CountSchema),
                runs: Type.Optional(CountSchema),
              }),
            ),
          } satisfies FieldSchemasOf<FixedKnownBug>),
        ),
      ),
      unfixed: UnresolvedKnownBugsSchema,
      undecided: UnresolvedKnownBugsSchema,
      rates: Type.Optional(SignatureRatesSchema),
      whyUnrated: Type.Optional(StringSchema),
    } satisfies FieldSchemasOf<
      Omit<KnownBugSummary, keyof KnownListUpdate | 'risen' | 'ratesCommand'>
    >),
  ),
});

export type ShardFile = DataOfSchema<typeof ShardFileSchema>;

const checkShardFileSchema = compileSchemaValidator(ShardFileSchema);

export function shardFileText(file: ShardFile): string {
  return `${JSON.stringify({ ...SHARD_FILE_FORMAT, checksum: jsonChecksumOf(file, sortedKeysReplacer), ...file })}\n`;
}

/** Parses and validates a shard's file. Errors: a `UsageError` that says what is wrong. */
export function parseShardFile(text: string, shown: string): ShardFile {
  const damaged = (why: string): UsageError =>
    new UsageError(`${shown} is cut off or damaged: ${why}`, 'copy it again, or repeat its shard');
  const data = parseJsonObject(text);
  if (data === undefined) throw damaged('it is not complete JSON');
  const { format, version, checksum, ...rest } = data;
  if (format !== SHARD_FILE_FORMAT.format) {
    throw new UsageError(`${shown} is not a shard`, 'name the --out folders of fuzz --shard');
  }
  if (typeof version === 'number' && version > SHARD_FILE_FORMAT.version) {
    throw new UsageError(
      `${shown} has version ${version} of the format, but this Whitewater reads version ${SHARD_FILE_FORMAT.version}`,
      'install a newer Whitewater',
    );
  }
  if (version !== SHARD_FILE_FORMAT.version) throw damaged('it has no version');
  if (checksum !== jsonChecksumOf(rest, sortedKeysReplacer)) throw damaged('its checksum is wrong');
  const file = rest as unknown as ShardFile;
  refuseNewerRelease(file, shown);
  const problem = checkShardFileSchema(file) ?? contradictionInShard(file);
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

function contradictionInShard({ whole, index, summary }: ShardFile): string | undefined {
  const { shards: count, runs } = whole;
  if (index > count) return `there is no shard ${index} of ${count}`;
  return findSummaryContradiction(summary, runRangeOfShard({ index, count }, runs), whole);
}
