// What a server remembers of the things its node said, for reports that explain why something did
// not happen.

import type { CoreEvent, Node } from '../../core/index.ts';
import { withLatest } from '../common/latest.ts';
import { insideOf } from '../common/node-view.ts';
import type { Server, VoteRefused } from './server.ts';

/** Campaigns of a node that are remembered; each round of pre-votes counts as one. */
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
    server.campaigns = withLatest(server.campaigns, now, CAMPAIGNS_KEPT);
    server.campaigned = { tick: now, term: event.term, pre: event.pre, isOrdered: false };
  }
}

/** What there is to know of a refused vote, looked at while the refuser is still as it was. */
function voteRefusedBy(
  core: Node,
  event: Extract<CoreEvent, { kind: 'vote-refused' }>,
  tick: number,
): VoteRefused {
  const { reason, term, pre, lastLogIndex, lastLogTerm } = event;
  // Field by field, because some random runs refuse a vote in every tick.
  return {
    tick,
    reason,
    term,
    pre,
    theirs: { index: lastLogIndex, term: lastLogTerm },
    ours: { index: core.log.lastIndex, term: core.log.lastTerm },
    refuser: core.id,
    ownTerm: core.currentTerm,
    asksAhead: pre && insideOf(core) !== undefined,
    votedFor: core.votedFor,
    leader: core.role.kind === 'leader' ? core.id : core.leaderId,
    leads: core.role.kind === 'leader',
    unheardTicks: core.electionElapsed,
    patienceTicks: core.options.electionTimeoutTicksMin,
  };
}
