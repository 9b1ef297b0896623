// Read-only peers: nodes outside the configuration that copy committed entries from any other node,
// their source. They send requests, and the source keeps only a snapshot that they are fetching. Their
// log is always a prefix of the committed entries, at most as recent as their source's.

import { takeEntries } from './append.ts';
import { endCall } from './end-call.ts';
import { commitTo } from './commit.ts';
import { isMember, membersOf } from './configuration.ts';
import { configurationAt } from './configuration-history.ts';
import { entrySize } from './entry.ts';
import { noteFetch } from './fetchers.ts';
import { awaitsAddition } from './membership.ts';
import type { FetchRequest, FetchResponse } from './messages.ts';
import type { Loan, Node, ReadOnly } from './node.ts';
import type { Output } from './output.ts';
import type { Snapshot } from './snapshot.ts';
import { takePiece } from './snapshot-receiving.ts';
import { pieceOf } from './snapshot-sending.ts';
import { noteReport } from './staleness.ts';
import { adoptTerm, becomeDetached, becomeReadOnly } from './transitions.ts';
import type { NodeId } from './types.ts';

/** How many of the longest election timeouts a peer waits for a batch on a slow link. */
const SLOW_LINK_PATIENCE = 4;
/** A batch up to this size is not late because of its size. */
const SMALL_BATCH = 256;

/** Whether the node follows the source now. */
export type AttachOutcome =
  { readonly ok: true } | { readonly ok: false; readonly reason: 'is-a-member' | 'itself' };

/**
 * Makes this node a read-only peer of `source`, from which it copies committed entries. A member
 * refuses, because the leader feeds it.
 */
export function attach(node: Node, source: NodeId, out: Output): AttachOutcome {
  if (source === node.id) return { ok: false, reason: 'itself' };
  if (mayBeMember(node)) return { ok: false, reason: 'is-a-member' };
  const { role, configuration } = node;
  const known = role.kind === 'read-only' ? role.members : [];
  follow(node, source, unionOf(known, membersOf(configuration)), out);
  endCall(node, out);
  return { ok: true };
}

/** Whether this node is in the newest configuration it knows to be committed, or in a later one. */
function mayBeMember(node: Node): boolean {
  const { configurations, commitIndex, id } = node;
  const committed = configurationAt(node, commitIndex);
  return configurations.some(
    ({ index, configuration }) => index >= committed.index && isMember(configuration, id),
  );
}

function follow(node: Node, source: NodeId, members: readonly NodeId[], out: Output): ReadOnly {
  const role = becomeReadOnly(node, source, members);
  out.events.push({ kind: 'attached', source });
  ask(node, role, out);
  return role;
}

/** One tick of a read-only peer. It asks for more entries, or replaces its source. */
export function tickReadOnly(node: Node, role: ReadOnly, out: Output): void {
  role.silentTicks += 1;
  role.askedTicks += 1;
  if (role.unfedTicks !== undefined) role.unfedTicks += 1;
  const { electionTimeoutTicksMax, heartbeatTicks } = node.options;
  const { patience = 1 } = role;
  const timeout = patience * electionTimeoutTicksMax;
  if (Math.max(role.silentTicks, role.unfedTicks ?? 0) >= timeout) {
    const hasAnswered = role.silentTicks < timeout;
    out.events.push({
      kind: 'source-lost',
      source: role.source,
      ...(hasAnswered && { hasAnswered }),
    });
    const next = follow(node, nextSource(node, role), role.members, out);
    next.unfedTicks = 0;
    next.patience = Math.ceil(patience / 2);
  } else if (patience === 1 && role.askedTicks >= heartbeatTicks) {
    ask(node, role, out);
  }
}

/**
 * One tick of a peer that follows a leader. That leader may be adding it, or its message was a late
 * one from before a removal. So the peer returns to its source if the leader falls silent.
 */
