// Writes the answers of a node into its mirror, and what they ask for into the world's output.

import type { LogIndex, Message, Output } from '../../../core/index.ts';
import { sanitizedLine, isVoteRequestOfOldIdentity } from '../../index.ts';
import { isFormerSoleVoter } from '../wiped-nodes.ts';
import type { AdapterEntry, AdapterMessage, AdapterOutput } from '../messages.ts';
import type { DerivedOutput } from '../server/output.ts';
import { configurationFrom, fromAdapterEntry, parseRequestId } from '../translate.ts';
import { checkComplete, checkFields } from './declared.ts';
import {
  adoptMembers,
  compareReportedMembers,
  rememberMembers,
  takeReportedMembers,
  takeStoredMembers,
} from './members.ts';
import type { MirroredNode } from './mirror.ts';
import { commandFrom, asNumberedEntries, takeRestored, withoutLog } from './opaque.ts';
import { messageFrom } from './packets.ts';
import { failureOfPanic } from './panic.ts';
import { flagUnreportedEntries, flagRevertedTerm } from './queue-signs.ts';
import { noteResponses } from './responses.ts';
import { takeCommitIndex, takeProgress, takeStatus } from './status.ts';
import { takeViolations } from './violations.ts';
import { processDiagnostics } from './diagnostics.ts';
import { applyMemoryChange, takeWrite } from './writes.ts';

/**
 * Writes a node's queued answers into its mirror and into `out`. `taken`: the message that this call
 * delivered, if any.
 */
export function processAnswers(node: MirroredNode, out: Output, taken?: Message): void {
  const { remote, mirror } = node;
  const { writesAsked } = mirror;
  mirror.newestRequest = Math.max(mirror.newestRequest, taken?.id ?? 0);
  if (mirror.waiting.length > 0) releaseCommits(node, out);
  for (let next = remote.take(); next !== undefined; next = remote.take())
    processAnswer(node, next, out);
  compareReportedMembers(node);
  if (node.role.kind === 'leader' && isFormerSoleVoter(node))
    mirror.notify({ kind: 'former-leader' });
  if (out.write.needed) mirror.writes = [...mirror.writes, mirror.writesAsked - writesAsked];
  noteResponses(node, out, taken);
}

function processAnswer(node: MirroredNode, answer: DerivedOutput, out: Output): void {
  const { mirror } = node;
  checkFields(node, answer);
  const output = mirror.hasLog ? answer : withoutLog(answer);
  const { write, panic, stopped, statusAfterWrite } = output;
  if (mirror.hasStopped) return;
  const status = statusAfterWrite ?? output.status;
  if (panic !== undefined) throw failureOfPanic(node, panic, output);
  processDiagnostics(node, output);
  if (answer.unnamed !== undefined) mirror.notify({ kind: 'unnamed', path: answer.unnamed });
  if (answer.notices !== undefined) for (const notice of answer.notices) mirror.notify(notice);
  if (answer.served !== undefined) mirror.served = [...mirror.served, ...answer.served];
  if (output.violations !== undefined) takeViolations(node, output.violations);
  if (output.raised !== undefined)
    for (const { access } of output.raised) mirror.notify({ kind: 'raised', access });
  if (stopped !== undefined) {
    // The node stops before the rest of this answer is carried out.
    mirror.hasStopped = true;
    const offered = { by: mirror.offeredBy, index: mirror.offeredIndex };
    return mirror.notify({
      kind: 'stopped',
      why: stopped,
      isUnprovoked: !mirror.mayStop,
      ...(!mirror.hasGotOther && { offered }),
    });
  }
  checkComplete(node, output);
  mirror.extent.check(node.id, output);
  const next = node.handedOutIndex + 1;
  const { leaderId } = node;
  let covered = 0;
  if (output.memory !== undefined) {
    for (const change of output.memory) {
      applyMemoryChange(node, change, out);
      covered = change.snapshot?.index ?? covered;
    }
  }
  if (write !== undefined) takeWrite(node, write, out);
  if (write?.snapshot !== undefined && write.diskOnly !== true) covered = write.snapshot.index;
  if (output.storedMembers !== undefined) takeStoredMembers(node, output.storedMembers, out);
  if (status !== undefined) {
    takeStatus(node, status, out);
    takeReportedMembers(node, status);
  }
  flagUnreportedEntries(node, output);
  if (write !== undefined) {
    flagRevertedTerm(node, write);
    const { term = node.currentTerm, vote = node.votedFor, state = mirror.stored.state } = write;
    mirror.stored = mirror.hasLog
      ? { currentTerm: term, votedFor: vote, state, partialState: write.partialState }
      : { ...mirror.stored, state, partialState: write.partialState };
  }
  takeProgress(node, output.progress);
  send(node, output.messages, out.messages);
  send(node, output.messagesAfterWrite, out.messagesAfterWrite);
  if (output.restored !== undefined) takeRestored(node, output.restored, out);
  const committed = mirror.hasLog
    ? withoutCovered(node, output.committed ?? [], next, covered)
    : asNumberedEntries(node, output.applied);
  const awaited =
    statusAfterWrite === undefined ? (mirror.waiting.at(-1)?.write ?? 0) : mirror.writesAsked;
  if (awaited <= mirror.writesDurable) takeCommit(node, status?.commit, committed, out);
  else if (status !== undefined || committed.length > 0) {
    mirror.waiting = [...mirror.waiting, { write: awaited, commit: status?.commit, committed }];
    if (status !== undefined) node.waitingCommit = status.commit;
  }
  processRequestOutcomes(node, output, node.leaderId !== leaderId, out);
  if (output.confirmed !== undefined)
    for (const data of output.confirmed)
      mirror.notify({ kind: 'confirmed', write: commandFrom({ index: 1, term: 1, data }) });
  if (output.returned !== undefined)
    for (const { request, error } of output.returned)
      mirror.notify({ kind: 'returned', request, error: error && sanitizedLine(error) });
  if (output.shutDown !== undefined) mirror.notify({ kind: 'shut-down', ...output.shutDown });
  if (output.wantsSnapshot === true) mirror.wantsSnapshot = true;
  if (output.transferAborted === true && node.role.kind === 'leader') {
    node.role.transfer = null;
    out.events.push({ kind: 'transfer-aborted', target: mirror.transferTarget });
  }
}

