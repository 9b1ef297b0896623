// Configurations: the members of a cluster. Everything that counts nodes takes a configuration
// instead of a number, so joint consensus needs no special case. Source: paper section 6, thesis
// chapter 4.

import { assert } from './assert.ts';
import type { NodeId } from './types.ts';

/** The members at one index of the log. Immutable. Each list is ascending, without duplicates. */
export interface Configuration {
  /** The voters, or those of C-new. Empty only until a node learns its first configuration. */
  readonly voters: readonly NodeId[];
  /** The voters of C-old in a joint configuration (paper section 6), otherwise empty. */
  readonly outgoing: readonly NodeId[];
  /**
   * Members that receive the log but do not vote. A voter that is becoming a learner is both in
   * here and in `outgoing`. Source: thesis section 4.2.1.
   */
  readonly learners: readonly NodeId[];
  /** Learners that the leader makes voters once they have caught up. A subset of `learners`. */
  readonly staged: readonly NodeId[];
  /** Only in a joint configuration: no leader ends it before it is told to. */
  readonly staysJoint?: true;
}

/** The target of a configuration change: the members without the outgoing half. */
export type Members = Pick<Configuration, 'voters' | 'learners' | 'staged'> & {
  /** `stay`: the change stops at the joint configuration. `leave`: it ends that, whatever the lists say. */
  readonly joint?: 'stay' | 'leave';
};

/** The configuration of a node that waits to be added to a cluster. */
export const NO_CONFIGURATION: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  staged: [],
};

/** Builds a configuration that is not joint. The order of the lists does not matter. */
export function configurationOf(
  voters: readonly NodeId[],
  learners: readonly NodeId[] = [],
  staged: readonly NodeId[] = [],
): Configuration {
  return {
    voters: ascending(voters),
    outgoing: [],
    learners: ascending(learners),
    staged: ascending(staged),
  };
}

/** C-old,new (paper section 6), which leads from `from` to `to`. `from` is not joint. */
export function jointOf(from: Configuration, to: Members): Configuration {
  assert(
    !isJoint(from),
    'only one configuration change happens at a time',
    from.outgoing.join(' '),
  );
  const { voters, learners, staged } = configurationOf(to.voters, to.learners, to.staged);
  const outgoing = from.voters;
  // A spread with a further field would give each result a hidden class of its own, and slow down every reader.
  return to.joint === 'stay'
    ? { voters, outgoing, learners, staged, staysJoint: true }
    : { voters, outgoing, learners, staged };
}

/** C-new: the configuration that ends a joint one. */
export function settledOf(joint: Configuration): Configuration {
  return { voters: joint.voters, outgoing: [], learners: joint.learners, staged: joint.staged };
}

function ascending(ids: readonly NodeId[]): readonly NodeId[] {
  const areIds = ids.every((id) => Number.isSafeInteger(id) && id >= 0);
  assert(areIds, 'node ids are whole numbers from 0', areIds ? undefined : ids.join(' '));
  return [...new Set(ids)].sort((a, b) => a - b);
}

/** Whether decisions need two majorities. */
export function isJoint(configuration: Configuration): boolean {
  return configuration.outgoing.length > 0;
}

/** Whether `id` is a voter, in either half. */
export function isVoter(configuration: Configuration, id: NodeId): boolean {
  return configuration.voters.includes(id) || configuration.outgoing.includes(id);
}

/** Whether `id` is a voter, in either half, or a learner. */
export function isMember(configuration: Configuration, id: NodeId): boolean {
  return isVoter(configuration, id) || configuration.learners.includes(id);
}

/** All voters, of both halves, and all learners, ascending and without duplicates. */
export function membersOf(configuration: Configuration): readonly NodeId[] {
  if (!isJoint(configuration) && configuration.learners.length === 0) return configuration.voters;
  const { voters, outgoing, learners } = configuration;
  return [...new Set([...voters, ...outgoing, ...learners])].sort((a, b) => a - b);
}

/** Whether two configurations are equal. */
export function sameConfiguration(a: Configuration, b: Configuration): boolean {
  return (
    sameMembers(a.voters, b.voters) &&
    sameMembers(a.outgoing, b.outgoing) &&
    sameMembers(a.learners, b.learners) &&
    sameMembers(a.staged, b.staged)
  );
}

function sameMembers(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((id, offset) => id === b[offset]);
}
