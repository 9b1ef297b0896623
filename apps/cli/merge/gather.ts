// Reads the shards for `merge`, and checks that they are complete, belong to one fuzz session, and
// count once each.

import { BUDGET_RUNS } from '../../../fuzz/index.ts';
import { UsageError } from '../../system/common/exit.ts';
import { readText } from '../../system/files/read.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { findShards, type FoundShards } from '../../system/shards/find.ts';
import { counted, grouped, printable } from '../../../sim/view/index.ts';
import type { TestTargetOptions } from '../../command-line/index.ts';
import { commandLineWithOptions } from '../shared/common/command-line.ts';
import { fuzzCommandLine } from '../shared/fuzzing/options.ts';
import { formatRaftIdentity } from '../shared/fuzzing/subject.ts';
import { endsSession } from '../shared/fuzzing/summary.ts';
import { sessionHashText } from '../shared/session/totals.ts';
import {
  parseShardFile,
  type ShardFile,
  type ShardedSession,
} from '../shared/fuzzing/shard-file.ts';

/** The most missing shards that an error lists. */
const LISTED_SHARDS_MAX = 30;

type LoadedShard = ShardFile & { readonly shown: string };

export interface GatheredShards {
  readonly whole: ShardedSession;
  /** The shards to merge, in order. With `--bail`, the list ends at the first shard that failed. */
  readonly shards: readonly ShardFile[];
  /** Every shard that was read, including duplicates and shards that `--bail` leaves out. */
  readonly all: readonly ShardFile[];
  readonly warnings: readonly string[];
}

/**
 * Finds and reads the shards at `paths`. Errors: a `UsageError` if a shard is missing, damaged, or
 * of another fuzz session.
 */
export async function gatherShards(
  paths: readonly string[],
  host: CommandHost,
  tested: TestTargetOptions,
): Promise<GatheredShards> {
  const found = await findShards(paths, host.folder);
  const all = found.finished.map(({ path, shown }): LoadedShard => {
    const read = readText(path, shown);
    if (!read.ok) throw new UsageError(read.problem, 'copy it again, or repeat its shard');
    return { ...parseShardFile(read.text, shown), shown };
  });
  const first = all.at(0);
  if (first === undefined) throw new UsageError('no shard has ended', ...missingShardHints(found));
  const { whole } = first;
  const byIndex = new Map<number, LoadedShard>();
  const warnings = [...found.problems];
  for (const shard of all) {
    refuseShardOfOtherSession(first, shard);
    const same = byIndex.get(shard.index);
    if (same === undefined) byIndex.set(shard.index, shard);
    else warnings.push(duplicateShardWarning(same, shard));
  }
  refuseShardsOfMixedCode(all, 'sources');
  refuseShardsOfMixedCode(all, 'libraries');
  const shards: ShardFile[] = [];
  const missing: number[] = [];
  for (let index = 1; index <= whole.shards; index += 1) {
    const shard = byIndex.get(index);
    if (shard === undefined) missing.push(index);
    else if (shards.push(shard) > 0 && endsSession(shard.summary, whole.bail)) break;
  }
  if (missing.length > 0) throw missingShardsError(missing, whole, found, tested);
  for (const warning of warnings) host.err.write(`warning: ${printable(warning)}\n`);
  return { whole, shards, all, warnings };
}

/** The options of `fuzz` that made a fuzz session, except those that name programs and files. */
export function fuzzOptionsOfShards({ campaign: session, runs, bail, shrinkRuns }: ShardedSession) {
  const { profile, seed, overrides, edition, coverage, audit, failOn, waive, stage } = session;
  const { pace, unrestricted, branches: _branches, ...numbers } = overrides;
  const { tests } = session;
  return {
    ...{ profile, seed, runs, edition, stage, pace, unrestricted },
    ...(tests && { files: tests.files, suite: tests.suite || undefined, edition: tests.edition }),
    // Spell out the default of `--fail-on`, because the adapter's own default would apply
    // otherwise.
    failOn: failOn ?? (session.implementation === undefined ? undefined : ('convention' as const)),
    waive,
    ...Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, String(value)])),
    ...(coverage && { coverage }),
    ...(audit && { checkDeterminism: true }),
    ...(bail && { bail }),
    ...(shrinkRuns === 0 ? { shrink: false } : shrinkRuns !== BUDGET_RUNS && { shrinkRuns }),
  };
}

/**
 * Placeholders for a suggested command, such as `--adapter COMMAND`, since a shard's file stores no
 * values for these options.
 */
