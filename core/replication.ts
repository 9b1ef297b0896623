// The leader's side of log replication (paper 5.3): what it sends to a peer, and what it learns
// from the answers. While it does not know where the logs agree, it sends one request at a time
// (probe). After that, it sends requests without waiting for answers, up to a window (thesis
// 10.2.1). If the peer refuses a request, the leader probes again. A peer that needs entries which
// the log no longer has first gets a snapshot (section 7).

import { assert } from './assert.ts';
import { advanceCommitIndex } from './commit.ts';
import type { Entry } from './entry.ts';
import type { AppendResponse, SnapshotResponse } from './messages.ts';
import type { CatchUp, Leader, Node, PeerProgress, SendSnapshot } from './node.ts';
import { lastIndexFor } from './non-voter-barrier.ts';
import type { Output } from './output.ts';
import { noteTransfer } from './rejoining.ts';
import { isCostly, isLost } from './resending.ts';
import { beginSnapshot, isBehindLog, isOutdated, sendPiece } from './snapshot-sending.ts';
import type { LogIndex, NodeId } from './types.ts';

const NOTHING: readonly Entry[] = [];
/** A window of so many requests is cheap enough to repeat after each refusal. */
const SMALL_WINDOW = 8;

/**
 * Sends `peer` everything it may receive now: nothing if it is up to date or has to answer first.
 */
export function feedPeer(node: Node, leader: Leader, peer: NodeId, out: Output): void {
  const progress = progressOf(node, leader, peer);
  if (progress === undefined) return;
  if (progress.flow === 'replicate') {
    const last = lastIndexFor(node, peer);
    const window = windowOf(node, leader, peer);
    while ((leader.nextIndex[peer] ?? 1) <= last && progress.inflight.length < window) {
      sendEntries(node, leader, peer, progress, out);
    }
    return;
  }
  if (progress.paused) return;
  if (progress.flow === 'snapshot') sendPiece(node, leader, peer, progress, out);
  else sendEntries(node, leader, peer, progress, out);
  progress.paused = true;
}

/**
 * How many requests may be unanswered. After a refusal, a large window starts small and grows with
 * each acknowledged entry. If requests overtake each other, the answers to one window begin and end
 * several probes, and a whole window after each of them would multiply the messages.
 */
function windowOf({ options }: Node, leader: Leader, peer: NodeId): number {
  const refusedAt = leader.refusedAt?.[peer];
  if (refusedAt === undefined) return options.inflightMax;
  const gained = Math.max(0, (leader.matchIndex[peer] ?? 0) - refusedAt);
  return Math.min(options.inflightMax, SMALL_WINDOW + gained);
}

/**
 * Sends `peer` a message whether or not there is anything new. In `probe` and `snapshot`, it
 * repeats the last request, because that request or its answer may be lost. In `replicate`, it
 * sends an append-request without entries that continues the last one, so the peer refuses it if an
 * earlier request was lost.
 */
export function sendHeartbeat(node: Node, leader: Leader, peer: NodeId, out: Output): void {
  const progress = progressOf(node, leader, peer);
  if (progress === undefined) return;
  if (progress.flow === 'snapshot') {
    sendPiece(node, leader, peer, progress, out);
  } else if (progress.flow === 'probe') {
    sendEntries(node, leader, peer, progress, out);
    progress.paused = true;
  } else {
    sendAppendRequest(node, leader, peer, progress, NOTHING, out);
  }
}

/**
 * Sends an append-request without entries, whose response does not wait for the peer's disk. Like
 * any heartbeat, it is refused if the peer lacks entries that it should have by now.
 */
export function sendEmptyRequest(node: Node, leader: Leader, peer: NodeId, out: Output): void {
  const progress = progressOf(node, leader, peer);
  if (progress === undefined || progress.flow === 'snapshot') return;
  const after = progress.flow === 'probe' ? node.log.lastIndex : undefined;
  sendAppendRequest(node, leader, peer, progress, NOTHING, out, after);
}

/** The progress of a peer. If the log no longer has what the peer needs next, a snapshot begins. */
function progressOf(node: Node, leader: Leader, peer: NodeId): PeerProgress | undefined {
  const progress = leader.peers[peer];
  if (progress === undefined) return undefined;
  const begins =
    progress.flow === 'snapshot'
      ? isOutdated(node, leader, peer, progress)
      : isBehindLog(node, leader.nextIndex[peer] ?? 1);
  return begins ? beginSnapshot(node, leader, peer, progress) : progress;
}