/**
 * Filters out the committed entries from `next` up to `covered`, the index of a snapshot that the same answer
 * installs. The snapshot replaces their effect, so they are checked but not applied.
 */
function withoutCovered(
  { mirror }: MirroredNode,
  committed: readonly AdapterEntry[],
  next: LogIndex,
  covered: LogIndex,
): readonly AdapterEntry[] {
  const rest: AdapterEntry[] = [];
  for (let at = 0; at < committed.length; at++) {
    const entry = committed[at];
    if (entry.index > covered || entry.index !== next + at) rest.push(entry);
    else mirror.notify({ kind: 'covered-apply', entry: fromAdapterEntry(0, entry, false) });
  }
  return rest;
}

function send(
  node: MirroredNode,
  messages: readonly AdapterMessage[] | undefined,
  out: Output['messages'],
): void {
  if (messages === undefined) return;
  for (const each of messages) {
    if (!node.mirror.extent.hasNode(each.to)) continue;
    // The cast is safe: `Message` lacks the kind `other`, but the world sends the output as packets, which
    // have it.
    const message = messageFrom(node, each) as Message;
    if (isVoteRequestOfOldIdentity(node, message)) node.mirror.wasHeldBack = true;
    else out.push(message);
  }
}

function releaseCommits(node: MirroredNode, out: Output): void {
  const { mirror } = node;
  const due = mirror.waiting.filter(({ write }) => write <= mirror.writesDurable);
  mirror.waiting = mirror.waiting.slice(due.length);
  for (const { commit, committed } of due) takeCommit(node, commit, committed, out);
}

function takeCommit(
  node: MirroredNode,
  commit: LogIndex | undefined,
  committed: readonly AdapterEntry[],
  out: Output,
): void {
  if (commit !== undefined) takeCommitIndex(node, commit);
  for (const entry of committed) takeCommitted(node, entry, out);
}

/**
 * Queues a committed entry to be applied, and adopts its configuration. If it differs from the entry in the
 * log, the library's version is applied, so that the checks see the difference.
 */
function takeCommitted(node: MirroredNode, committed: AdapterEntry, out: Output): void {
  const { index, members } = committed;
  if (!node.mirror.hasLog) {
    node.handedOutIndex = index;
    return out.committed.push(commandFrom(committed));
  }
  const own = node.log.entryAt(index);
  const wasAdopted = own !== undefined && own.configuration !== null;
  const entry = fromAdapterEntry(node.log.checksumAt(index - 1) ?? 0, committed, wasAdopted);
  out.committed.push(own?.checksum === entry.checksum ? own : entry);
  node.handedOutIndex = index;
  node.commitIndex = Math.max(node.commitIndex, Math.min(index, node.log.lastIndex));
  if (members === undefined) return;
  const configuration = configurationFrom(members);
  if (index <= node.mirror.storedMembersIndex) rememberMembers(node, index, configuration);
  else if (!wasAdopted) {
    adoptMembers(node, index, configuration);
    out.events.push({ kind: 'configuration-adopted', configuration, index });
  }
  out.events.push({ kind: 'configuration-changed', configuration, index });
}

/** Processes an answer's confirmed reads and late rejections. */
function processRequestOutcomes(
  node: MirroredNode,
  output: AdapterOutput,
  hasNewLeader: boolean,
  out: Output,
): void {
  const { remote, mirror } = node;
  for (const { request: name, index: given } of output.reads ?? []) {
    const index = mirror.hasLog ? given : mirror.commandCount;
    // A read that was asked for again may be confirmed more than once.
    const request = remote.endRead(name);
    if (request !== undefined) out.reads.push({ request, ok: true, readIndex: index });
    else mirror.notify({ kind: 'late-read', name, index });
  }
  for (const { call, request: name, why } of output.failed ?? []) {
    const request = call === 'read' ? remote.endRead(name) : parseRequestId(name);
    if (request !== undefined) mirror.notify({ kind: 'failed', request, why });
  }
  if (hasNewLeader) rejectPendingReads(node, out);
}

/**
 * Rejects a node's pending reads after its leader has changed. A library may drop them, and only the host
 * knows their clients.
 */
function rejectPendingReads({ remote, mirror }: MirroredNode, out: Output): void {
  for (const [name, { request, hasBegun }] of remote.reads) {
    if (!hasBegun) continue;
    remote.endRead(name);
    mirror.notify({ kind: 'read-dropped', name, request });
    out.reads.push({ request, ok: false, reason: 'not-leader' });
  }
}
