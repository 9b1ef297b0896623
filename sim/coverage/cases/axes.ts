// Axes and predicates that several tables of protocol cases share. table.ts explains tables and axes.

import type { LogIndex, Message, NodeId, VoteRequest } from '../../../core/index.ts';
import { hasHalfOfVoters, hasMajority } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { PeerResponse } from '../../state/listener.ts';
import type { NodeStep } from './step.ts';
import { axis } from './table.ts';

type TermMessage = Extract<Message, { readonly term: number }>;

/** Returns the first, second or third name if `value` is below, equal to or above `mark`. */
export function pickByComparison<const Name>(
  value: number,
  mark: number,
  names: readonly [Name, Name, Name],
): Name {
  return names[Math.sign(value - mark) + 1];
}

export const ROLE_AXIS = axis(
  {
    follower: 'A follower',
    'pre-candidate': ['A pre-candidate', 'pre-vote'],
    candidate: 'A candidate',
    leader: 'A leader',
  },
  ({ node, input }: NodeStep) => {
    const role = input.kind === 'timeout' ? input.role : node.role.kind;
    return role === 'read-only' ? undefined : role;
  },
);

/** The axis "leader or former leader", for responses that all non-leaders treat alike. */
export const LEADERSHIP_AXIS = axis(
  { leader: 'A leader', former: 'A former leader' },
  ({ node }: NodeStep) => (node.role.kind === 'leader' ? 'leader' : 'former'),
);

export const MESSAGE_TERM_AXIS = axis(
  { older: 'of an earlier term', same: 'of its own term', newer: 'of a later term' },
  ({ input, node }: NodeStep<TermMessage['kind']>) =>
    pickByComparison(input.term, node.currentTerm, ['older', 'same', 'newer']),
);

export const APPEND_RESULT_AXIS = axis(
  { accepted: 'gets an acknowledgement', rejected: 'gets a rejection' },
  ({ input }: NodeStep<'append-response'>) => (input.success ? 'accepted' : 'rejected'),
);

/** Whether a message's term is at least its receiver's term. */
export function hasCurrentOrNewerTerm({ input, node }: NodeStep<TermMessage['kind']>): boolean {
  return input.term >= node.currentTerm;
}

export function reachesLeaderOfSameTerm({ input, node }: NodeStep<PeerResponse['kind']>): boolean {
  return node.role.kind === 'leader' && input.term === node.currentTerm;
}

/** Whether a RequestVote has a newer term than the follower that gets it, but a less up-to-date log. */
export function isOutdatedCampaign(
  request: VoteRequest,
  { role, currentTerm, log }: NodeView,
): boolean {
  const isBehind = (request.lastLogTerm - log.lastTerm || request.lastLogIndex - log.lastIndex) < 0;
  return role.kind === 'follower' && request.term > currentTerm && isBehind;
}

export const VOTER_SHARES = {
  minority: 'less than half of the voters',
  half: 'exactly half of the voters',
  majority: 'a majority',
} as const;

/**
 * Whether a node and the peers for which `counts` holds are a minority, exactly half or a majority of the
 * voters.
 */
export function voterShareOf(
  node: NodeView,
  counts: (peer: NodeId) => boolean,
): keyof typeof VOTER_SHARES {
  const has = (id: NodeId): boolean => id === node.id || counts(id);
  if (hasMajority(node.configuration, has)) return 'majority';
  return hasHalfOfVoters(node.configuration, has) ? 'half' : 'minority';
}

/**
 * The index that a response acknowledges, or 0. A response with `endTerm` only reports where the peer's log
 * ends, which is an acknowledgement only if the leader has the same entry.
 */
export function acknowledgedIndexIn(
  { matchIndex, endTerm }: PeerResponse & { readonly endTerm?: number | undefined },
  { log }: NodeView,
): LogIndex {
  return endTerm === undefined || log.holds(matchIndex, endTerm) ? matchIndex : 0;
}

/**
 * Whether the log has a membership change after `index`. Entry 1 is ignored, as it may hold the initial
 * configuration.
 */
export function hasChangeAfter({ log }: NodeView, index: LogIndex): boolean {
  for (let at = log.lastIndex; at > Math.max(index, log.baseIndex, 1); at--) {
    if (log.entryAt(at)?.kind === 'configuration') return true;
  }
  return false;
}
