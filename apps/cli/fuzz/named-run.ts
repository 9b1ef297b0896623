// The random run that a word of the command line names: the seed of a run, or its replay id.

import type { RunSpec } from '../../../fuzz/index.ts';
import type { TestTargetOptions } from '../../../sim/view/index.ts';
import type { Modules } from '../../system/engine-loader.ts';
import { UsageError } from '../../system/exit.ts';
import type { Host } from '../../system/host.ts';
import { openReplayId } from '../replay-id.ts';
import { shapeOf, type TypedShape } from './options.ts';
import { replayIdOf, specOfSeed } from './run-seed.ts';

export interface RunNaming extends TypedShape, TestTargetOptions {
  readonly anyway?: boolean | undefined;
}

export interface NamedRun {
  readonly spec: RunSpec;
  readonly replayId: string;
  readonly warnings: ReturnType<typeof openReplayId>['warnings'];
}

/** Undefined for what can only be a replay id. Errors: a `UsageError` if it is neither. */
export function specIfSeed(word: string, typed: RunNaming): RunSpec | undefined {
  return /:(?!\d+$)|:.*:/.test(word) ? undefined : specOfSeed(word, typed);
}

/** Errors: a `UsageError`. */
export function openNamedRun(
  word: string,
  typed: RunNaming,
  modules: Modules,
  host: Host,
): NamedRun {
  const ofSeed = specIfSeed(word, typed);
  const named = ofSeed === undefined ? word : replayIdOf(ofSeed, typed, modules.raft, host.folder);
  const { spec, warnings } = openReplayId(named, typed, modules, host);
  refuseOtherShape(spec, typed);
  // That is another run, and the commands in its report must work without `--anyway`.
  const replayId =
    typed.anyway === true && modules.raft === undefined && named.includes(':on=')
      ? replayIdOf(spec, { ...typed, ...spec }, undefined, host.folder)
      : named;
  return { spec, replayId, warnings };
}

/** A replay id has the options of its run, so others can only repeat them. */
function refuseOtherShape({ seed, profile, overrides }: RunSpec, typed: TypedShape): void {
  const wanted = shapeOf({ ...typed, profile: typed.profile ?? profile });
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
