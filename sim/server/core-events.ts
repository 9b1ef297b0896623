// Keeps each node's latest rejections, campaigns and step-downs, so that a report can explain a lack of
// progress.

import type { CoreEvent, Node } from '../../core/index.ts';
import { appendBounded } from '../common/latest.ts';
import { internalStateOf } from '../common/node-view.ts';
import type { Server, VoteRefused } from './server.ts';

/** How many of a node's latest campaigns are kept. Each round of pre-votes counts as one. */
const CAMPAIGNS_KEPT = 8;

/** Remembers an event, at the end of the call that it happened in. */
export function rememberEvent(server: Server, event: CoreEvent, now: number): void {
  const { core } = server;
  const { kind } = event;
  if (kind === 'vote-refused') {
    if (core !== null) server.voteRefusals.set(event.candidate, voteRefusedBy(core, event, now));
  } else if (kind === 'append-refused') {
    const { leader, reason, index } = event;
    server.appendRefused = { tick: now, leader, reason, index };
  } else if (kind === 'stepped-down') {
    server.steppedDown = { tick: now, reason: event.reason };
  } else if (kind === 'transfer-aborted') {
    server.transferAborted = { tick: now, target: event.target };
  } else if (kind === 'campaign-started') {
    server.campaigns = appendBounded(server.campaigns, now, CAMPAIGNS_KEPT);
    server.campaigned = { tick: now, term: event.term, pre: event.pre, isOrdered: false };
  }
}

/** Describes a rejected vote, with the voter's state at the time of the rejection. */
function voteRefusedBy(
  core: Node,
  event: Extract<CoreEvent, { kind: 'vote-refused' }>,
  tick: number,
): VoteRefused {
  const { reason, term, pre, lastLogIndex, lastLogTerm } = event;
  // No object spread here, for speed: some random runs reject a vote in every tick.
  return {
    tick,
    reason,
    term,
    pre,
    theirs: { index: lastLogIndex, term: lastLogTerm },
    ours: { index: core.log.lastIndex, term: core.log.lastTerm },
    refuser: core.id,
    ownTerm: core.currentTerm,
    asksAhead: pre && internalStateOf(core) !== undefined,
    votedFor: core.votedFor,
    leader: core.role.kind === 'leader' ? core.id : core.leaderId,
    leads: core.role.kind === 'leader',
    unheardTicks: core.electionElapsed,
    patienceTicks: core.options.electionTimeoutTicksMin,
  };
}
