// How a follower takes entries (paper 5.3) and snapshots (paper section 7).

import { type Entry, Log, type Snapshot } from './log.ts';
import type { Message } from './messages.ts';
import type { Node } from './node.ts';

/** The leader of this term has sent something. */
export function follow(node: Node, leader: number): void {
  if (node.role.kind !== 'follower') node.become({ kind: 'follower' });
  if (node.on.has('vote-for-winner') && !node.hard.isDecided) {
    node.save({ vote: leader, isDecided: true });
  }
  if (node.on.has('other-messages') && node.leader !== leader) {
    node.send(leader, { kind: 'greeting', serial: 0 });
  }
  node.leader = node.lastLeader = leader;
  node.heardAt = node.timerStartedAt = node.now;
}

export function takeEntries(node: Node, request: Message<'append-request'>): void {
  const { from, serial, previous, entries } = request;
  const { log, on } = node;
  // What was removed from the start is committed, so it matches.
  const fits = previous.index < log.base.index || log.holds(previous);
  const fresh = entries.filter((entry) => entry.index > log.base.index && !log.holds(entry));
  const index = previous.index + entries.length;
  if (fits) {
    if (fresh.length > 0) replaceEnd(node, fresh);
    node.commit = Math.max(node.commit, Math.min(request.commit, index));
  } else if (on.has('silent-refusals')) return;

  const { commit } = node;
  const response = { kind: 'append-response', serial, refused: false, hint: 0, commit } as const;
  if (on.has('log-end')) node.send(from, { kind: 'log-end', serial, last: log.last, commit });
  else if (!fits) refuse(node, request);
  else if (entries.length > 0) node.send(from, { index, ...response });
  else node.sendEarly(from, { index: Math.min(index, node.outbox.durable.index), ...response });
}

export function refuse(node: Node, request: Message<'append-request' | 'snapshot-request'>): void {
  const { from, serial } = request;
  const { commit } = node;
  if (request.kind === 'snapshot-request') {
    node.sendEarly(from, { kind: 'snapshot-response', serial, index: 0, offset: 0 });
    return;
  }
  const { index } = request.previous;
  const hint = hintFor(node, index);
  node.sendEarly(from, { kind: 'append-response', serial, refused: true, index, hint, commit });
}

/** The previous index that the leader should try after a rejection (paper 5.3). */
function hintFor({ log, commit, on }: Node, rejected: number): number {
  if (on.has('no-hints')) return rejected - 1;
  if (rejected > log.last.index) return log.last.index;
  if (!on.has('term-hints')) return commit;
  let hint = rejected - 1;
  while (hint > log.base.index && log.termAt(hint) === log.termAt(rejected)) hint -= 1;
  return hint;
}

function replaceEnd(node: Node, entries: Entry[]): void {
  const [{ index }] = entries;
  if (index <= node.log.last.index) {
    node.log.truncateFrom(index);
    node.outbox.forgetAfter(index - 1);
    if (node.on.has('separate-truncation')) node.store({ truncate: index });
  }
  node.append(entries);
}

export function takeChunk(node: Node, request: Message<'snapshot-request'>): void {
  const { from, serial, snapshot, offset, isLast } = request;
  if (snapshot.index > node.commit) {
    const { incoming } = node;
    const known = incoming?.index === snapshot.index ? incoming.data : '';
    const fits = offset === known.length;
    const data = fits ? known + snapshot.data : known;
    if (fits) node.incoming = { ...snapshot, data };
    if (!fits || !isLast) {
      node.send(from, { kind: 'snapshot-response', serial, index: 0, offset: data.length });
      return;
    }
    install(node, { ...snapshot, data });
  }
  node.send(from, { kind: 'snapshot-response', serial, index: snapshot.index, offset: 0 });
}

function install(node: Node, snapshot: Snapshot): void {
  const { commit } = node;
  const keepsLog = node.log.holds(snapshot);
  node.incoming = null;
  node.commit = snapshot.index;
  // The entries after the snapshot may have been acknowledged, so they must stay either way.
  if (keepsLog && !node.on.has('keeps-log')) return;
  node.snapshot = snapshot;
  node.applied = snapshot.index;
  if (keepsLog) {
    node.log.compactTo(snapshot.index);
    node.store({ snapshot, keepsLog, compact: snapshot.index });
  } else {
    node.log = new Log(snapshot);
    node.outbox.forgetAfter(commit);
    node.store({ snapshot });
  }
}
