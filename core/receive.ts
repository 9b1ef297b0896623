// Messages from other nodes: their terms are compared with ours, then the handler for the kind of
// message is called.

import { unreachable } from './assert.ts';
import { handleAppendRequest, refuseStaleAppend } from './append.ts';
import {
  handlePreVoteRequest,
  handlePreVoteResponse,
  handleVoteRequest,
  handleVoteResponse,
  ignoresCandidate,
  reportRefusal,
} from './election.ts';
import type { AppendRequest, AppendResponse, Message, TermMessage } from './messages.ts';
import { leaseBoundTicks, type Node } from './node.ts';
import type { Output } from './output.ts';
import { handleFetchRequest, handleFetchResponse } from './read-only.ts';
import { handleReadRequest, handleReadResponse } from './reads.ts';
import { handleAppendResponse, handleSnapshotResponse } from './replication.ts';
import { handleSnapshotRequest, refuseStaleSnapshot } from './snapshot-receiving.ts';
import { handleTimeoutNow } from './transfer.ts';
import { becomeFollower } from './transitions.ts';
import { NOBODY, type NodeId } from './types.ts';

/** Passes a message to its handler, unless its term shows that it is outdated. */
export function receive(node: Node, message: Message, out: Output): void {
  switch (message.kind) {
    // Most messages are of these two kinds, so they skip the second switch.
    case 'append-request':
      if (passesTermGate(node, message, out)) handleAppendRequest(node, message, out);
      return;
    case 'append-response':
      if (passesTermGate(node, message, out)) handleAppendResponse(node, message, out);
      return;
    case 'read-request':
      return handleReadRequest(node, message, out);
    case 'read-response':
      return handleReadResponse(message, out);
    case 'fetch-request':
      return handleFetchRequest(node, message, out);
    case 'fetch-response':
      return handleFetchResponse(node, message, out);
    default:
      if (passesTermGate(node, message, out)) dispatch(node, message, out);
  }
}

/**
 * Compares the message's term with ours (5.1). A higher term usually makes this node a follower. A
 * request with a lower term is refused, so that its sender learns ours. Anything else with a lower
 * term is dropped. Later handlers can assume equal terms, except for pre-votes and stale vote
 * requests.
 */
function passesTermGate(node: Node, message: TermMessage, out: Output): boolean {
  if (node.options.leaseReads && message.from === node.withheldFor) endLease(node, message);
  const { term } = message;
  if (term === node.currentTerm) return true;
  if (term > node.currentTerm) return joinHigherTerm(node, message, out);
  return passesWithLowerTerm(node, message, out);
}

function passesWithLowerTerm(node: Node, message: TermMessage, out: Output): boolean {
  switch (message.kind) {
    case 'append-request':
      refuseStaleAppend(node, message, out);
      return false;
    case 'vote-request':
    case 'pre-vote-request':
      // Refused by their handlers. The sender may be the only node with a complete log, so it must
      // learn our term.
      return true;
    case 'snapshot-request':
      refuseStaleSnapshot(node, message, out);
      return false;
    case 'vote-response':
    case 'pre-vote-response':
    case 'append-response':
    case 'snapshot-response':
    case 'timeout-now':
      return false;
    default:
      return unreachable(message);
  }
}

function joinHigherTerm(node: Node, message: TermMessage, out: Output): boolean {
  if (hasSendersTerm(message)) keepLease(node, message.from);
  switch (message.kind) {
    case 'pre-vote-request':
      return true;
    case 'pre-vote-response':
      // A granted pre-vote carries the requested term, in which there is no node yet.
      if (!message.granted) becomeFollower(node, message.term, NOBODY, out);
      return message.granted;
    case 'vote-request':
      if (ignoresCandidate(node, message)) {
        reportRefusal(message, 'hears-leader', out);
        return false;
      }
      becomeFollower(node, message.term, NOBODY, out);
      return true;
    case 'append-request':
    case 'vote-response':
    case 'append-response':
    case 'snapshot-request':
    case 'snapshot-response':
    case 'timeout-now':
      becomeFollower(node, message.term, NOBODY, out);
      return true;
    default:
      return unreachable(message);
  }
}

/**
 * A late response takes this node into a term that may have no leader yet, while a lease still runs.
 * One from its own leader shows that the lease has ended. Source: thesis section 6.4.1.
 */
function keepLease(node: Node, from: NodeId): void {
  if (!node.options.leaseReads || from === node.leaderId) return;
  // That leader was elected after all earlier leases had ended.
  if (node.leaderId !== NOBODY) node.withheldFor = node.leaderId;
  node.withheldTicks = leaseBoundTicks(node);
}

/** So does a later response of that leader, in a newer term. */
function endLease(node: Node, message: TermMessage): void {
  if (message.term < node.currentTerm || !hasSendersTerm(message)) return;
  node.withheldFor = NOBODY;
  node.withheldTicks = 0;
}

/** Whether this is a response with the term that its sender is in. A granted pre-vote has the next. */
function hasSendersTerm(message: TermMessage): boolean {
  return message.kind === 'pre-vote-response'
    ? !message.granted
    : message.kind.endsWith('-response');
}

function dispatch(
  node: Node,
  message: Exclude<TermMessage, AppendRequest | AppendResponse>,
  out: Output,
): void {
  switch (message.kind) {
    case 'pre-vote-request':
      return handlePreVoteRequest(node, message, out);
    case 'pre-vote-response':
      return handlePreVoteResponse(node, message, out);
    case 'vote-request':
      return handleVoteRequest(node, message, out);
    case 'vote-response':
      return handleVoteResponse(node, message, out);
    case 'snapshot-request':
      return handleSnapshotRequest(node, message, out);
    case 'snapshot-response':
      return handleSnapshotResponse(node, message, out);
    case 'timeout-now':
      return handleTimeoutNow(node, message, out);
    default:
      return unreachable(message);
  }
}
