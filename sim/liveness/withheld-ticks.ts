// The exemption `withheld-ticks`. The host stops the clock of a wiped node that could otherwise campaign under
// its old identity. A correct Raft can stall on that:
//
// 1. n0 is wiped. The leader n2 appends its addition, and sends it one AppendEntries.
// 2. n0 rejects that request, because its log is empty. So it does not know that it was added, and gets no ticks.
// 3. n2 loses contact and steps down. To win again, it needs the vote of n0.
// 4. n0 ignores candidates for an election timeout after it has heard a leader (thesis 4.2.3), and on its
//    stopped clock that timeout never ends.
//
// A real replacement has a new id and a running clock, so it would forget the leader. A restart has that effect
// too, and changes nothing that the node has stored.

import { NOBODY } from '../../core/index.ts';
import { endpointNames } from '../common/endpoint.ts';
import type { World } from '../world/world.ts';
import { liveHosts } from './electable.ts';
import type { StallExemption } from './unrecoverable.ts';

/** The exemption `withheld-ticks`, if there is no leader and a node without ticks names one. */
export function withheldTicksExemption(world: World): StallExemption | undefined {
  const { library } = world.raft;
  if (library === undefined || world.currentLeader() !== undefined) return undefined;
  const ids = liveHosts(world)
    .filter(({ core }) => core !== null && core.leaderId !== NOBODY && library.getsNoTicks?.(core))
    .map(({ id }) => id);
  if (ids.length === 0) return undefined;
  const names = endpointNames(ids);
  return {
    code: 'withheld-ticks',
    culprits: ids,
    detail: `the host has stopped the clock of the wiped ${names}, which therefore cannot time out a former leader, and a copy of the cluster recovers after a restart of ${names}`,
  };
}
