// The status of a node and the progress of its peers, written into its mirror.

import {
  type LogIndex,
  newLeader,
  type Node,
  type Output,
  type Role,
} from '../../../core/index.ts';
import type { AdapterOutput, Status } from '../messages.ts';
import type { MirroredNode } from './mirror.ts';

/**
 * Copies the role, term, vote and leader of a status into the mirror. `takeCommitIndex` handles the commit
 * index.
 */
export function takeStatus(node: Node, status: Status, out: Output): void {
  const { role, term, vote, leader } = status;
  if (role !== node.role.kind || term !== node.currentTerm) noteRole(node, status, out);
  if (role !== node.role.kind || (role === 'leader' && term !== node.currentTerm)) {
    node.role = roleOf(role);
  }
  node.currentTerm = term;
  node.votedFor = vote;
  node.leaderId = leader;
}

export function takeCommitIndex(node: MirroredNode, commit: LogIndex): void {
  // Clamp the reported commit index. It may be beyond the log, if the node has not written those entries yet.
  // It may also be below the snapshot or the durable state machine, whose entries are committed anyway.
  const { mirror } = node;
  const least = Math.max(node.snapshot?.index ?? 0, mirror.appliedAtStart);
  const within = Math.max(Math.min(commit, node.log.lastIndex), least);
  if (commit > within && mirror.hasLog) mirror.notify({ kind: 'commit-beyond-log' });
  if (commit < least && mirror.reportedCommit === least)
    mirror.notify({ kind: 'commit-fell', commitIndex: commit });
  else if (commit < mirror.reportedCommit && within >= node.commitIndex)
    mirror.notify({ kind: 'commit-fell-outside-log' });
  mirror.reportedCommit = commit;
  mirror.hasReportedCommit = true;
  node.commitIndex = within;
}

export function takeProgress({ id: own, role }: Node, progress: AdapterOutput['progress']): void {
  if (progress === undefined || role.kind !== 'leader') return;
  // Loops are many times faster than `fill` on such short arrays.
  for (let id = 0; id < role.matchIndex.length; id++) role.matchIndex[id] = undefined;
  for (let id = 0; id < role.nextIndex.length; id++) role.nextIndex[id] = undefined;
  const targets: number[] = [];
  let isSorted = true;
  for (const { id, match, next } of progress) {
    role.matchIndex[id] = match;
    role.nextIndex[id] = next;
    isSorted &&= id >= (targets.at(-1) ?? 0);
    if (id !== own) targets.push(id);
  }
  role.targets = isSorted ? targets : targets.sort((a, b) => a - b);
}

/** Emits the event that the built-in Raft would for this change of role or term: a campaign, or a step-down. */
function noteRole({ role, currentTerm }: Node, next: Status, out: Output): void {
  const { term } = next;
  if (next.role === 'pre-candidate') {
    out.events.push({ kind: 'campaign-started', pre: true, term: term + 1 });
  } else if (next.role === 'candidate') {
    out.events.push({ kind: 'campaign-started', pre: false, term });
  } else if (role.kind === 'leader' && next.role === 'follower' && term === currentTerm) {
    out.events.push({ kind: 'stepped-down', reason: 'unknown', term });
  }
}

function roleOf(kind: Status['role']): Role {
  switch (kind) {
    case 'follower':
      return { kind };
    case 'pre-candidate':
      return { kind, ballots: [], round: 0 };
    case 'candidate':
      return { kind, ballots: [], force: false };
    case 'leader':
      return newLeader();
  }
}
