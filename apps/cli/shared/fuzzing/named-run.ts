// Resolves a command-line argument, either a run's seed or its replay id, to that random run.

import type { TestResult } from '../../../../dsl/index.ts';
import type { RunSpec } from '../../../../fuzz/index.ts';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { UsageError } from '../../../system/common/exit.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { type ResolvedReplayId, resolveReplayId } from '../common/resolve-replay-id.ts';
import { parseRandomRunOptions, type RawRandomRunOptions } from './options.ts';
import { replayIdOf, runSpecOfSeed } from './run-seed.ts';

export interface RunToReplayOptions extends RawRandomRunOptions, TestTargetOptions {
  readonly anyway?: boolean | undefined;
}

export interface RunToReplay extends Pick<ResolvedReplayId, 'spec' | 'warnings'> {
  /** Call it with the finished run. Returns its replay id, and warns if the typed one names another run. */
  readonly finish: (result: TestResult) => string;
  /** The replay id that this release gives the finished run, whichever id was typed. */
  readonly currentIdOf: (result: TestResult) => string;
}

/**
 * The specification of the run whose seed is `word`, such as `1.47`. Undefined if `word` has the
 * form of a replay id. Throws a `UsageError` if `word` is neither a seed nor a replay id.
 */
export function runSpecIfSeed(word: string, typed: RunToReplayOptions): RunSpec | undefined {
  return /:(?!\d+$)|:.*:/.test(word) ? undefined : runSpecOfSeed(word, typed);
}

/** Resolves a seed or a replay id to its run. Throws a `UsageError` if it is invalid. */
export function resolveSeedOrReplayId(
  word: string,
  typed: RunToReplayOptions,
  engine: Engine,
  host: CommandHost,
): RunToReplay {
  const ofSeed = runSpecIfSeed(word, typed);
  const named = ofSeed === undefined ? word : replayIdOf(ofSeed, typed, engine, host.folder);
  const { spec, warnings, compare } = resolveReplayId(named, typed, engine, host);
  refuseConflictingRunOptions(spec, typed);
  // `--anyway` replays a library's replay id on the built-in Raft, which is a different run. That
  // run gets its own replay id, so that the commands in its report work without `--anyway`.
  const isMoved = typed.anyway === true && engine.raft === undefined && named.includes(':on=');
  const currentIdOf = ({ hash, verdict }: TestResult): string => {
    const whole = verdict === 'interrupted' ? undefined : hash;
    return ofSeed === undefined
      ? replayIdOf(spec, { ...typed, ...spec }, engine, host.folder, whole)
      : replayIdOf(ofSeed, typed, engine, host.folder, whole);
  };
  const finish = (result: TestResult): string => {
    if (result.verdict !== 'interrupted') compare(result.hash);
    return isMoved || ofSeed !== undefined ? currentIdOf(result) : named;
  };
  return { spec, warnings, finish, currentIdOf };
}

/**
 * Throws a `UsageError` if an option on the command line, such as `--profile`, differs from the
 * value that the replay id stores.
 */
function refuseConflictingRunOptions(
  { seed, profile, overrides }: RunSpec,
  typed: RawRandomRunOptions,
): void {
  const wanted = parseRandomRunOptions({ ...typed, profile: typed.profile ?? profile });
  const own = new Map<string, unknown>(Object.entries({ profile, ...overrides }));
  const other = Object.entries({ profile: wanted.profile, ...wanted.overrides }).find(
    ([name, value]) => own.get(name) !== value,
  );
  if (other === undefined) return;
  throw new UsageError(
    `--${other[0]} would change the run that this replay id names`,
    `leave out --${other[0]}, or type the seed ${seed} in place of the replay id`,
  );
}