export function tickFormerPeer(node: Node, source: NodeId, out: Output): void {
  if (!awaitsAddition(node) && mayBeMember(node)) {
    if (node.configurationIndex <= node.commitIndex) node.formerSource = undefined;
  } else if (node.electionElapsed >= node.options.electionTimeoutTicksMax) {
    follow(node, source, membersOf(node.configuration), out);
  }
}

/** The next member after the current source, in a circle. The same one if it knows no other. */
function nextSource(node: Node, { source, members }: ReadOnly): NodeId {
  const others = members.filter((id) => id !== node.id);
  return others.find((id) => id > source) ?? others.at(0) ?? source;
}

function ask(node: Node, role: ReadOnly, out: Output): void {
  role.askedTicks = 0;
  out.messages.push({
    kind: 'fetch-request',
    from: node.id,
    to: role.source,
    id: 0,
    commitIndex: node.commitIndex,
    snapshotIndex: node.receiving?.index ?? 0,
    snapshotOffset: node.receiving?.received.length ?? 0,
  });
}

/** Responds to a read-only peer with committed entries, or a piece of a snapshot. */
export function handleFetchRequest(node: Node, request: FetchRequest, out: Output): void {
  const { role } = node;
  const isFedByLeader = role.kind !== 'read-only';
  const snapshot = pieceFor(node, request);
  noteFetch(node, request, snapshot);
  out.messages.push({
    kind: 'fetch-response',
    from: node.id,
    to: request.from,
    id: request.id,
    upstream: isFedByLeader ? [] : [role.source, ...role.upstream],
    entries: committedAfter(node, request.commitIndex),
    commitIndex: node.commitIndex,
    snapshot,
    members: isFedByLeader ? membersOf(node.configuration) : role.members,
    staleTicks: staleTicks(node),
  });
}

function committedAfter(node: Node, index: number): FetchResponse['entries'] {
  const { log, commitIndex, options } = node;
  if (index < log.baseIndex || index >= commitIndex) return [];
  const batch = log.batchFrom(index + 1, options.batchEntriesMax, options.batchSizeMax);
  return batch.filter((entry) => entry.index <= commitIndex);
}

function pieceFor(node: Node, request: FetchRequest): FetchResponse['snapshot'] {
  if (node.snapshot === null || request.commitIndex >= node.log.baseIndex) return null;
  const snapshot = lend(node, node.snapshot, request);
  const { snapshotIndex, snapshotOffset } = request;
  const resumes = snapshotIndex === snapshot.index && snapshotOffset < snapshot.data.length;
  return pieceOf(snapshot, resumes ? snapshotOffset : 0, node.options);
}

/**
 * The snapshot for a peer, which stays the same until the peer has it. Otherwise, a transfer that
 * takes longer than the time between two snapshots would never end.
 */
function lend(node: Node, newest: Snapshot, { from, commitIndex }: FetchRequest): Snapshot {
  const { loans = [] } = node;
  const lent = loans.find(({ to }) => to === from)?.snapshot;
  const snapshot = lent !== undefined && lent.index > commitIndex ? lent : newest;
  if (snapshot.data.length > node.options.snapshotChunkSize)
    node.loans = [...loans.filter(({ to }) => to !== from), { to: from, snapshot, idleTicks: 0 }];
  return snapshot;
}

/** One tick of a source. A peer that has not asked for so long is done, or has another source. */
export function tickLoans(node: Node, loans: readonly Loan[]): void {
  const kept = loans
    .filter(({ idleTicks }) => idleTicks < node.options.electionTimeoutTicksMax)
    .map(({ to, snapshot, idleTicks }) => ({ to, snapshot, idleTicks: idleTicks + 1 }));
  node.loans = kept.length === 0 ? undefined : kept;
}

/**
 * Ticks since a leader reported a commitIndex that this node has reached, or since the node started.
 * Stale reads report it. It leaves out the time that messages travel. 0 for a leader.
 */
export function staleTicks(node: Node): number {
  return node.role.kind === 'leader' ? 0 : node.unheardTicks;
}

