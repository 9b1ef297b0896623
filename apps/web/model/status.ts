// A node's state in a few words.

import { counted } from '../../../sim/view/index.ts';
import type { NodeState } from './timeline.ts';

/** `running` stands for a role that is not reported. */
const ROLES = [
  'running',
  'leader',
  'candidate',
  'pre-candidate',
  'follower',
  'learner',
  'read-only',
];

export function isRunning({ state }: Pick<NodeState, 'state'>): boolean {
  return ROLES.includes(state);
}

/** Whether its election timer means anything. */
export function canCampaign({ state }: NodeState): boolean {
  return state === 'follower' || state.endsWith('candidate');
}

/** The role of a node, and what else matters about it now, the most important first: `candidate`, `needs 1 more vote`. */
export function statusOf(node: NodeState, id: number): string[] {
  const { state, isPaused, isApplyPaused, pausedGoroutines, pending } = node;
  if (state === 'absent') return ['not started'];
  if (!isRunning(node)) return [state];
  return [
    state,
    isPaused ? 'paused' : [],
    pausedGoroutines > 0 ? `${counted(pausedGoroutines, 'goroutine')} paused` : [],
    pending > 0 ? `${counted(pending, 'write')} pending` : [],
    isApplyPaused ? 'applies nothing' : [],
    isPaused ? [] : (standingOf(node, id) ?? []),
  ].flat();
}

function standingOf({ state, ballots, members }: NodeState, id: number): string | undefined {
  if (state.endsWith('candidate')) {
    if (members?.outgoing.length !== 0) return counted(ballots.length, 'vote');
    const missing =
      (members.voters.length >> 1) +
      1 -
      members.voters.filter((voter) => ballots.includes(voter)).length;
    return missing > 0 ? `needs ${counted(missing, 'more vote')}` : undefined;
  }
  if (members === null || state === 'read-only' || state === 'learner') return undefined;
  if (members.voters.includes(id)) return undefined;
  if (members.outgoing.includes(id)) return 'leaving';
  return members.learners.includes(id) ? 'learner' : 'not a member';
}
