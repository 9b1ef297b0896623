// How a read came to be allowed at too low an index. These facts tell the causes of stale reads apart.

import { NOBODY, type NodeId } from '../../core/index.ts';
import { hasMajority, isSoleVoter, mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { PendingRead, Server } from '../server/server.ts';
import type { World } from '../world.ts';

/** The facts at the moment when `server` may answer a read. `since`: `Evidence.answers` as the read began. */
export function staleReadFacts(
  world: World,
  server: Server,
  read: PendingRead,
  since: number,
): string[] {
  const named = server.core?.leaderId ?? NOBODY;
  const leader = named === NOBODY ? server : world.nodes[named];
  const isByLease = read.manner === 'lease' && leader.options.leaseReads;
  const facts = isByLease ? ['by-lease'] : [];
  const { core } = leader;
  if (core?.role.kind !== 'leader') return [...facts, 'no-leader'].sort();
  const { checker } = world;
  if ((checker.commitOf(read.readIndex + 1)?.inTerm ?? 0) > core.currentTerm) {
    facts.push('replaced-leader', confirmation(world, core, since));
  } else if (checker.commitOf(read.readIndex)?.term !== core.currentTerm) {
    facts.push('no-commit-in-term');
  } else {
    // Only here may the follower be at fault, and not its leader.
    if (leader !== server) facts.push('forwarded');
    const isForgotten = (checker.commitOf(read.readIndex + 1)?.tick ?? Infinity) <= leader.since;
    facts.push(
      isForgotten && leader.incarnation > 1 ? 'commit-lost-in-restart' : 'index-behind-commit',
    );
  }
  return facts.sort();
}

/** Whose answers have reached a leader since the read began. They may belong to earlier requests. */
function confirmation({ evidence, nodes }: World, leader: NodeView, since: number): string {
  const { id, configuration } = leader;
  if (!mayVote(configuration, id)) return 'leader-is-no-voter';
  if (isSoleVoter(configuration, id)) return 'sole-voter';
  const hasAnswered = (peer: NodeId): boolean => evidence.hasAnswered(leader, peer, since);
  if (hasMajority(configuration, (voter) => voter === id || hasAnswered(voter)))
    return 'quorum-answered';
  const peers = [...nodes.keys()].filter(hasAnswered);
  if (peers.some((peer) => !mayVote(configuration, peer))) return 'non-voter-answered';
  return peers.length > 0 ? 'minority-answered' : 'no-peer-answered';
}