/** Copies the committed entries of the source, and asks for the rest. */
export function handleFetchResponse(node: Node, response: FetchResponse, out: Output): void {
  const { role } = node;
  if (role.kind !== 'read-only') return;
  if (isLateBatch(node, role, response)) role.patience = SLOW_LINK_PATIENCE;
  if (role.source !== response.from) return;
  if (response.upstream.includes(node.id)) {
    // The source copies from us, so both would wait for each other for ever.
    out.events.push({ kind: 'attach-refused', source: response.from });
    // A loop that the operator has not just made ends in the next tick, with another source.
    if (role.unfedTicks === undefined) becomeDetached(node);
    else role.unfedTicks = (role.patience ?? 1) * node.options.electionTimeoutTicksMax;
    return;
  }
  role.silentTicks = 0;
  role.upstream = response.upstream;
  const { commitIndex: before, receiving } = node;
  const piecesBefore = receiving?.received.length ?? 0;
  if (response.snapshot !== null) {
    const { index, dataChecksum } = response.snapshot;
    // The former source encoded the same state differently, so this one cannot continue its pieces.
    if (receiving?.index === index && receiving.dataChecksum !== dataChecksum)
      node.receiving = null;
    adoptTerm(node, response.snapshot.indexTerm, out);
    takePiece(node, response.snapshot, response.from, out);
  }
  takeCommitted(node, response, out);
  const isMore = node.commitIndex < response.commitIndex;
  noteReport(node, response.commitIndex, response.staleTicks);
  // Do not respond to a duplicate with a new request, or each copy would cause two more messages.
  const isNew =
    node.commitIndex > before ||
    node.receiving !== receiving ||
    (node.receiving?.received.length ?? 0) !== piecesBefore;
  judgeSource(node, role, response, isNew);
  if (!isMore && role.patience !== undefined && !isLarge(response)) role.patience = undefined;
  if (isNew && (isMore || (role.patience ?? 1) > 1)) ask(node, role, out);
}

/**
 * Whether a large batch shows that the last timeout came from a slow link: a former source has sent
 * it, or it is a copy. The peer then waits longer and repeats no request. Otherwise, it would leave
 * each source before the next batch arrives, and the copies would fill the link.
 */
function isLateBatch(node: Node, role: ReadOnly, response: FetchResponse): boolean {
  if (role.patience === undefined || !isLarge(response)) return false;
  const isCopy = response.entries.every(({ index }) => index <= node.commitIndex);
  return response.from !== role.source || isCopy;
}

function isLarge({ entries }: FetchResponse): boolean {
  return entries.reduce((size, entry) => size + entrySize(entry), 0) > SMALL_BATCH;
}

/**
 * An answer feeds the peer if it brings something new, or shows that nothing is missing. So the
 * peer leaves a source that hears no leader, such as a removed node, or has a damaged entry.
 */
function judgeSource(node: Node, role: ReadOnly, response: FetchResponse, isNew: boolean): void {
  const { commitIndex, members, staleTicks: age } = response;
  const hearsLeader = members.length > 0 && age < node.options.electionTimeoutTicksMax;
  const isCurrent = hearsLeader && commitIndex === node.commitIndex;
  role.unfedTicks = isNew || isCurrent ? 0 : (role.unfedTicks ?? 0);
  // A source that is not current may know fewer of today's members than we do.
  const kept = isCurrent ? membersOf(node.configuration) : role.members;
  role.members = unionOf(kept, members);
}

function unionOf(one: readonly NodeId[], other: readonly NodeId[]): readonly NodeId[] {
  return [...new Set([...one, ...other])].sort((a, b) => a - b);
}

function takeCommitted(node: Node, { entries, commitIndex }: FetchResponse, out: Output): void {
  const last = entries.at(-1);
  const first = entries.at(0);
  // Skip an answer that would leave a gap.
  if (first === undefined || last === undefined || first.index > node.commitIndex + 1) return;
  adoptTerm(node, last.term, out);
  if (takeEntries(node, entries, out) !== 0) return;
  commitTo(node, Math.min(last.index, commitIndex), out);
}
