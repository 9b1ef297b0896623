// The explanations as plain sentences. `; ` separates the clauses of a
// reason.

import type { Client } from '../../core/client/index.ts';
import type { Configuration } from '../../core/index.ts';
import { whyClientsWait } from './clients.ts';
import { whyNoQuorum } from './quorum.ts';
import { reasonText, renderClause } from './reason.ts';
import { clusterObstacle, whyStalled } from './stall.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { ReadOnly } from '../common/read-only.ts';

export { newestConfiguration } from './quorum.ts';

/** What keeps the cluster from making progress, most important first; empty when nothing does. */
export function explainStall(world: CheckedWorld): readonly string[] {
  return whyStalled(world).map(reasonText);
}

/** What blocks the whole cluster, as one clause of `explainStall`; undefined if nothing does. */
export function obstacleOf(world: CheckedWorld): string | undefined {
  const obstacle = clusterObstacle(world);
  return obstacle && renderClause(obstacle).text;
}

/** Why too few voters are running; undefined when a quorum is running. */
export function missingQuorum(
  world: CheckedWorld,
  configuration: Configuration,
): string | undefined {
  const reason = whyNoQuorum(world, configuration);
  return reason && reasonText(reason);
}

/** A reason for each client that waits for an answer. */
export function clientReasons(
  world: CheckedWorld,
  clients?: readonly ReadOnly<Client>[],
): readonly string[] {
  return whyClientsWait(world, clients).map(reasonText);
}
