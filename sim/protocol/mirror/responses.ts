// Matches a library's responses to their requests, and derives events for rejections. Silence is no
// rejection, because a node with blocking storage responds only after its write.

import {
  type AppendRequest,
  type CoreEvent,
  type Message,
  type Node,
  NOBODY,
  type Output,
  type VoteRefusal,
} from '../../../core/index.ts';
import { withPossibleReasons } from '../../index.ts';
import type { MirroredNode } from './mirror.ts';

/** Some requests are never answered, so only the last ones are remembered. */
const UNANSWERED_MAX = 16;

type AnyVoteRequest = Extract<Message, { lastLogIndex: number }>;

const UNNAMED_REASON = 'a reason of its own';
const VOTE_REFUSALS: readonly VoteRefusal[] = ['stale-term', 'hears-leader', 'voted', 'log-behind'];

const RESPONSE_TO = new Map<Message['kind'], Message['kind']>([
  ['pre-vote-request', 'pre-vote-response'],
  ['vote-request', 'vote-response'],
  ['append-request', 'append-response'],
  ['snapshot-request', 'snapshot-response'],
  ['read-request', 'read-response'],
]);
const RESPONSES = new Set(RESPONSE_TO.values());

/**
 * Gives each response in `out` the id of its request, and records rejections. `taken`: the message that this
 * call delivered, if any.
 */
export function noteResponses(node: MirroredNode, out: Output, taken?: Message): void {
  let open = taken !== undefined && RESPONSE_TO.has(taken.kind) ? taken : undefined;
  open = noteResponsesIn(out.messagesAfterWrite, node, out, open);
  open = noteResponsesIn(out.messages, node, out, open);
  const { mirror } = node;
  if (open === undefined) return;
  mirror.unanswered = [...mirror.unanswered.slice(1 - UNANSWERED_MAX), open];
}

/** Returns the request `taken` if it still has no response. */
function noteResponsesIn(
  { items, count }: Output['messages'],
  node: MirroredNode,
  out: Output,
  taken: Message | undefined,
): Message | undefined {
  let open = taken;
  for (let offset = 0; offset < count; offset++) {
    const response = items[offset];
    if (!RESPONSES.has(response.kind)) continue;
    const isPrompt = open !== undefined && fitsAsResponse(response, open);
    const request = isPrompt ? open : takeUnansweredRequest(node, response);
    if (isPrompt) open = undefined;
    if (request === undefined) continue;
    response.id = request.id;
    noteRefusal(node, request, response, out);
  }
  return open;
}

function fitsAsResponse(response: Message, { kind, from }: Message): boolean {
  if (response.to !== from) return false;
  const isOfLog = kind === 'snapshot-request' || kind === 'append-request';
  return (
    response.kind === RESPONSE_TO.get(kind) || (isOfLog && response.kind === 'append-response')
  );
}

/**
 * Removes and returns the request that a late response answers: the oldest that fits and has the response's
 * term, or else the newest that fits.
 */
function takeUnansweredRequest({ mirror }: MirroredNode, response: Message): Message | undefined {
  const fitting = mirror.unanswered.filter((request) => fitsAsResponse(response, request));
  const request = fitting.find((one) => termOf(one) === termOf(response)) ?? fitting.at(-1);
  mirror.unanswered = mirror.unanswered.filter((other) => other !== request);
  return request;
}

function termOf(message: Message): number {
  return 'term' in message ? message.term : 0;
}

function noteRefusal(
  node: Node,
  request: Message,
  response: Message | undefined,
  out: Output,
): void {
  if (request.kind === 'append-request') {
    if (response?.kind !== 'append-response' || response.success) return;
    const { from: leader, term } = request;
    const reason = term < response.term ? 'stale-term' : 'log-mismatch';
    const event: CoreEvent = {
      kind: 'append-refused',
      leader,
      reason,
      index: response.rejectedIndex,
    };
    const isCertain = reason === 'stale-term' || lacksPreviousEntry(node, request);
    out.events.push(withPossibleReasons(event, isCertain ? [reason] : [reason, UNNAMED_REASON]));
  } else if (request.kind === 'vote-request' || request.kind === 'pre-vote-request') {
    if (response !== undefined && 'granted' in response && response.granted) return;
    const { from: candidate, term, lastLogIndex, lastLogTerm } = request;
    // The state of a later term says nothing about why the node rejected the request.
    const hasMovedOn = response?.kind === 'vote-response' && response.term < node.currentTerm;
    const event: CoreEvent = {
      kind: 'vote-refused',
      candidate,
      term,
      reason: hasMovedOn ? 'unknown' : reasonOf(node, request),
      pre: request.kind === 'pre-vote-request',
      lastLogIndex,
      lastLogTerm,
    };
    out.events.push(
      withPossibleReasons(event, hasMovedOn ? VOTE_REFUSALS : voteReasonsOf(node, request)),
    );
  }
}

/** Whether the log fails the consistency check. If it passes, it may have changed since a late rejection. */
function lacksPreviousEntry({ log }: Node, { prevLogIndex, prevLogTerm }: AppendRequest): boolean {
  return prevLogIndex >= log.baseIndex && log.termAt(prevLogIndex) !== prevLogTerm;
}

/**
 * Every reason that a node in this state may have had to reject a vote. Libraries check them in different
 * orders, so a candidate that is behind may never have had its log looked at:
 *   1. n2 misses some entries, and asks n1 for a pre-vote.
 *   2. n1 still names its leader, and rejects the request.
 *   3. A library that forgets to compare logs would send the same response.
 */
function voteReasonsOf(node: Node, request: AnyVoteRequest): readonly string[] {
  const { currentTerm, votedFor, leaderId, role, options } = node;
  const { kind, from, term } = request;
  const required = reasonOf(node, request);
  if (required === 'stale-term') return [required];
  const hasVoted = term === currentTerm && votedFor !== NOBODY && votedFor !== from;
  // A node that protects a leader stays in its term. After a restart, it may keep the promise of a lease.
  const mayHearLeader =
    leaderId !== NOBODY ||
    role.kind === 'leader' ||
    (kind === 'vote-request' ? term > currentTerm : options.leaseReads);
  return [
    ...(hasVoted ? ['voted'] : []),
    ...(required === 'log-behind' ? [required] : []),
    ...(mayHearLeader ? ['hears-leader'] : []),
    ...(required === 'unknown' ? [UNNAMED_REASON] : []),
  ];
}

/** The reason for which Raft requires this vote request to be rejected, or `unknown` if there is none. */
function reasonOf(
  { currentTerm, votedFor, log }: Node,
  { kind, from, term, lastLogIndex, lastLogTerm }: AnyVoteRequest,
): VoteRefusal {
  if (term < currentTerm) return 'stale-term';
  const isBehind =
    lastLogTerm < log.lastTerm || (lastLogTerm === log.lastTerm && lastLogIndex < log.lastIndex);
  if (isBehind) return 'log-behind';
  // An earlier vote does not explain a rejected pre-vote, whose term may be the candidate's current or next
  // one.
  if (kind === 'pre-vote-request') return 'unknown';
  return term === currentTerm && votedFor !== NOBODY && votedFor !== from ? 'voted' : 'unknown';
}