export function placeholderOptionsOf({ campaign: { implementation, bug, known } }: ShardedSession) {
  return {
    ...(implementation !== undefined && { adapter: 'COMMAND' }),
    ...(bug !== null && { bug: 'FOLDER' }),
    ...(known !== undefined && { known: 'FILE' }),
  };
}

function refuseShardOfOtherSession(first: LoadedShard, other: LoadedShard): void {
  const [ours, theirs] = [first, other].map(({ whole }) => comparableSettingsOf(whole));
  const name = [...ours.keys(), ...theirs.keys()].find((key) => ours.get(key) !== theirs.get(key));
  if (name === undefined) return;
  const [one, two] = [ours, theirs].map((facts) => facts.get(name) ?? `no ${name}`);
  throw new UsageError(
    `${other.shown} belongs to another fuzz session than ${first.shown}: it has ${two} instead of ${one}`,
    'give all shards the same options, and merge only the folders of one fuzz session',
  );
}

/**
 * The words with which an error says that a shard tested other code, by the checksum that differs.
 */
export const CODE_MISMATCH_TEXTS = {
  sources: 'other sources',
  libraries: 'other sources of a library outside the folder',
};

function refuseShardsOfMixedCode(
  all: readonly LoadedShard[],
  part: keyof typeof CODE_MISMATCH_TEXTS,
): void {
  const [first, ...others] = all.filter((shard) => shard[part] !== undefined);
  const other = others.find((shard) => shard[part] !== first[part]);
  if (other === undefined) return;
  throw new UsageError(
    `${other.shown} was made from ${CODE_MISMATCH_TEXTS[part]} than ${first.shown}`,
    'repeat the older shard with today’s code',
  );
}

/** The session's settings as text, by name, for comparing shards. */
function comparableSettingsOf(whole: ShardedSession): Map<string, string> {
  const { known, tests, failOn = 'convention' } = whole.campaign;
  const options = Object.entries({ ...fuzzOptionsOfShards(whole), files: undefined, failOn })
    .map(([name, value]) => commandLineWithOptions('', { [name]: value }).trim())
    .filter((words) => words !== '')
    .map((words) => [words.split(' ')[0], words] as const);
  return new Map([
    ['implementation', formatRaftIdentity(whole.identity)],
    ['shards', counted(whole.shards, 'shard')],
    ['tests', tests === undefined ? 'random runs' : `the tests ${tests.checksum}`],
    ...options,
    ...(known === undefined ? [] : [['--known', `the known bugs ${known}`] as const]),
  ]);
}

function duplicateShardWarning(one: LoadedShard, other: LoadedShard): string {
  const shard = `shard ${one.index}/${one.whole.shards}`;
  const [first, second] = [one, other].map(({ summary }) => sessionHashText(summary.totals));
  const isSame = first === second && one.summary.different.length >= other.summary.different.length;
  if (isSame) return `${shard} counts once, although it is in ${one.shown} and ${other.shown}`;
  throw new UsageError(
    `${shard} has different results in ${one.shown} (hash ${first}) and ${other.shown} (hash ${second})`,
    'if they come from different builds, leave out the older one',
    'otherwise the runs are not deterministic; repeat the shard with --check-determinism',
  );
}

function missingShardsError(
  missing: readonly number[],
  whole: ShardedSession,
  found: FoundShards,
  { project, builtIn }: TestTargetOptions,
): UsageError {
  const named = missing.slice(0, LISTED_SHARDS_MAX).map((index) => `${index}/${whole.shards}`);
  const more =
    missing.length > LISTED_SHARDS_MAX
      ? ` and ${grouped(missing.length - LISTED_SHARDS_MAX)} more`
      : '';
  const needed = placeholderOptionsOf(whole);
  const isOfProject =
    project !== undefined && (needed.adapter ?? whole.campaign.service) !== undefined;
  const tested = isOfProject
    ? { known: project.known === undefined ? needed.known : undefined }
    : { ...needed, builtIn: builtIn ?? project !== undefined };
  const options = { shard: named[0], ...fuzzOptionsOfShards(whole), ...tested };
  return new UsageError(
    missing.length === 1
      ? `shard ${named[0]} is missing`
      : `shards ${named.join(', ')}${more} are missing`,
    `add the folder of each, or make it: ${fuzzCommandLine(options)}`,
    ...missingShardHints(found),
  );
}

function missingShardHints({ unfinished, problems }: FoundShards): string[] {
  const cut = (file: string): string =>
    `the shard of ${file} was cut off; repeat its command with the same --out, and it continues`;
  return [...unfinished.map(cut), ...problems];
}
