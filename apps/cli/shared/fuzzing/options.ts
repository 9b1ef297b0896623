// The options of `fuzz`, their defaults and their validation.

import { availableParallelism } from 'node:os';
import { RANDOM_PROFILES, type RandomProfile, suggestion } from '../../../../dsl/index.ts';
import {
  hasLonePass,
  isProfile,
  isReplayIdSeed,
  NUMBER_OVERRIDES,
  type NumberOverride,
  type Overrides,
} from '../../../../fuzz/index.ts';
import type { EngineOptions } from '../../../system/runs/engine.ts';
import { UsageError } from '../../../system/common/exit.ts';
import type { RedisAddress } from '../../../system/queue/address.ts';
import { parseQueueAddress, type RawQueueOptions } from './queue-options.ts';
import type { ReportOptions } from '../common/run-options.ts';
import { resolveSeedOption } from '../common/seed.ts';
import { runRangeOfShard, parseShardOption, type Shard } from './shard.ts';
import { counted } from '../../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../../command-line/index.ts';
import { commandLineWithOptions } from '../common/command-line.ts';
import type { FuzzSession, RunRange, RunnerSettings } from '../session/schemas.ts';

/** The options of `fuzz` as typed on the command line, before defaults and validation. */
export interface RawFuzzOptions
  extends RawRandomRunOptions, RawQueueOptions, EngineOptions, ReportOptions {
  readonly profile: string;
  readonly seed: string;
  readonly runs?: number | undefined;
  readonly minutes?: number | undefined;
  readonly seconds?: number | undefined;
  readonly jobs?: number | undefined;
  readonly out: string;
  readonly html?: string | undefined;
  readonly coverage?: boolean | undefined;
  readonly verbose?: boolean | undefined;
  /** False for `--no-shrink`. */
  readonly shrink?: boolean | undefined;
  readonly shrinkRuns?: number | undefined;
  readonly bail?: boolean | undefined;
  readonly fresh?: boolean | undefined;
  readonly checkDeterminism?: boolean | undefined;
  readonly shard?: string | undefined;
  /** For `fuzz FILE`: the scenario files whose tests are rerun, each time with one added fault. */
  readonly files?: readonly string[] | undefined;
  readonly suite?: boolean | undefined;
}

/** The typed options that decide what a random run does. Both `fuzz` and `replay` take them. */
export type RawRandomRunOptions = { readonly [Name in NumberOverride]?: string | undefined } & {
  readonly profile?: string | undefined;
  readonly pace?: 'steady' | 'stepwise' | undefined;
  readonly unrestricted?: boolean | undefined;
};

/** The validated options of `fuzz`, with defaults filled in. */
export interface FuzzOptions extends Omit<RawFuzzOptions, 'shard' | 'queue'> {
  /** Whether `seed` was chosen at random, because of `--seed random`. */
  readonly isDrawn: boolean;
  /** Whether this is the default session of a service, which has few runs and ends at the first failure. */
  readonly isQuick?: boolean;
  readonly profile: RandomProfile;
  readonly overrides: Overrides;
  /** Infinity if only time ends the fuzz session. */
  readonly runs: number;
  readonly shard: Shard | undefined;
  readonly queue: RedisAddress | undefined;
  /** The indexes of the runs that this command makes: all, or those of its shard. */
  readonly range: RunRange;
  /** The time limit in milliseconds. Infinity if only the number of runs ends the fuzz session. */
  readonly timeMs: number;
  readonly jobs: number;
}

export const DEFAULT_PROFILE = 'everything';
const DEFAULT_RUN_COUNT = 1_000;
/** The state machine alone finds most bugs of a service, in a fraction of the time. */
const DEFAULT_RUN_COUNT_OF_SERVICE = 40;
const SEED_LENGTH_MAX = 50;

/**
 * Fills in defaults, and picks a seed for `--seed random`. Throws a `UsageError` for an invalid
 * option.
 */
export function readFuzzOptions(typed: RawFuzzOptions): FuzzOptions {
  if (fuzzesExistingTests(typed)) rejectRandomOnlyOptions(typed);
  const { minutes = Infinity, seconds = minutes * 60 } = typed;
  const isQuick = typed.runs === undefined && seconds === Infinity && beginsAlone(typed);
  const usual = isQuick ? DEFAULT_RUN_COUNT_OF_SERVICE : DEFAULT_RUN_COUNT;
  const runs = typed.runs ?? (seconds === Infinity ? usual : Infinity);
  const shard = parseShardOption(typed, runs);
  return {
    ...typed,
    ...resolveSessionSeed(typed.seed),
    ...parseRandomRunOptions(typed),
    runs,
    bail: isQuick || typed.bail,
    isQuick,
    shard,
    queue: parseQueueAddress(typed),
    range: shard === undefined ? { from: 0, to: runs } : runRangeOfShard(shard, runs),
    timeMs: seconds * 1_000,
    jobs: typed.jobs ?? availableParallelism(),
  };
}

