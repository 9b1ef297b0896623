// Names the runs of a fuzz session. Each is determined by its number.

import { basename } from 'node:path';
import { type RunSpec, formatReplayId, variantIdOf } from '../../../../fuzz/index.ts';
import type { FuzzSession } from './schemas.ts';

/** The seed and options of a session's run number `index`, which counts from 0. */
export function runSpecAt(session: FuzzSession, index: number): RunSpec {
  const {
    seed,
    profile,
    overrides,
    edition,
    failOn = 'convention',
    waive,
    stage,
    service,
  } = session;
  const spec = { seed: `${seed}.${index}`, profile, overrides, edition, failOn, waive, stage };
  return service === undefined ? spec : { ...spec, service };
}

/** The replay id of a session's run number `index`. `hash` is that of the run, if it has ended. */
export function replayIdAt(session: FuzzSession, index: number, hash?: string): string {
  const { version, implementation, bug, tests } = session;
  if (tests !== undefined)
    return variantIdOf(version, runSpecAt(session, index).seed, tests.checksum);
  return formatReplayId(
    version,
    runSpecAt(session, index),
    implementation,
    bug === null ? undefined : basename(bug),
    hash,
  );
}
