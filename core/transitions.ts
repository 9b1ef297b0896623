// The only file that changes currentTerm, votedFor and role. Source: paper Figures 2 and 4, thesis
// section 9.6.

import { assert } from './assert.ts';
import type { Follower, Leader, Node, PreCandidate, ReadOnly } from './node.ts';
import { newLeader, UNDRAWN } from './node.ts';
import type { Output } from './output.ts';
import { syncPeers } from './peers.ts';
import { NOBODY, type NodeId, type Term } from './types.ts';

const FOLLOWER: Follower = { kind: 'follower' };

/**
 * Makes the node a follower of `leader`, which may be `NOBODY`, in `term`, which is at least its
 * own. A higher term clears the vote. In the same term the node keeps it, whatever its role was
 * (5.2: one vote per term). A follower's election timer continues. From any other role, it
 * restarts.
 */
export function becomeFollower(node: Node, term: Term, leader: NodeId, out: Output): void {
  assert(term >= node.currentTerm, 'terms never decrease', term);
  if (term > node.currentTerm) {
    node.currentTerm = term;
    node.votedFor = NOBODY;
    out.hardStateChanged();
  }
  // A read-only peer stays one unless a leader sends to it.
  if (node.role.kind === 'read-only' && leader === NOBODY) return;
  if (node.role.kind !== 'follower') {
    if (node.role.kind === 'leader') failReads(node, node.role, out);
    if (node.role.kind === 'read-only') node.formerSource = node.role.source;
    node.role = FOLLOWER;
    restartElectionTimer(node);
  }
  node.leaderId = leader;
}

/** Gives this term's vote to `candidate` and restarts the election timer (5.2). */
export function recordVote(node: Node, candidate: NodeId, out: Output): void {
  assert(
    node.votedFor === NOBODY || node.votedFor === candidate,
    'a node votes once per term',
    candidate,
  );
  if (node.votedFor !== candidate) {
    node.votedFor = candidate;
    out.hardStateChanged();
  }
  restartElectionTimer(node);
}

/**
 * Starts a round of pre-votes for the next term. Term and vote stay the same. The node forgets its
 * leader, because it tries to replace it.
 */
export function becomePreCandidate(node: Node): PreCandidate {
  assert(node.role.kind !== 'leader', 'a leader does not campaign', node.id);
  node.preVoteRound += 1;
  const role: PreCandidate = { kind: 'pre-candidate', ballots: [], round: node.preVoteRound };
  role.ballots[node.id] = 'granted';
  node.role = role;
  node.leaderId = NOBODY;
  restartElectionTimer(node);
  return role;
}

/** Starts a new term as a candidate. The node's own vote counts once it is durable. */
export function becomeCandidate(node: Node, force: boolean, out: Output): void {
  assert(node.role.kind !== 'leader', 'a leader does not campaign', node.id);
  node.currentTerm += 1;
  node.votedFor = node.id;
  out.hardStateChanged();
  node.role = { kind: 'candidate', ballots: [], force };
  node.leaderId = NOBODY;
  restartElectionTimer(node);
}

/**
 * Makes an elected candidate the leader. It probes its peers from the end of its log on (Figure 2).
 */
export function becomeLeader(node: Node): Leader {
  assert(node.role.kind === 'candidate', 'only a candidate is elected', node.role.kind);
  const role = newLeader();
  syncPeers(node, role);
  role.matchIndex[node.id] = node.stableIndex;
  node.role = role;
  node.leaderId = node.id;
  node.electionElapsed = 0;
  node.unheardTicks = 0;
  node.awaitedReport = undefined;
  return role;
}

/** Makes a non-member a read-only peer of `source`, without a leader or an election timer. */
export function becomeReadOnly(node: Node, source: NodeId, members: readonly NodeId[]): ReadOnly {
  const role: ReadOnly = {
    kind: 'read-only',
    source,
    silentTicks: 0,
    askedTicks: 0,
    upstream: [],
    members,
  };
  node.formerSource = undefined;
  node.role = role;
  node.leaderId = NOBODY;
  restartElectionTimer(node);
  return role;
}

/** Makes a read-only peer a follower without a leader. */
export function becomeDetached(node: Node): void {
  node.role = FOLLOWER;
  restartElectionTimer(node);
}

/** Adopts the term of a committed entry if it is higher, and clears the vote. */
export function adoptTerm(node: Node, term: Term, out: Output): void {
  if (term <= node.currentTerm) return;
  node.currentTerm = term;
  node.votedFor = NOBODY;
  out.hardStateChanged();
}

/** Refuses all waiting reads, because this node no longer leads. */
function failReads(node: Node, leader: Leader, out: Output): void {
  for (const { request, from, messageId } of leader.reads) {
    if (from === node.id) {
      out.reads.push({ request, ok: false, reason: 'not-leader' });
    } else {
      out.messages.push({
        kind: 'read-response',
        from: node.id,
        to: from,
        id: messageId,
        request,
        ok: false,
        readIndex: 0,
      });
    }
  }
}

/** Restarts the election timer. The next tick supplies a new random timeout (5.2). */
export function restartElectionTimer(node: Node): void {
  node.electionElapsed = 0;
  node.electionTimeout = UNDRAWN;
}