/** Whether the session tests a service, and begins with its state machine alone. */
function beginsAlone(typed: RawFuzzOptions): boolean {
  if (typed.project?.service === undefined || fuzzesExistingTests(typed)) return false;
  if (typed.project.isProgram === true) return true;
  return hasLonePass(typed.adapter !== undefined, typed.edition ?? typed.projectEdition);
}

/** Whether the session reruns existing tests with added faults, instead of making random runs. */
export function fuzzesExistingTests({
  files = [],
  suite,
}: Pick<FuzzOptions, 'files' | 'suite'>): boolean {
  return files.length > 0 || suite === true;
}

/**
 * Returns the options with the number of runs capped at `most`. Throws a `UsageError` if a shard
 * would get no run.
 */
export function withRunLimit(options: FuzzOptions, most: number): FuzzOptions {
  const { shard } = options;
  const runs = Math.min(options.runs, most);
  if (shard === undefined) return { ...options, runs, range: { from: 0, to: runs } };
  if (shard.count <= runs) return { ...options, runs, range: runRangeOfShard(shard, runs) };
  throw new UsageError(
    `these tests give ${counted(runs, 'run')}, which cannot be divided into ${counted(shard.count, 'shard')}`,
    'leave out --shard',
  );
}

/** The `fuzz` command line for some files and options. */
export function fuzzCommandLine(given: object): string {
  const { files = [], ...options } = given as Pick<FuzzOptions, 'files'>;
  const words = files.map((file) => shellQuoted(file.startsWith('-') ? `./${file}` : file));
  return commandLineWithOptions([`${commandName()} fuzz`, ...words].join(' '), options);
}

function rejectRandomOnlyOptions(typed: RawFuzzOptions): void {
  const names = [...NUMBER_OVERRIDES.keys(), 'pace', 'unrestricted', 'coverage'] as const;
  const given = names.find((name) => typed[name] !== undefined);
  const name = typed.profile === DEFAULT_PROFILE ? given : 'profile';
  if (name === undefined) return;
  const source = typed.suite === true ? '--suite' : 'files';
  throw new UsageError(
    `--${name} is for random runs, and with ${source}, fuzz repeats tests with one more fault`,
    `leave out --${name}, or leave out ${typed.suite === true ? '--suite' : 'the files'}`,
  );
}

/**
 * The settings of a fuzz session that threads and queue workers get. A shard always records the
 * data for coverage plots, because it cannot know whether `merge` gets `--html`.
 */
export function runnerSettingsOf(
  session: FuzzSession,
  { bail = false, html, shard }: FuzzOptions,
): RunnerSettings {
  return { campaign: session, bail, ...((html ?? shard) !== undefined && { plots: true }) };
}

/** Parses `--profile` and the options that override it. Throws a `UsageError` for a bad value. */
export function parseRandomRunOptions(
  typed: RawRandomRunOptions,
): Pick<FuzzOptions, 'profile' | 'overrides'> {
  return {
    profile: parseProfileOption(typed.profile ?? DEFAULT_PROFILE),
    overrides: parseProfileOverrides(typed),
  };
}

export function isSessionSeed(seed: string): boolean {
  return isReplayIdSeed(seed) && seed.length <= SEED_LENGTH_MAX;
}

function resolveSessionSeed(typed: string): { readonly seed: string; readonly isDrawn: boolean } {
  const drawn = resolveSeedOption(typed);
  if (isSessionSeed(drawn.seed)) return drawn;
  throw new UsageError(
    `${JSON.stringify(typed)} cannot be the seed of a fuzz session`,
    `use at most ${SEED_LENGTH_MAX} letters, digits, dots, _ and -, as in --seed 42`,
  );
}

function parseProfileOption(typed: string): RandomProfile {
  const word = typed.toLowerCase();
  if (isProfile(word)) return word;
  const hint = suggestion(word, [...RANDOM_PROFILES]);
  throw new UsageError(`there is no profile ${JSON.stringify(typed)}`, hint);
}

function parseProfileOverrides(typed: RawRandomRunOptions): Overrides {
  const overrides: { -readonly [Name in keyof Overrides]: Overrides[Name] } = {};
  for (const [name, { min, max }] of NUMBER_OVERRIDES) {
    const given = typed[name];
    if (given === undefined) continue;
    const number = /^\d{1,10}$/.test(given) ? Number(given) : NaN;
    if (!(number >= min && number <= max)) {
      throw new UsageError(
        `--${name} ${given} is not possible`,
        `--${name} takes a whole number from ${min} to ${max}`,
      );
    }
    overrides[name] = number;
  }
  if (typed.pace !== undefined) overrides.pace = typed.pace;
  if (typed.unrestricted === true) overrides.unrestricted = true;
  return overrides;
}
