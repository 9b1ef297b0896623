// The explanations as plain sentences. `; ` separates the clauses of a
// reason.

import type { Client } from '../../core/client/index.ts';
import type { Configuration } from '../../core/index.ts';
import type { World } from '../world.ts';
import { whyClientsWait } from './clients.ts';
import { whyNoQuorum } from './quorum.ts';
import { reasonText, renderClause } from './reason.ts';
import { clusterObstacle, whyStalled } from './stall.ts';

export { newestConfiguration } from './quorum.ts';

/** What keeps the cluster from making progress, most important first; empty when nothing does. */
export function explainStall(world: World): readonly string[] {
  return whyStalled(world).map(reasonText);
}

/** What blocks the whole cluster, as one clause of `explainStall`; undefined if nothing does. */
export function obstacleOf(world: World): string | undefined {
  const obstacle = clusterObstacle(world);
  return obstacle && renderClause(obstacle).text;
}

/** Why too few voters are running; undefined when a quorum is running. */
export function missingQuorum(world: World, configuration: Configuration): string | undefined {
  const reason = whyNoQuorum(world, configuration);
  return reason && reasonText(reason);
}

/** A reason for each client that waits for an answer. */
export function clientReasons(world: World, clients?: readonly Client[]): readonly string[] {
  return whyClientsWait(world, clients).map(reasonText);
}
