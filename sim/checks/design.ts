// How long the design of an implementation lets it take for what the options do not decide.

import type { Options } from '../../core/index.ts';
import { designOf } from '../common/design.ts';
import type { WorldView } from '../listener.ts';
import type { Server } from '../server/server.ts';

/** How long one lost message may keep a node from sending that peer the next, in ticks. */
export function rpcTicksOf({ raft }: WorldView, options: Options): number {
  return designOf(raft.about).rpcTimeout * options.electionTimeoutTicksMin;
}

/** Whether a node may do and report nothing until its write is complete, or its entries are applied. */
export function waitsForDisk({ raft }: WorldView, { disk, applier }: Server): boolean {
  return (disk.pending.length > 0 || applier.isSlow) && !raft.about.can.has('concurrent-writes');
}
