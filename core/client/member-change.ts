// Turns an operator's membership change into a configuration. For servers that receive such
// requests.

import { type Configuration, isJoint, isMember, type Members, type NodeId } from '../index.ts';
import type { MemberChange } from './protocol.ts';

/** The members after a change, starting from a configuration that is not joint. */
export function membersAfter(configuration: Configuration, change: MemberChange): Members {
  const { voters, learners, staged } = configuration;
  const without = (ids: readonly NodeId[], id: NodeId): NodeId[] => ids.filter((one) => one !== id);
  switch (change.kind) {
    case 'add':
    case 'promote': {
      const { node } = change;
      if (change.kind === 'promote' && !learners.includes(node)) return configuration;
      return {
        voters: [...voters, node],
        learners: without(learners, node),
        staged: without(staged, node),
      };
    }
    case 'add-learner':
    case 'add-then-promote': {
      const { node } = change;
      if (voters.includes(node)) return configuration;
      const isStaged = change.kind === 'add-then-promote';
      return {
        voters,
        learners: [...learners, node],
        staged: isStaged ? [...staged, node] : staged,
      };
    }
    case 'demote': {
      const { node } = change;
      if (!voters.includes(node)) return configuration;
      return { voters: without(voters, node), learners: [...learners, node], staged };
    }
    case 'remove': {
      const { node } = change;
      return {
        voters: without(voters, node),
        learners: without(learners, node),
        staged: without(staged, node),
      };
    }
    case 'replace': {
      const { node, by } = change;
      if (!isMember(configuration, node)) return configuration;
      return {
        voters: [...without(voters, node), by],
        learners: without(without(learners, node), by),
        staged: without(without(staged, node), by),
      };
    }
    case 'set': {
      const { joint } = change;
      if (joint === 'leave') return { voters, learners, staged, joint };
      const others = (change.learners ?? learners).filter((id) => !change.voters.includes(id));
      return {
        voters: change.voters,
        learners: others,
        staged: staged.filter((id) => others.includes(id)),
        ...(joint && { joint }),
      };
    }
  }
}

/** Whether a committed configuration contains the requested change. A joint one does only if it was asked for. */
export function isDone(configuration: Configuration, change: MemberChange): boolean {
  const { voters, learners } = configuration;
  const joint = change.kind === 'set' ? change.joint : undefined;
  if (isJoint(configuration) && !(joint === 'stay' && configuration.staysJoint)) return false;
  if (joint === 'leave') return true;
  switch (change.kind) {
    case 'add':
    case 'promote':
    case 'add-then-promote':
      return voters.includes(change.node);
    case 'add-learner':
      return isMember(configuration, change.node);
    case 'demote':
      return learners.includes(change.node) && !voters.includes(change.node);
    case 'remove':
      return !isMember(configuration, change.node);
    case 'replace':
      return voters.includes(change.by) && !isMember(configuration, change.node);
    case 'set':
      return areSame(voters, change.voters) && areSame(learners, change.learners ?? learners);
  }
}

function areSame(members: readonly NodeId[], wanted: readonly NodeId[]): boolean {
  return members.length === new Set(wanted).size && wanted.every((id) => members.includes(id));
}
