// Why a cluster is stuck, from no more than an adapter reports that leaves something out.

import { isReported } from '../common/declared/model.ts';
import { isRunning, type Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { linkObstacle, linkWeakness, nodeObstacle } from './links.ts';
import { newestConfiguration, whyNoQuorum } from './quorum.ts';
import { type Clause, clause, distinct, type Reason, separately } from './reason.ts';

/** What the host knows to be in the way, the roles if they are reported, and the nodes that lag. */
export function whyStuck(world: World): readonly Reason[] {
  const missing = whyNoQuorum(world, newestConfiguration(world));
  const nodes = world.nodes.filter(({ condition }) => condition !== 'absent');
  return distinct([
    ...(missing === undefined ? [] : [missing]),
    ...separately(...nodes.map((server) => nodeObstacle(server) ?? linkOf(world, server))),
    ...separately(...nodes.map((server) => lagOf(world, server))),
    nodes.flatMap((server) => roleOf(world, server) ?? []),
  ]);
}

export function roleOf({ raft }: World, { id, core }: Server): Clause | undefined {
  if (core === null || !isReported(raft.about, 'status')) return undefined;
  return clause('role', [id], { role: core.role.kind, term: core.currentTerm });
}

/** The first link from an earlier node that does not work. */
function linkOf(world: World, { id: to }: Server): Clause | undefined {
  for (const { id: from, core } of world.nodes.filter(isRunning)) {
    if (from >= to) break;
    const exchange = { from, to, term: core.currentTerm, topics: ['vote', 'append'] } as const;
    const obstacle = linkObstacle(world, exchange) ?? linkWeakness(world, exchange);
    if (obstacle !== undefined) return obstacle;
  }
  return undefined;
}

/** That a node has not applied all commands that others have. */
export function lagOf({ checks }: World, { id, core }: Server): Clause | undefined {
  const all = checks.commands?.all ?? [];
  if (core === null || core.lastApplied >= all.length) return undefined;
  const { by, tick } = all[core.lastApplied];
  return clause('fewer-commands', [id, by], { count: core.lastApplied, all: all.length, tick });
}
