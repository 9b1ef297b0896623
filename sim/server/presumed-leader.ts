// Where faults and requests go that are meant for the leader, if no status says which node that is.

import { isReported } from '../common/declared/model.ts';
import type { World } from '../world.ts';
import { isRunning, type RunningServer } from './server.ts';

/**
 * The leader; or of a black box, a guess that no check and no report may use. A leader is the first to apply
 * a command, whereas any node may accept one and forward it. So accepting counts only if that node is gone.
 */
export function presumedLeader(world: World): RunningServer | undefined {
  if (isReported(world.raft.about, 'status')) return world.leader();
  const running = world.nodes.filter(isRunning);
  const last = world.checks.commands?.all.at(-1);
  const first = running.find(({ id, since }) => id === last?.by && since <= last.tick);
  const accepting = running.filter(({ acceptedAt, since }) => acceptedAt >= since);
  return first ?? accepting.sort((one, other) => other.acceptedAt - one.acceptedAt).at(0);
}
