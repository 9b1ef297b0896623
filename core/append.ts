// The follower's side of log replication (paper 5.3): it checks that the leader's entries continue
// its own log, replaces conflicting ones, and acknowledges what is durable.

import { assert } from './assert.ts';
import { commitTo } from './commit.ts';
import { adoptConfiguration, rollBackConfigurations } from './configuration-history.ts';
import { checksumAfter, type Entry } from './entry.ts';
import type { AppendRefusal, AppendRequest } from './messages.ts';
import type { Node } from './node.ts';
import type { Output } from './output.ts';
import { noteReport } from './staleness.ts';
import { becomeFollower } from './transitions.ts';
import type { LogIndex } from './types.ts';

/**
 * Follows the term's leader and appends its entries. Requests of older terms were refused before.
 */
export function handleAppendRequest(node: Node, request: AppendRequest, out: Output): void {
  assert(node.role.kind !== 'leader', 'a term has one leader', request.from);
  if (node.role.kind === 'leader') return;
  // A candidate learns that another node won its term. It keeps its vote (5.2).
  becomeFollower(node, request.term, request.from, out);
  node.electionElapsed = 0;

  const refusal = checkPrevious(node, request);
  if (refusal !== 'none') {
    noteReport(node, request.leaderCommit, 0);
    refuseAppend(node, request, refusal, request.prevLogIndex, out);
    return;
  }
  const corruptIndex = takeEntries(node, request.entries, out);
  if (corruptIndex !== 0) {
    noteReport(node, request.leaderCommit, 0);
    out.events.push({ kind: 'checksum-mismatch', leader: request.from, index: corruptIndex });
    refuseAppend(node, request, 'checksum-mismatch', corruptIndex, out);
    return;
  }
  // After the last entry of this request, our log may differ from the leader's.
  const matched = request.prevLogIndex + request.entries.length;
  commitTo(node, Math.min(request.leaderCommit, matched), out);
  noteReport(node, request.leaderCommit, 0);
  acknowledge(node, request, matched, out);
}

/** Refuses a request of an older term, so that its sender learns ours (5.1). */
export function refuseStaleAppend(node: Node, request: AppendRequest, out: Output): void {
  refuseAppend(node, request, 'stale-term', request.prevLogIndex, out);
}

function checkPrevious(node: Node, request: AppendRequest): AppendRefusal {
  const { log } = node;
  const { prevLogIndex, prevLogTerm, prevLogChecksum } = request;
  // The snapshot covers this index, so the entry there is committed and therefore equal.
  if (prevLogIndex < log.baseIndex) return 'none';
  if (!log.holds(prevLogIndex, prevLogTerm)) return 'log-mismatch';
  return log.checksumAt(prevLogIndex) === prevLogChecksum ? 'none' : 'checksum-mismatch';
}

/**
 * Appends missing entries and replaces conflicting ones. Equal entries stay, and so do those after
 * the request's last entry, because the request may be late. Stops at an entry with a wrong
 * checksum and returns its index. Returns 0 if there is none.
 */
export function takeEntries(node: Node, entries: readonly Entry[], out: Output): LogIndex {
  // V8 inlines a function this small, so a heartbeat makes no call.
  return entries.length === 0 ? 0 : takeEach(node, entries, out);
}

function takeEach(node: Node, entries: readonly Entry[], out: Output): LogIndex {
  const { log } = node;
  for (let at = 0; at < entries.length; at++) {
    const entry = entries[at];
    if (entry.index <= log.baseIndex) continue;
    const known = log.entryAt(entry.index);
    if (known !== undefined && known.term === entry.term) {
      if (known.checksum !== entry.checksum) return entry.index;
      continue;
    }
    if (known !== undefined) cutOffFrom(node, entry.index, out);
    if (entry.checksum !== checksumAfter(log.lastChecksum, entry)) return entry.index;
    log.append(entry);
    out.logChangedFrom(entry.index);
    // A node uses the newest configuration in its log, committed or not (section 6).
    if (entry.configuration !== null) {
      adoptConfiguration(node, entry.index, entry.configuration, out);
    }
  }
  return 0;
}

/** Removes the conflicting end of the log (5.3). */
function cutOffFrom(node: Node, index: LogIndex, out: Output): void {
  assert(index > node.commitIndex, 'committed entries are never truncated', index);
  node.log.truncateFrom(index);
  node.stableIndex = Math.min(node.stableIndex, index - 1);
  out.logChangedFrom(index);
  rollBackConfigurations(node, index, out);
}

/**
 * Acknowledges that the logs are equal up to `matched`. If those entries are not durable yet, the
 * response waits for the write. A heartbeat never waits, or a node with a slow disk would seem to
 * have failed. Its response claims only what is durable now.
 */
function acknowledge(node: Node, request: AppendRequest, matched: LogIndex, out: Output): void {
  const termIsDurable = node.stableTerm === node.currentTerm;
  const leavesAtOnce =
    termIsDurable && (matched <= node.stableIndex || request.entries.length === 0);
  const queue = leavesAtOnce ? out.messages : out.messagesAfterWrite;
  queue.push({
    kind: 'append-response',
    from: node.id,
    to: request.from,
    id: request.id,
    term: node.currentTerm,
    success: true,
    matchIndex: leavesAtOnce ? Math.min(matched, node.stableIndex) : matched,
    refusal: 'none',
    rejectedIndex: 0,
    hintIndex: 0,
    hintTerm: 0,
    round: request.round,
  });
}

/** Whether a refusal need not wait for a snapshot that is being written. It promises nothing. */
function keepsContact({ stableTerm, currentTerm }: Node): boolean {
  return stableTerm === currentTerm;
}

function refuseAppend(
  node: Node,
  request: AppendRequest,
  refusal: AppendRefusal,
  index: LogIndex,
  out: Output,
): void {
  out.events.push({ kind: 'append-refused', leader: request.from, reason: refusal, index });
  const hintIndex = node.log.lastIndexWithTermAtMost(request.prevLogIndex, request.prevLogTerm);
  (keepsContact(node) ? out.messages : out.messagesAfterWrite).push({
    kind: 'append-response',
    from: node.id,
    to: request.from,
    id: request.id,
    term: node.currentTerm,
    success: false,
    matchIndex: 0,
    refusal,
    rejectedIndex: request.prevLogIndex,
    hintIndex,
    hintTerm: node.log.termAt(hintIndex) ?? 0,
    // Rounds count within a term. If the sender leads again, it has not asked for this round yet.
    round: refusal === 'stale-term' ? 0 : request.round,
  });
}
