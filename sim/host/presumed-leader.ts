// Picks the target of faults and requests that are aimed at the leader, even if nodes do not report their
// role.

import { isReported } from '../common/declared/model.ts';
import { isRunning, type RunningHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/**
 * Returns the leader. For a black box it returns a guess, which no check or report may use: the node that
 * first applied the latest command. If that node has crashed since, the guess is the node that last accepted
 * a command, which is weaker evidence, because any node may accept a command and forward it.
 */
export function presumedLeader(world: HostWorld): RunningHost | undefined {
  if (isReported(world.raft.about, 'status')) return world.leader();
  const running = world.nodes.filter(isRunning);
  const last = world.checks.commands?.all.at(-1);
  const first = running.find(({ id, life }) => id === last?.by && life.since <= last.tick);
  const accepting = running.filter(({ requests, life }) => requests.acceptedAt >= life.since);
  return (
    first ??
    accepting.sort((one, other) => other.requests.acceptedAt - one.requests.acceptedAt).at(0)
  );
}
