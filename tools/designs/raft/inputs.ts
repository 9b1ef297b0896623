// Where a start, a tick and a message go.

import type { Call } from '../../../sim/protocol/index.ts';
import { apply } from './apply.ts';
import {
  campaign,
  countVotes,
  found,
  ignores,
  maybeResume,
  takeVote,
  takeVoteRequest,
} from './election.ts';
import { follow, refuse, takeChunk, takeEntries } from './follower.ts';
import { lead, tickLeader } from './leader.ts';
import { isMember } from './members.ts';
import type { Message } from './messages.ts';
import type { Node } from './node.ts';
import { takeResponse } from './replication.ts';

export function start(node: Node, { joins = false, members, snapshot }: Call<'start'>): void {
  const { on, log } = node;
  if (on.has('snapshot-extra') && snapshot !== undefined && snapshot.extra === undefined) {
    throw new Error('the snapshot has lost its extra data');
  }
  if (on.has('first-entry') && !joins && node.term === 0 && log.last.index === 0) {
    log.append([{ index: 1, term: 1, kind: 'configuration', members }]);
    node.hard = { ...node.hard, term: 1 };
    node.store({ entries: log.after(0) });
  }
  if (on.has('founder') && !joins && node.term === 0) found(node);
  if (on.has('resumes')) maybeResume(node);
  if (on.has('pre-vote-at-start')) campaign(node);
}

export function checkTimers(node: Node): void {
  if (node.role.kind === 'leader') tickLeader(node, node.role);
  else if (node.now - node.timerStartedAt >= node.electionTimeout) campaign(node);
}

/** Follows every input. */
export function advance(node: Node): void {
  countVotes(node);
  if (node.role.kind === 'leader') lead(node, node.role);
  const { members } = node;
  apply(node);
  if (node.members !== members) advance(node);
}

export function receive(node: Node, message: Message): void {
  if ('forced' in message && ignores(node, message)) return;
  if (message.term > node.term && bringsTerm(node, message)) {
    node.enterTerm(message.term);
    node.become({ kind: 'follower' });
  }
  const isCurrent = message.term === node.term;
  switch (message.kind) {
    case 'pre-vote-request':
    case 'vote-request':
      return takeVoteRequest(node, message);
    case 'pre-vote-response':
    case 'vote-response':
      return takeVote(node, message);
    case 'append-request':
    case 'snapshot-request':
      if (!isCurrent) return refuse(node, { ...message, serial: 0 });
      follow(node, message.from);
      return 'entries' in message ? takeEntries(node, message) : takeChunk(node, message);
    case 'append-response':
    case 'log-end':
    case 'snapshot-response':
      if (isCurrent && node.role.kind === 'leader') takeResponse(node, node.role, message);
      return;
    case 'timeout-now':
      if (isCurrent) campaign(node, true);
      return;
    case 'greeting':
      return;
  }
}

/** A pre-vote is about a term that has not begun, and a removed node must not depose a leader. */
function bringsTerm({ members }: Node, message: Message): boolean {
  if (message.kind === 'pre-vote-response') return message.refused;
  if (message.kind === 'append-response' || message.kind === 'snapshot-response')
    return isMember(members, message.from);
  return message.kind !== 'pre-vote-request';
}
