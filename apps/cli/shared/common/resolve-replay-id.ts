// Resolves a replay id from the command line into the run that it names.

import { basename, resolve } from 'node:path';
import { mergeStrictness } from '../../../../dsl/index.ts';
import {
  mayDifferText,
  namesPlantedBug,
  whyRunMayDiffer,
} from '../../../../dsl/migrations/index.ts';
import { type RunSpec, readReplayId, wordOf } from '../../../../fuzz/index.ts';
import { nameOf, NEWEST_EDITION } from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { UsageError } from '../../../system/common/exit.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { packageVersion } from '../../../system/common/version.ts';
import { printable } from '../../../../sim/view/index.ts';
import { commandName, shellQuoted, type TestTargetOptions } from '../../../command-line/index.ts';
import { rejectUnreplayableVersion } from './stored-version.ts';

export interface ResolvedReplayId {
  readonly spec: RunSpec;
  /** `compare` may add one. */
  readonly warnings: readonly string[];
  /** Call it with the hash of the finished run. Warns if that is another run than the id names. */
  readonly compare: (hash: string) => void;
}

/**
 * Returns the run that a replay id names, with the command's `--fail-on` and `--waive` applied. If
 * the id was made with another implementation or planted bug, it returns warnings and also writes
 * them to stderr. Throws a `UsageError` if the id is invalid, if this version cannot reproduce its
 * run, or if it needs an adapter and none is given.
 */
export function resolveReplayId(
  replayId: string,
  tested: TestTargetOptions & { readonly anyway?: boolean | undefined },
  { raft, service }: Pick<Engine, 'raft' | 'service'>,
  { err, folder }: CommandHost,
): ResolvedReplayId {
  const read = readReplayId(replayId);
  const warnings: string[] = [];
  try {
    if (read.version !== undefined) rejectUnreplayableVersion('this replay id', read.version);
  } catch (error) {
    if (tested.anyway !== true || !(error instanceof UsageError)) throw error;
    warnings.push(`${error.message}, so this is another run`);
  }
  if (!read.ok) throw new UsageError(read.problem, read.hint);
  const { version, implementation: made, bug, spec, hash: stored } = read;
  const { edition = NEWEST_EDITION } = spec;
  if ((tested.edition ?? edition) !== edition) {
    throw new UsageError(`this replay id names a run of edition ${edition}`, 'leave out --edition');
  }
  if ((tested.stage ?? spec.stage) !== spec.stage) {
    const which = spec.stage === undefined ? 'without a stage' : `at the stage ${spec.stage}`;
    throw new UsageError(`this replay id names a run ${which}`, 'leave out --stage');
  }
  if (spec.service !== (service && wordOf(service)) && tested.anyway !== true) {
    throw new UsageError(
      `this run needs ${spec.service === undefined ? 'no service' : `the service ${spec.service}`}, but here is ${service ?? 'none'}`,
      'replay it in the folder of the project that made it, without --built-in',
    );
  }
  const used = raft === undefined ? undefined : wordOf(nameOf(raft.about));
  if (made !== undefined && used === undefined && tested.anyway !== true) {
    const replay = `${commandName()} replay ${shellQuoted(replayId.trim())}`;
    throw new UsageError(
      `this run needs --adapter for ${made}`,
      `add --adapter and the command that starts the adapter for ${made}${tested.builtIn === true ? ', instead of --built-in' : ''}`,
      `to compare, run the same seed on the built-in Raft: ${replay} --anyway`,
    );
  }
  if (spec.service !== undefined && service === undefined)
    warnings.push(
      `this replay id was made with the service ${spec.service}, so this is another run`,
    );
  const builtIn = 'the built-in Raft';
  const otherRaft = `this replay id was made with ${made ?? builtIn}, and this is ${used ?? builtIn}`;
  if ((made === undefined) !== (used === undefined))
    warnings.push(`${otherRaft}: the run and its hash will differ`);
  const planted = tested.bug && wordOf(basename(resolve(folder, tested.bug)));
  if (bug !== planted && namesPlantedBug(version)) {
    warnings.push(
      bug === undefined
        ? 'this replay id was made without a planted bug, so this is another run; leave out --bug'
        : `this replay id was made with the planted bug ${bug}, so this is another run; name its folder, as in --bug fixtures/bugs/${bug}`,
    );
  }
  // So far, each warning says that this is another run. The hash can settle what remains in doubt.
  let expected = warnings.length === 0 ? stored : undefined;
  const why = whyRunMayDiffer({ edition, release: version }, used === undefined);
  if (made !== undefined && used !== undefined && made !== used)
    warnings.push(`${otherRaft}: the run and its hash may differ`);
  if (why !== undefined && stored === undefined && warnings.length === 0)
    warnings.push(mayDifferText(`the one that ${version} made`, why));
  const print = (warning: string): void => void err.write(`warning: ${printable(warning)}\n`);
  warnings.forEach(print);
  const compare = (hash: string): void => {
    if (expected === undefined || hash.startsWith(expected)) return;
    const upgrade = version === packageVersion() ? '' : ', Whitewater';
    const cause =
      why ??
      `the ${service === undefined ? 'Raft' : 'service'}${upgrade}, the checks or the list of known bugs must have changed`;
    const warning = `this is another run than the replay id names, whose hash begins with ${expected}, so a pass shows no fix; ${cause}`;
    expected = undefined;
    warnings.push(warning);
    print(warning);
  };
  const { failOn = 'convention', waive } = mergeStrictness(tested, spec);
  return { spec: { ...spec, failOn, waive }, warnings, compare };
}
