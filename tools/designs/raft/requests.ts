// What clients and operators ask of a leader.

import type { Call } from '../../../sim/protocol/index.ts';
import { idsOf, isJoint, isMember, isVoter, type Members } from './members.ts';
import type { Leader, Node } from './node.ts';

const REQUESTS = ['propose', 'read', 'change', 'transfer'] as const;

type Request = Call<(typeof REQUESTS)[number]>;

export function isRequest(call: Call): call is Request {
  return REQUESTS.some((name) => name === call.call);
}

/** Returns why the request is refused. */
export function takeRequest(node: Node, request: Request): string | undefined {
  const { role } = node;
  if (role.kind !== 'leader') return 'not the leader';
  if (request.call === 'read') {
    if (!role.reads.has(request.request)) role.reads.set(request.request, node.serial);
    for (const peer of role.peers.values()) peer.isDue = true;
    return undefined;
  }
  if (role.removedAt !== null) return 'the leader was removed';
  if (role.transfer !== null) return 'leadership is being transferred';
  if (request.call === 'change') return change(node, role, request.members);
  if (request.call === 'transfer') return transfer(node, role, request.to);
  node.appendNew({ data: request.data });
  return undefined;
}

function transfer(node: Node, leader: Leader, to: number): string | undefined {
  if (to === node.id || !isVoter(node.members, to)) return 'not another voter';
  const until = node.now + node.options.electionTimeoutTicksMin;
  leader.transfer = { to, until, isOrdered: false };
  return undefined;
}

function change(node: Node, leader: Leader, target: Members): string | undefined {
  const { members, retired } = node.configuration;
  if (!isSettled(node, leader) || isJoint(members)) return 'earlier entries must commit first';
  if (target.voters.length === 0) return 'no voter would be left';
  if (retired.some((id) => isMember(target, id))) return 'an id cannot be used again';
  const demotes = members.voters.some((id) => target.learners?.includes(id));
  if (demotes && node.on.has('no-demotions')) return 'a voter cannot become a learner';
  const changed = [...members.voters, ...target.voters].filter(
    (id) => isVoter(members, id) !== isVoter(target, id),
  );
  const needsJoint = changed.length > (node.on.has('always-joint') ? 0 : 1);
  if (needsJoint && node.on.has('never-joint')) return 'one voter at a time';
  appendMembers(node, needsJoint ? { ...target, outgoing: members.voters } : target);
  return undefined;
}

/** Whether an entry of this term and the newest members are committed, and these members count. */
export function isSettled({ log, commit, configuration }: Node, { firstIndex }: Leader): boolean {
  const newest = log.configurationAt(Infinity);
  return commit >= firstIndex && commit >= newest.index && configuration === newest;
}

export function appendMembers(node: Node, members: Members): void {
  const removed = idsOf(node.members).filter((id) => !isMember(members, id));
  const retired = node.on.has('fresh-ids') ? [...node.configuration.retired, ...removed] : [];
  node.appendNew({ kind: 'configuration', members, data: JSON.stringify(retired) });
}
