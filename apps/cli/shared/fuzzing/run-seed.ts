// The seed of one run, such as `1.47` for run 47 of the fuzz session with `--seed 1`. That seed,
// together with the session's options, identifies a run just as a replay id does.

import { basename, resolve } from 'node:path';
import { mergeStrictness, defaultFailOn } from '../../../../dsl/index.ts';
import { type RunSpec, formatReplayId } from '../../../../fuzz/index.ts';
import { nameOf, NEWEST_EDITION } from '../../../../sim/index.ts';
import { grouped, shortened } from '../../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  type TestTargetOptions,
  targetFlagsText,
} from '../../../command-line/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { packageVersion } from '../../../system/common/version.ts';
import { commandLineWithOptions } from '../common/command-line.ts';
import { MAX_RUNS_FLAG_VALUE } from '../arguments/shared-options.ts';
import {
  DEFAULT_PROFILE,
  isSessionSeed,
  parseRandomRunOptions,
  type RawRandomRunOptions,
} from './options.ts';

const SEED_FORMAT_HINT = 'type the seed as `fuzz` prints it: 1.47 is run 47 of --seed 1';

/** Whether a text is a valid seed of a fuzz session's run, such as `1.47`. */
export function isRunSeed(text: string): boolean {
  return invalidSeedError(text) === undefined;
}

/**
 * The specification of the run that `fuzz` makes with this seed and these options. It leaves out
 * `--fail-on`, `--waive` and `--stage`. Throws a `UsageError` for an invalid seed or option.
 */
export function runSpecOfSeed(
  seed: string,
  typed: RawRandomRunOptions & TestTargetOptions,
): RunSpec {
  const mistake = invalidSeedError(seed);
  if (mistake !== undefined) throw mistake;
  const edition = typed.edition ?? typed.projectEdition ?? NEWEST_EDITION;
  return { seed, ...parseRandomRunOptions(typed), edition };
}

/** The replay id of a run on the implementation under test. */
export function replayIdOf(
  spec: RunSpec,
  { bug, failOn, waive, stage }: TestTargetOptions,
  { raft, service }: Pick<Engine, 'raft' | 'service'>,
  folder: string,
  hash?: string,
): string {
  const strictness = mergeStrictness({
    failOn: failOn ?? (raft && defaultFailOn(raft.about, stage)),
    waive,
    stage,
  });
  return formatReplayId(
    packageVersion(),
    { ...spec, ...strictness, service },
    raft && nameOf(raft.about),
    bug && basename(resolve(folder, bug)),
    hash,
  );
}

/** The shortest command that repeats a run. `tested` has the options of its fuzz session. */
export function replayCommandForSeed(spec: RunSpec, tested: TestTargetOptions): string {
  return `${commandName()} replay ${spec.seed}${replayFlagsText(spec, tested)}`;
}

/** The options that `replay` needs besides a run's seed, each with a leading space. */
export function replayFlagsText(
  { profile, overrides, edition }: RunSpec,
  tested: TestTargetOptions,
): string {
  const line = commandLineWithOptions('', {
    profile: profile === DEFAULT_PROFILE ? undefined : profile,
    ...overrides,
    edition: edition === (tested.projectEdition ?? NEWEST_EDITION) ? undefined : edition,
  });
  return `${line}${targetFlagsText({ ...tested, edition: undefined })}`;
}

/**
 * Returns an error if `text` is not a seed that `fuzz` could have printed. Replaying a mistyped
 * seed would probably pass, and so mislead the user.
 */
function invalidSeedError(text: string): UsageError | undefined {
  const shown = JSON.stringify(shortened(text, 60));
  const replay = `${commandName()} replay`;
  if (/\.raft(:\d+)?$/i.test(text)) {
    const hint = `to run a scenario: ${commandName()} run ${shellQuoted(text)}`;
    return new UsageError(`${shown} is a file, and not the seed of a run`, hint);
  }
  if (/^(0|[1-9]\d{0,8})$/.test(text)) {
    return new UsageError(
      `the seed of a run has two parts, and ${text} has only one`,
      `for run ${text} of the default seed: ${replay} 1.${text}`,
      `for all runs of the seed ${text}: ${commandName()} fuzz --seed ${text}`,
    );
  }
  const dot = text.lastIndexOf('.');
  const [session, run] = [text.slice(0, Math.max(0, dot)), text.slice(dot + 1)];
  if (!isSessionSeed(session) || !/^\d+$/.test(run)) {
    const hint = 'or copy the whole replay id from the report';
    return new UsageError(
      `${shown} is neither the seed of a run nor a replay id`,
      SEED_FORMAT_HINT,
      hint,
    );
  }
  if (session.toLowerCase() === 'random') {
    const hint = 'replace `random` by the seed that `fuzz` drew and printed';
    return new UsageError(`no run has the seed ${shown}`, hint);
  }
  if (Number(run) >= MAX_RUNS_FLAG_VALUE) {
    const range = `runs have the numbers 0 to ${grouped(MAX_RUNS_FLAG_VALUE - 1)}`;
    return new UsageError(`the seed ${shown} is out of range: ${range}`, SEED_FORMAT_HINT);
  }
  if (run === String(Number(run))) return undefined;
  return new UsageError(
    `no run has the seed ${shown}, because the number of a run has no leading zeros`,
    `for run ${Number(run)}: ${replay} ${session}.${Number(run)}`,
  );
}
