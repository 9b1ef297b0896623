// Who belongs to a cluster, and what a majority is (paper section 6).

import type { Call } from '../../../sim/protocol/index.ts';

export type Members = Call<'change'>['members'];

export function votersOf({ voters, outgoing = [] }: Members): number[] {
  return [...new Set([...voters, ...outgoing])];
}

export function idsOf({ voters, outgoing = [], learners = [] }: Members): number[] {
  return [...new Set([...voters, ...outgoing, ...learners])];
}

export function isVoter({ voters, outgoing = [] }: Members, id: number): boolean {
  return voters.includes(id) || outgoing.includes(id);
}

export function isMember(members: Members, id: number): boolean {
  return isVoter(members, id) || members.learners?.includes(id) === true;
}

export function isJoint({ outgoing = [] }: Members): boolean {
  return outgoing.length > 0;
}

/** During a joint change, both the old and the new voters must have one. */
export function hasMajority(members: Members, agrees: (id: number) => boolean): boolean {
  const isMost = (ids: readonly number[] = []) => 2 * ids.filter(agrees).length > ids.length;
  return isMost(members.voters) && (!isJoint(members) || isMost(members.outgoing));
}
