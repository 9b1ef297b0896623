// Building blocks that catch a node in an intermediate state: between the disk writes of one request, or after
// it has heard of a new leader but before it has that leader's entries.

import type { NodeId } from '../../../core/index.ts';
import { asOfEdition, mayVote } from '../../../sim/index.ts';
import { type GeneratorContext, leaderAndOthers, type GeneratorStep } from '../context.ts';
import { minElectionTimeoutOf, waitUntil } from './parts.ts';

/** The running leader, and the other running voters. Null if either is missing. */
export function leaderAndVoters(
  context: GeneratorContext,
): { leader: NodeId; voters: NodeId[] } | null {
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { id, core } = cluster.leader;
  const voters = cluster.others.filter((other) => mayVote(core.configuration, other));
  return voters.length === 0 ? null : { leader: id, voters };
}

/** Waits until a node has begun a write. A leader that has backed off may take some timeouts to cause one. */
function waitForDiskWrite(id: NodeId): GeneratorStep {
  return (context) =>
    waitUntil(
      ({ world }) => world.node(id).disk.pending.length > 0,
      3 * minElectionTimeoutOf(context),
    );
}

/**
 * Runs `cause`, and lets some of the resulting disk writes on node `id` complete. Then the next write fails,
 * or the node crashes. The number that complete is drawn from `counts`.
 */
export function failBetweenWrites(
  id: NodeId,
  cause: GeneratorStep,
  counts: readonly number[] = [0, 1, 2, 2, 2],
): GeneratorStep {
  return ({ dice, world }) => {
    const { can } = asOfEdition(world.raft.about, world.edition);
    const count = dice.pick(counts);
    const stored = can.has('late-write-errors') && dice.chance(25) ? ' after storing it' : '';
    const completions = (length: number): GeneratorStep =>
      Array.from({ length }, () => [`disk ${id} completes 1 write`, 'settle']);
    const error = `disk ${id} fails next write${stored}`;
    const start = [`disk ${id} full`, cause, waitForDiskWrite(id)];
    if (!can.has('write-errors') || dice.chance(30))
      return [start, completions(count), `crash ${id}`, `disk ${id} works`, `restart ${id}`];
    // An injected error hits the next write to begin, not the pending one, so inject it one write early.
    return count === 0
      ? [error, cause]
      : [start, completions(count - 1), error, `disk ${id} works`];
  };
}

/** A node is reconnected, and learns of the leader from a heartbeat, before any entry arrives. */
export function reconnectWithHeartbeatsOnly(context: GeneratorContext, id: NodeId): GeneratorStep {
  const timeout = minElectionTimeoutOf(context);
  const knowsLeader = ({ world }: GeneratorContext): boolean =>
    world.node(id).core?.leaderId === world.leader()?.id;
  return [
    `drop all append-request to ${id} with entries for ${timeout}`,
    `heal ${id}`,
    waitUntil(knowsLeader, timeout),
  ];
}
