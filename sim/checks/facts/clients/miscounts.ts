// Diagnoses which counting mistake made a leader treat a read as confirmed by a quorum. The responses often
// fit several mistakes, and a wrong guess would blame one bug for another. A leader allows a read as soon as
// its count is complete, so the last response decides between them.

import type { NodeId } from '../../../../core/index.ts';
import { mayVote, commitQuorumTestOf } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { ReadStart } from './reads.ts';
import type { CheckedWorld } from '../../checked-world.ts';

export type ReadQuorumMistake =
  'earlier-requests-answered' | 'non-voter-answered' | 'leader-is-no-voter';

/**
 * The one counting mistake that turns the responses into a quorum. If several do, the one that needed the
 * latest response. Undefined if no single mistake remains.
 */
export function decisiveMiscount(
  { checks, evidence, nodes, raft, now }: CheckedWorld,
  leader: NodeView,
  start: ReadStart,
): ReadQuorumMistake | undefined {
  const { id, configuration } = leader;
  const answered = [...nodes.keys()].filter((peer) =>
    evidence.hasAnswered(leader, peer, start.answers),
  );
  const isFresh = (peer: NodeId): boolean => evidence.confirmed(id, peer) > start.messageId;
  const isQuorum = (peers: readonly NodeId[], extraVotes: number): boolean => {
    const counts = (voter: NodeId): boolean => voter === id || peers.includes(voter);
    const { voters, outgoing } = configuration;
    const standIns = [...new Set([...voters, ...outgoing])]
      .filter((voter) => !counts(voter))
      .slice(0, extraVotes);
    return commitQuorumTestOf(raft.about)(
      configuration,
      (one) => counts(one) || standIns.includes(one),
    );
  };
  const suffices: Record<ReadQuorumMistake, (peers: readonly NodeId[]) => boolean> = {
    'earlier-requests-answered': (peers) => isQuorum(peers, 0),
    'non-voter-answered': (peers) => {
      const fresh = peers.filter(isFresh);
      return isQuorum(fresh, fresh.filter((peer) => !mayVote(configuration, peer)).length);
    },
    'leader-is-no-voter': (peers) =>
      isQuorum(peers.filter(isFresh), mayVote(configuration, id) ? 0 : 1),
  };
  const fitting = (Object.keys(suffices) as ReadQuorumMistake[]).filter((one) =>
    suffices[one](answered),
  );
  // A leader that allows a read as it arrives has not waited for any answer.
  if (fitting.length > 1 && checks.staleReads.isAtOnce(nodes[id]))
    return fitting.find((one) => suffices[one]([]));
  const last = evidence.lastToAnswer(leader);
  const earlier = answered.filter(
    (peer) => peer !== last || nodes[id].transport.answeredAt[peer] !== now,
  );
  const decisive = fitting.length > 1 ? fitting.filter((one) => !suffices[one](earlier)) : fitting;
  return decisive.length === 1 ? decisive[0] : undefined;
}
