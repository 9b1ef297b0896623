// The peers that a leader sends to, and how their progress begins.

import { isVoter, membersOf } from './configuration.ts';
import type { CatchUp, Leader, Node } from './node.ts';
import type { NodeId } from './types.ts';

/**
 * Updates the peers to the newest configuration. The leader probes a new peer from the end of its
 * own log (Figure 2). It keeps removed members until `dropRemovedPeers`, so that they learn of
 * their removal.
 */
export function syncPeers(node: Node, leader: Leader): void {
  for (const id of membersOf(node.configuration)) {
    const progress = leader.peers[id];
    if (progress === undefined && id !== node.id) addPeer(node, leader, id);
    else if (progress !== undefined) progress.catchUp = catchUpOf(node, id, progress.catchUp);
  }
  noteTargets(leader);
}

/** Stops sending to nodes that are not members of the newest configuration. */
export function dropRemovedPeers(node: Node, leader: Leader): void {
  const members = membersOf(node.configuration);
  for (const id of leader.targets) {
    if (members.includes(id)) continue;
    leader.peers[id] = undefined;
    leader.nextIndex[id] = undefined;
    leader.matchIndex[id] = undefined;
    leader.answeredRound[id] = undefined;
  }
  noteTargets(leader);
}

function addPeer(node: Node, leader: Leader, id: NodeId): void {
  leader.nextIndex[id] = node.log.lastIndex + 1;
  leader.matchIndex[id] = 0;
  // A peer that joins between two quorum checks may have no time to answer before the next one.
  if (leader.quorumCheckTicks > 0) leader.contacted[id] = true;
  const catchUp = catchUpOf(node, id, null);
  leader.peers[id] = { flow: 'probe', silentTicks: 0, catchUp, paused: false };
}

function catchUpOf(node: Node, id: NodeId, known: CatchUp | null): CatchUp | null {
  if (isVoter(node.configuration, id)) return null;
  return known ?? { target: node.log.lastIndex, ticks: 0, rounds: 0, isCaughtUp: false };
}

function noteTargets(leader: Leader): void {
  const targets: NodeId[] = [];
  for (let id = 0; id < leader.peers.length; id++) {
    if (leader.peers[id] !== undefined) targets.push(id);
  }
  leader.targets = targets;
}
