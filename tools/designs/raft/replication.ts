// How a leader gets its log to its peers (paper 5.3 and section 7).

import type { Snapshot } from './log.ts';
import { idsOf, isMember, isVoter } from './members.ts';
import type { Message } from './messages.ts';
import type { Leader, Node, Peer } from './node.ts';
import { batchOf, RPC_TIMEOUT } from './switches.ts';

export type Response = Message<'append-response' | 'log-end' | 'snapshot-response'>;

/** With `chunks`: how many a snapshot has. */
const CHUNKS = 3;

/** A chunk of at least this size may be slow to arrive, so it is not repeated for so many ticks. */
const LARGE_CHUNK = { size: 1_000, ticks: 80 };

/** Makes the peers follow the members. */
export function updatePeers(node: Node, leader: Leader): void {
  const { index, members } = node.configuration;
  const { peers } = leader;
  if (leader.members === members) return;
  const isNew = leader.members === null;
  // The leader before may not have told those that it removed.
  const former = isNew ? idsOf(node.log.configurationAt(index - 1).members) : [];
  for (const id of [...idsOf(members), ...former]) {
    if (id === node.id || peers.get(id)?.removedAt === null) continue;
    peers.set(id, newPeer(node, id, isNew ? leader.firstIndex : index));
  }
  for (const peer of peers.values()) {
    if (isMember(members, peer.id)) continue;
    if (node.on.has('tells-removed')) peer.removedAt ??= index;
    else peers.delete(peer.id);
  }
  leader.members = members;
  leader.membersAt = node.now;
}

function newPeer({ serial, now }: Node, id: number, next: number): Peer {
  return {
    id,
    match: 0,
    next,
    sent: 0,
    answered: 0,
    since: serial,
    rewound: 0,
    heardAt: now,
    isDue: true,
    awaited: null,
    offset: 0,
    chunkDueAt: 0,
    needsLogUntil: 0,
    removedAt: null,
  };
}

export function heartbeat(node: Node, leader: Leader): void {
  leader.heartbeatAt = node.now;
  for (const peer of leader.peers.values()) {
    peer.isDue = true;
    // Silence may be a refusal, so the leader goes back to what it is sure of.
    if (node.on.has('silent-refusals')) peer.next = peer.match + 1;
  }
}

/** Sends a peer what it needs next, if anything. */
export function feed(node: Node, peer: Peer): void {
  const { log, snapshot, commit, now } = node;
  if (peer.awaited !== null && now < peer.awaited.until) return;
  const needsSnapshot = snapshot !== null && peer.next <= log.base.index;
  const end = Math.max(peer.next - 1, sendableEnd(node, peer));
  if (!peer.isDue && (needsSnapshot || peer.next > end)) return;
  // Without a pipeline, the leader repeats a request only as a heartbeat, or with more entries.
  const last = Math.min(end, peer.next - 1 + batchOf(node.on));
  if (!peer.isDue && node.on.has('resends') && last <= peer.sent) return;
  peer.sent = last;
  const serial = ++node.serial;
  peer.isDue = false;
  if (needsSnapshot && now >= peer.chunkDueAt) sendChunk(node, peer, snapshot);
  else if (needsSnapshot) {
    const previous = { index: log.base.index, term: log.base.term };
    node.sendEarly(peer.id, { kind: 'append-request', serial, previous, entries: [], commit });
  } else {
    const previous = { index: peer.next - 1, term: log.termAt(peer.next - 1) };
    const entries = log.after(previous.index).slice(0, last - previous.index);
    node.sendEarly(peer.id, { kind: 'append-request', serial, previous, entries, commit });
  }
  if (node.on.has('rpc')) {
    peer.awaited = { serial, until: now + RPC_TIMEOUT * node.options.electionTimeoutTicksMin };
  } else if (!needsSnapshot && !node.on.has('resends')) peer.next = last + 1;
}

/**
 * A non-voter gets no entry of a term that has no commit yet. With the newest log, it could block
 * a candidate that counts it as a voter, and it would never campaign itself.
 */
function sendableEnd({ log, commit, members }: Node, { id }: Peer): number {
  return isVoter(members, id) || log.termAt(commit) === log.last.term ? log.last.index : commit;
}

function sendChunk(node: Node, peer: Peer, whole: Snapshot): void {
  const { id, offset } = peer;
  const { length } = whole.data;
  const end = offset + (node.on.has('chunks') ? Math.ceil(length / CHUNKS) : length);
  const snapshot = { ...whole, data: whole.data.slice(offset, end) };
  const { serial } = node;
  if (snapshot.data.length >= LARGE_CHUNK.size) {
    peer.chunkDueAt = node.now + LARGE_CHUNK.ticks;
    peer.needsLogUntil = node.now + 2 * LARGE_CHUNK.ticks;
  }
  node.sendEarly(id, { kind: 'snapshot-request', serial, snapshot, offset, isLast: end >= length });
}

/** Whether a peer that answers will need the entries after a large snapshot. */
export function isCatchingUp({ role, now }: Node): boolean {
  const needsLog = (peer: Peer) =>
    now < peer.needsLogUntil && now - peer.heardAt < LARGE_CHUNK.ticks;
  return role.kind === 'leader' && [...role.peers.values()].some(needsLog);
}

export function takeResponse(node: Node, { peers }: Leader, response: Response): void {
  const { from, serial } = response;
  const peer = peers.get(from);
  if (peer === undefined || serial <= peer.since) return;
  if (node.on.has('rpc') && serial !== peer.awaited?.serial) return;
  peer.awaited = null;
  peer.heardAt = node.now;
  peer.answered = Math.max(peer.answered, serial);
  if (response.kind === 'snapshot-response') {
    acknowledge(peer, response.index);
    if (serial <= peer.rewound) return;
    peer.rewound = node.serial;
    peer.offset = response.offset;
    peer.chunkDueAt = 0;
    peer.isDue = true;
    return;
  }
  if (response.kind === 'log-end') {
    const { last, commit } = response;
    if (node.log.holds(last)) acknowledge(peer, last.index);
    // The response does not say whether the request fitted, so the rest is sent again.
    rewind(node, peer, serial, commit);
  } else if (response.refused) rewind(node, peer, serial, response.hint);
  else acknowledge(peer, response.index);
  if (peer.removedAt !== null && response.commit >= peer.removedAt) peers.delete(from);
}

function acknowledge(peer: Peer, index: number): void {
  peer.match = Math.max(peer.match, index);
  peer.next = Math.max(peer.next, index + 1);
}

function rewind(node: Node, peer: Peer, serial: number, hint: number): void {
  if (serial <= peer.rewound) return;
  peer.rewound = node.serial;
  peer.next = Math.min(peer.next, Math.max(peer.match, hint) + 1);
  peer.sent = 0;
}

/** A connection broke, so the leader tries again after one heartbeat interval. */
export function takeLoss({ role, term, now, options }: Node, message: Message): void {
  const peer = role.kind === 'leader' ? role.peers.get(message.to) : undefined;
  if (message.term !== term || peer?.awaited?.serial !== message.serial) return;
  peer.awaited = { serial: message.serial, until: now + options.heartbeatTicks };
}
