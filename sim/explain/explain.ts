// The explanations as plain sentences, for programs that only print them. `; ` separates the clauses of a
// reason.

import type { Client } from '../../core/client/index.ts';
import type { Configuration, NodeId } from '../../core/index.ts';
import type { World } from '../world.ts';
import { explainMembership, whyClientsWait } from './clients.ts';
import { whereIsCommand, whyValue } from './data.ts';
import { whyNoLeader } from './elections.ts';
import { type Topic, whyLeading, explainNodeState } from './facts.ts';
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

/** What keeps the cluster from electing a leader. */
export function electionReasons(world: World): readonly string[] {
  return whyNoLeader(world).map(reasonText);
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

/** Describes the leader's configuration, the learners' progress, and the state of the operators' requests. */
export function memberFacts(world: World): readonly string[] {
  return explainMembership(world).map(reasonText);
}

/** Why a key has its value at a node; `key` null stands for the value of the last command. */
export function keyFacts(world: World, id: NodeId, key: string | null): readonly string[] {
  return whyValue(world, id, key).map(reasonText);
}

/** Explains which logs hold a command, or why no log does. `text` is the command as reports print it. */
export function commandFacts(world: World, text: string): readonly string[] {
  return whereIsCommand(world, text).map(reasonText);
}

/** Explains one aspect of a node's state, such as its role or its log. The most important reason comes first. */
export function nodeFacts(world: World, id: number, topic: Topic): readonly string[] {
  return explainNodeState(world, id, topic).map(reasonText);
}

/** How the leader was elected, and which node campaigned since; undefined without a leader. */
export function victoryFact(world: World): string | undefined {
  const leader = world.leader();
  return leader && reasonText(whyLeading(world, leader));
}

/**
 * Removes repeated reasons, and each clause about a node that an earlier reason already has.
 * @deprecated `Failure.reasons` has the clauses as data.
 */
export function sayOnce(reasons: readonly string[]): readonly string[] {
  const said = new Set<string>();
  return [...new Set(reasons)].flatMap((reason) => {
    const clauses = reason.split('; ').filter((clause) => !said.has(clause));
    // A clause that does not begin with a node's name continues its own reason, so it may repeat.
    for (const clause of clauses) if (/^n\d/.test(clause)) said.add(clause);
    return clauses.length === 0 ? [] : clauses.join('; ');
  });
}
