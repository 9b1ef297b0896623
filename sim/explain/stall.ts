// Why a cluster does not elect a leader, commit entries or answer requests. Reports print these
// reasons when a wait times out or the cluster does not recover.

import { whyClientsWait } from './clients.ts';
import { equalTimeoutsClause, whyNoLeader } from './elections.ts';
import { newestConfiguration, whyNoQuorum } from './quorum.ts';
import { type Clause, withoutRepeatedClauses, type Reason } from './reason.ts';
import { whyLeaderCannotCommit, whyUnreplicated } from './replication.ts';
import { whyStalledWithFewReports } from './unreported.ts';
import { omitsSomeReport } from '../common/declared/model.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** What keeps the cluster from making progress, most important first; empty when nothing does. */
export function whyStalled(world: CheckedWorld): readonly Reason[] {
  if (omitsSomeReport(world.raft.about))
    return withoutRepeatedClauses([...whyStalledWithFewReports(world), ...whyClientsWait(world)]);
  const leader = world.leader();
  const reasons = leader?.isLive === true ? whyUnreplicated(world, leader) : whyNoLeader(world);
  return withoutRepeatedClauses([...reasons, ...whyClientsWait(world)]);
}

/** What blocks the whole cluster; undefined if nothing does. */
export function clusterObstacle(world: CheckedWorld): Clause | undefined {
  const leader = world.leader();
  if (leader !== undefined && !leader.hasOpaqueDisk)
    return whyLeaderCannotCommit(world, leader)?.[0];
  return whyNoQuorum(world, newestConfiguration(world))?.[0] ?? equalTimeoutsClause(world);
}