/** Sends one batch that starts at nextIndex. It may be empty. */
function sendEntries(
  node: Node,
  leader: Leader,
  peer: NodeId,
  progress: PeerProgress,
  out: Output,
): void {
  const { batchEntriesMax, batchSizeMax } = node.options;
  const next = leader.nextIndex[peer] ?? 1;
  const count = Math.min(batchEntriesMax, lastIndexFor(node, peer) - next + 1);
  const entries = count <= 0 ? NOTHING : node.log.batchFrom(next, count, batchSizeMax);
  // A probe is repeated with each heartbeat, and each read causes one.
  if (progress.flow === 'probe' && isCostly(entries)) {
    sendAppendRequest(node, leader, peer, progress, NOTHING, out);
    return;
  }
  sendAppendRequest(node, leader, peer, progress, entries, out);
  if (progress.flow === 'replicate' && entries.length > 0) {
    const lastSent = next + entries.length - 1;
    leader.nextIndex[peer] = lastSent + 1;
    progress.inflight.push(lastSent);
  }
}

function sendAppendRequest(
  node: Node,
  leader: Leader,
  peer: NodeId,
  progress: PeerProgress,
  entries: readonly Entry[],
  out: Output,
  after?: LogIndex,
): void {
  const prevLogIndex = after ?? (leader.nextIndex[peer] ?? 1) - 1;
  const prevLogTerm = node.log.termAt(prevLogIndex);
  const prevLogChecksum = node.log.checksumAt(prevLogIndex);
  assert(
    prevLogTerm !== undefined,
    'the leader has the entry before the ones it sends',
    prevLogIndex,
  );
  progress.silentTicks = 0;
  out.messages.push({
    kind: 'append-request',
    from: node.id,
    to: peer,
    id: 0,
    term: node.currentTerm,
    prevLogIndex,
    prevLogTerm: prevLogTerm ?? 0,
    prevLogChecksum: prevLogChecksum ?? 0,
    entries,
    leaderCommit: node.commitIndex,
    round: leader.round,
  });
}

/** Notes what the peer has, and sends what it needs next. Late copies change nothing. */
export function handleAppendResponse(node: Node, response: AppendResponse, out: Output): void {
  const leader = node.role;
  if (leader.kind !== 'leader') return;
  const progress = leader.peers[response.from];
  if (progress === undefined) return;
  noteContact(leader, response.from, response.round);
  if (response.success) {
    takeMatch(node, leader, progress, response, out);
  } else if (recordMismatch(node, leader, progress, response)) {
    feedPeer(node, leader, response.from, out);
  }
}

/** Sends the next piece, or entries after the last one. Late copies change nothing. */
export function handleSnapshotResponse(node: Node, response: SnapshotResponse, out: Output): void {
  const leader = node.role;
  if (leader.kind !== 'leader') return;
  const progress = leader.peers[response.from];
  if (progress === undefined) return;
  noteContact(leader, response.from, response.round);
  if (response.matchIndex > 0) {
    takeMatch(node, leader, progress, response, out);
  } else if (progress.flow === 'snapshot') {
    takeOffset(node, leader, progress, response, out);
  }
  // The peer is there, so the log is kept from now on, for a snapshot that it still continues.
  const now = progressOf(node, leader, response.from);
  if (now?.flow === 'snapshot') noteTransfer(node, leader, response.from, now);
}

function takeOffset(
  node: Node,
  leader: Leader,
  progress: SendSnapshot,
  response: SnapshotResponse,
  out: Output,
): void {
  const { snapshot } = progress;
  const isAwaited =
    response.index === snapshot.index && response.answeredOffset === progress.offset;
  const isStillWriting = response.offset > 0 && response.offset === snapshot.data.length;
  if (!isAwaited || isStillWriting) return;
  const { offset } = progress;
  const size = Math.min(snapshot.data.length - offset, node.options.snapshotChunkSize);
  const mayBeOvertaken = response.offset === offset && isCostly(size);
  if (mayBeOvertaken && !isLost(node, leader, response.from, `${snapshot.index} ${offset}`)) return;
  progress.offset = response.offset;
  progress.paused = false;
  feedPeer(node, leader, response.from, out);
}

/**
 * The server could not reach a peer, so what is in flight may be lost. A leader then sends it one
 * request at a time until it answers. A wrong report does no harm.
 */
export function reportUnreachable({ role }: Node, peer: NodeId): void {
  if (role.kind !== 'leader') return;
  const known = role.peers[peer];
  if (known?.flow !== 'replicate') return;
  role.nextIndex[peer] = 1 + (role.matchIndex[peer] ?? 0);
  role.peers[peer] = {
    flow: 'probe',
    silentTicks: known.silentTicks,
    catchUp: known.catchUp,
    paused: false,
  };
}

function noteContact(leader: Leader, peer: NodeId, round: number): void {
  leader.contacted[peer] = true;
  if (round > (leader.answeredRound[peer] ?? 0)) leader.answeredRound[peer] = round;
}

function takeMatch(
  node: Node,
  leader: Leader,
  progress: PeerProgress,
  response: AppendResponse | SnapshotResponse,
  out: Output,
): void {
  if (recordMatch(node, leader, progress, response)) advanceCommitIndex(node, leader, out);
  if (progress.catchUp !== null) noteRound(node, leader, response.from, progress.catchUp, out);
  feedPeer(node, leader, response.from, out);
}

