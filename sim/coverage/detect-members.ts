// Detects the coverage points of membership changes. Source: paper section 6; thesis chapter 4.

import { type Ballot, type Configuration, majorityOf, type NodeId } from '../../core/index.ts';
import { areSameNodes, isJoint, isMember } from '../common/majority.ts';
import type { ObservedCall } from './call.ts';

/** Runs when a new configuration takes effect at a node. */
export function coverAdoptedConfiguration(call: ObservedCall, configuration: Configuration): void {
  const { core, before, reach } = call;
  const earlier = before.configuration;
  const { learners } = configuration;
  const isNew =
    call.host.identity.initialConfiguration.voters.length === 0 && !isMember(earlier, core.id);
  if (earlier.voters.length === 0 || isNew) reach('newcomer-fed');
  if (earlier.voters.some((id) => learners.includes(id))) reach('voter-demoted');
  if (core.role.kind === 'leader') coverLeaderMembershipChange(call, earlier, configuration);
}

function coverLeaderMembershipChange(
  call: ObservedCall,
  earlier: Configuration,
  configuration: Configuration,
): void {
  const { host, message, request, reach } = call;
  const { voters, outgoing } = configuration;
  if (isJoint(configuration)) {
    reach('joint-configuration');
    if (!voters.includes(host.id) && outgoing.includes(host.id)) reach('leader-leaves-while-joint');
  } else if (!isJoint(earlier) && !areSameNodes(earlier.voters, voters)) {
    reach('change-in-one-step');
  }
  const isUnasked = message === null && request === null;
  if (isUnasked && earlier.staged.some((id) => voters.includes(id))) {
    reach('learner-promotes-itself');
  }
}

/** Detects a candidate that has a majority in only one half of a joint configuration. */
export function coverJointVoteCount({ world, core, message, reach }: ObservedCall): void {
  if (message?.kind !== 'vote-response' || core.role.kind !== 'candidate') return;
  const { configuration } = core;
  if (!isJoint(configuration)) return;
  const ballots = [...(world.evidence.campaignOf(core.id)?.received ?? [])];
  ballots[core.id] = 'granted';
  const byNew = isGrantedByMajority(configuration.voters, ballots);
  const byOld = isGrantedByMajority(configuration.outgoing, ballots);
  if (byNew !== byOld) reach('votes-of-one-half');
}

function isGrantedByMajority(
  voters: readonly NodeId[],
  ballots: readonly (Ballot | undefined)[],
): boolean {
  const granted = voters.filter((id) => ballots[id] === 'granted').length;
  return granted >= majorityOf(voters);
}
