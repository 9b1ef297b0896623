// Why a cluster does not elect a leader, commit entries or answer requests. Reports print these
// reasons when a wait times out or the cluster does not recover.

import { isStoppedInCircles, stopsOf } from '../server/host-duties.ts';
import type { World } from '../world.ts';
import { whyWaiting } from './clients.ts';
import { sameTimeouts, whyNoLeader } from './elections.ts';
import { newestConfiguration, whyNoQuorum } from './quorum.ts';
import { type Clause, clause, distinct, type Reason } from './reason.ts';
import { whyPowerless, whyUnreplicated } from './replication.ts';
import { whyStuck } from './unreported.ts';
import { reportsLess } from '../common/declared/model.ts';

/** What keeps the cluster from making progress, most important first; empty when nothing does. */
export function whyStalled(world: World): readonly Reason[] {
  if (reportsLess(world.raft.about)) return distinct([...whyStuck(world), ...whyWaiting(world)]);
  const leader = world.leader();
  const reasons = leader?.isLive === true ? whyUnreplicated(world, leader) : whyNoLeader(world);
  return distinct([...hostsInTheWay(world), ...reasons, ...whyWaiting(world)]);
}

function hostsInTheWay(world: World): readonly Reason[] {
  if (world.edition.sparesRemovedLeaders) return [];
  return world.nodes
    .filter((server) => isStoppedInCircles(world, server))
    .map((server) => [clause('stopped-again', [server.id], { times: stopsOf(server) })]);
}

/** What blocks the whole cluster; undefined if nothing does. */
export function clusterObstacle(world: World): Clause | undefined {
  const leader = world.leader();
  if (leader !== undefined && !leader.hasOpaqueDisk) return whyPowerless(world, leader)?.[0];
  return whyNoQuorum(world, newestConfiguration(world))?.[0] ?? sameTimeouts(world);
}
