// Explains why a node rejected a RequestVote or an AppendEntries, with the terms and indexes that decided it.

import { type AppendRequest, type CoreEvent, NOBODY } from '../../core/index.ts';
import { endpointName, positionName } from '../common/endpoint.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import type { VoteRefused } from '../node/diagnostics.ts';

/** Why a vote was rejected, as the end of a sentence: `: its log is longer, 3@2 over 2@2`. Empty if unknown. */
export function voteRefusalText(refused: VoteRefused): string {
  const reason = reasonText(refused);
  return reason === undefined ? '' : `: ${reason}`;
}

function reasonText(refused: VoteRefused): string | undefined {
  const { reason, term, ours, theirs, refuser, ownTerm, votedFor } = refused;
  switch (reason) {
    case 'stale-term':
      return `its own term, ${ownTerm}, is higher than ${refused.asksAhead ? term - 1 : term}`;
    case 'hears-leader':
      return leaderContactText(refused);
    case 'unknown':
      return undefined;
    case 'voted':
      return `it voted for ${votedFor === refuser ? 'itself' : endpointName(votedFor)} in term ${ownTerm}`;
    case 'log-behind': {
      const how = ours.term > theirs.term ? 'newer' : 'longer';
      return `its log is ${how}, ${positionName(ours.index, ours.term)} over ${positionName(theirs.index, theirs.term)}`;
    }
  }
}

function leaderContactText({ leader, leads, unheardTicks, patienceTicks }: VoteRefused): string {
  if (leads) return 'it leads itself';
  if (leader === NOBODY) return 'it may have promised a leader with a lease to wait';
  const name = endpointName(leader);
  const ago = unheardTicks === 1 ? '1 tick' : `${unheardTicks} ticks`;
  const heard =
    unheardTicks === 0 ? `has just heard of leader ${name}` : `heard of leader ${name} ${ago} ago`;
  return `it ${heard}, and waits ${patienceTicks} ticks at least`;
}

/**
 * Why a node rejected an AppendEntries, as a phrase that follows the node's name. Without the rejected
 * `request`, only the reason's code and the index are known.
 */
export function appendRefusalText(
  core: NodeView,
  event: Extract<CoreEvent, { kind: 'append-refused' }>,
  request: AppendRequest | undefined,
): string {
  const { index, reason } = event;
  const leader = endpointName(event.leader);
  const isShown = internalStateOf(core) !== undefined;
  const plain = `refuses entries of ${leader}`;
  if (request === undefined) return isShown ? `${plain} (${reason}) at index ${index}` : plain;
  const { prevLogIndex, prevLogTerm, term } = request;
  switch (reason) {
    case 'stale-term':
      return `${plain}: its own term, ${core.currentTerm}, is higher than ${term}`;
    case 'log-mismatch': {
      const place = positionName(prevLogIndex, prevLogTerm);
      const misfit = `${plain} after ${place}: ${logMismatchText(core, prevLogIndex)}`;
      if (!isShown) {
        const differs =
          prevLogIndex >= core.log.baseIndex && core.log.termAt(prevLogIndex) !== prevLogTerm;
        return differs ? misfit : plain;
      }
      const hint = core.log.lastIndexWithTermAtMost(prevLogIndex, prevLogTerm);
      const agree = positionName(hint, core.log.termAt(hint) ?? 0);
      return `${misfit}; they may agree up to ${agree}`;
    }
    default:
      return isShown ? `${plain}: entry ${index} does not fit its checksum` : plain;
  }
}

/** Describes what a follower's log has at the index where the consistency check failed. */
function logMismatchText({ log }: NodeView, index: number): string {
  const { lastIndex, lastTerm } = log;
  if (lastIndex === 0) return 'its log is empty';
  return index > lastIndex
    ? `its log ends at ${positionName(lastIndex, lastTerm)}`
    : `it has ${positionName(index, log.termAt(index) ?? 0)} there`;
}
