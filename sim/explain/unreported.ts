// Explains a stall when the adapter does not report all of status, messages and writes.

import { isReported } from '../common/declared/model.ts';
import { isRunning } from '../node/simulated-host.ts';
import { linkObstacle, unreliableLinkClause, nodeObstacle } from './links.ts';
import { newestConfiguration, whyNoQuorum } from './quorum.ts';
import {
  type Clause,
  clause,
  withoutRepeatedClauses,
  type Reason,
  oneReasonPerClause,
} from './reason.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** Explains a stall by the injected faults, the nodes that lag, and the roles if the adapter reports them. */
export function whyStalledWithFewReports(world: CheckedWorld): readonly Reason[] {
  const missing = whyNoQuorum(world, newestConfiguration(world));
  const nodes = world.nodes.filter(({ life }) => life.condition !== 'absent');
  return withoutRepeatedClauses([
    ...(missing === undefined ? [] : [missing]),
    ...oneReasonPerClause(
      ...nodes.map((host) => nodeObstacle(host) ?? faultyLinkClause(world, host)),
    ),
    ...oneReasonPerClause(...nodes.map((host) => applyLagClause(world, host))),
    nodes.flatMap((host) => roleClause(world, host) ?? []),
  ]);
}

export function roleClause({ raft }: CheckedWorld, { id, core }: HostView): Clause | undefined {
  if (core === null || !isReported(raft.about, 'status')) return undefined;
  return clause('role', [id], { role: core.role.kind, term: core.currentTerm });
}

/** The clause about the first faulty link between this node and a running node with a lower id. */
function faultyLinkClause(world: CheckedWorld, { id: to }: HostView): Clause | undefined {
  for (const { id: from, core } of world.nodes.filter(isRunning)) {
    if (from >= to) break;
    const exchange = { from, to, term: core.currentTerm, topics: ['vote', 'append'] } as const;
    const obstacle = linkObstacle(world, exchange) ?? unreliableLinkClause(world, exchange);
    if (obstacle !== undefined) return obstacle;
  }
  return undefined;
}

/** The clause that says a node has applied fewer commands than others. Undefined if it has applied all. */
export function applyLagClause(
  { checks }: CheckedWorld,
  { id, core }: HostView,
): Clause | undefined {
  const all = checks.commands?.all ?? [];
  if (core === null || core.lastApplied >= all.length) return undefined;
  const { by, tick } = all[core.lastApplied];
  return clause('fewer-commands', [id, by], { count: core.lastApplied, all: all.length, tick });
}
