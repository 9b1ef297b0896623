// The options of the built-in Raft that an edition turns on. Each cures a bug, but changes passing
// runs. A test cannot set them, and a library never sees them.

import type { Options } from '../../core/index.ts';
import type { World } from '../world.ts';

export function editionOptionsOf({ edition, raft }: World): Partial<Options> {
  if (raft.library !== undefined) return {};
  return {
    ...(edition.hasNonVoterBarrier === true && { nonVoterBarrier: true }),
    ...(edition.leavesStaleSources === true && { leaveStaleSources: true }),
    ...(edition.hasSteadyTransfers === true && { steadyTransfers: true }),
  };
}