/** Ends a learner's round once it has what the leader had when it began (thesis 4.2.1). */
function noteRound(
  node: Node,
  leader: Leader,
  learner: NodeId,
  catchUp: CatchUp,
  out: Output,
): void {
  if ((leader.matchIndex[learner] ?? 0) < catchUp.target) return;
  const wasCaughtUp = catchUp.isCaughtUp;
  catchUp.rounds += 1;
  catchUp.isCaughtUp = catchUp.ticks < node.options.electionTimeoutTicksMin;
  catchUp.target = node.log.lastIndex;
  catchUp.ticks = 0;
  if (catchUp.isCaughtUp && !wasCaughtUp) {
    out.events.push({ kind: 'learner-caught-up', learner, rounds: catchUp.rounds });
  }
}

/**
 * Notes up to where a peer's log is durable and equals ours. Returns whether we knew less before.
 */
function recordMatch(
  node: Node,
  leader: Leader,
  progress: PeerProgress,
  { from, matchIndex }: AppendResponse | SnapshotResponse,
): boolean {
  assert(matchIndex <= node.log.lastIndex, 'a peer acknowledges only what we sent', matchIndex);
  const before = leader.matchIndex[from] ?? 0;
  // Answers can overtake each other, but what a peer has acknowledged stays durable there.
  const match = Math.max(before, matchIndex);
  leader.matchIndex[from] = match;
  if (progress.flow === 'replicate') {
    const { inflight } = progress;
    while (inflight.length > 0 && inflight[0] <= match) inflight.shift();
    leader.nextIndex[from] = Math.max(leader.nextIndex[from] ?? 1, match + 1);
    return match > before;
  }
  // An overtaken answer must not end a probe, or each one would send a whole window again.
  if (progress.flow === 'probe' && matchIndex < before) return false;
  leader.nextIndex[from] = match + 1;
  // A late answer must not end the transfer of a snapshot while the peer needs entries that our log
  // has lost.
  const needsSnapshot =
    progress.flow === 'snapshot' && match < progress.snapshot.index && isBehindLog(node, match + 1);
  if (!needsSnapshot) {
    const { silentTicks, catchUp } = progress;
    leader.peers[from] = { flow: 'replicate', silentTicks, catchUp, inflight: [] };
  }
  return match > before;
}

/**
 * Moves nextIndex back to where the logs can agree. Returns whether there is something new to send.
 */
function recordMismatch(
  node: Node,
  leader: Leader,
  progress: PeerProgress,
  response: AppendResponse,
): boolean {
  const { from, refusal, rejectedIndex } = response;
  if (refusal !== 'log-mismatch' || progress.flow === 'snapshot') return false;
  const match = leader.matchIndex[from] ?? 0;
  const next = leader.nextIndex[from] ?? 1;
  const isLate = progress.flow === 'probe' ? rejectedIndex !== next - 1 : rejectedIndex <= match;
  if (isLate) return false;
  if (progress.flow === 'replicate' && mayStillArrive(node, leader, response)) return false;
  const isLargeWindow = progress.flow === 'replicate' && node.options.inflightMax > SMALL_WINDOW;
  if (isLargeWindow) (leader.refusedAt ??= [])[from] = match;
  leader.nextIndex[from] = Math.max(match, lastPossibleMatch(node, response)) + 1;
  const { silentTicks, catchUp } = progress;
  leader.peers[from] = { flow: 'probe', silentTicks, catchUp, paused: false };
  return true;
}

/** Whether the refused request may only have overtaken a large one. */
function mayStillArrive(node: Node, leader: Leader, response: AppendResponse): boolean {
  const { log } = node;
  const { from, hintIndex, rejectedIndex } = response;
  if (hintIndex < log.baseIndex) return false;
  const count = Math.min(rejectedIndex, log.lastIndex) - hintIndex;
  const missing = count > 0 ? log.batchFrom(hintIndex + 1, count, Infinity) : NOTHING;
  return isCostly(missing) && !isLost(node, leader, from, `${hintIndex}`);
}

/** The highest index at which our log can agree with that of a peer that refused a request. */
function lastPossibleMatch({ log }: Node, response: AppendResponse): LogIndex {
  const { rejectedIndex, hintIndex, hintTerm } = response;
  // The logs differ where ours begins, so nothing in it can help. The next index falls below the
  // log, which starts a snapshot.
  if (rejectedIndex <= log.baseIndex) return Math.min(hintIndex, log.baseIndex - 1);
  // At or before the hint, the peer has no entry of a higher term than the hint's (5.3).
  return log.lastIndexWithTermAtMost(Math.min(hintIndex, rejectedIndex - 1), hintTerm);
}
