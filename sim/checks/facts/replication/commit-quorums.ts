// The quorums by which a leader may commit, besides a majority of its configuration.

import type { Configuration, ConfigurationAt, LogIndex, NodeId } from '../../../../core/index.ts';
import { hasMajority, isJoint, commitQuorumTestOf } from '../../../common/majority.ts';
import { isReported } from '../../../common/declared/model.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Check } from '../../rule.ts';
import type { CommitToVerify } from './commits.ts';
import { hasStoredEntry } from './disks.ts';
import type { Ledger } from '../ledger.ts';
import type { HostView } from '../../../state/view.ts';

export const OTHER_QUORUM_EXEMPTIONS = {
  'half-quorum': {
    when: 'the library declares `commitQuorum: half`',
    still: 'half of the voters count, rounded up',
  },
  // A legal run:
  //
  // 1. n0 leads {0 1 2}, and appends the addition of n3, without joint consensus.
  // 2. Only n1 stores and acknowledges that entry.
  // 3. n0 commits it. {0 1} is a majority only of the old voters, but overlaps every majority of {0 1 2 3}.
  //
  // Any later entry needs three of the four voters.
  'previous-configuration': {
    when: 'the entry precedes the newest membership change, or is a change of one voter',
    still: 'a quorum of the previous configuration counts',
  },
  // A legal run, in a library whose changes take effect on apply:
  //
  // 1. n0 leads {0 1}. It appends the removal of n1 as entry 2, and a command as entry 3.
  // 2. n1's acknowledgement of entry 2 arrives.
  // 3. In one call, n0 commits and applies entry 2, becomes the sole voter, and commits entry 3 alone.
  'next-configuration': {
    when: 'another configuration takes effect in the same call',
    still: 'its quorum counts, but not for a change that takes effect only when applied',
  },
} as const;

/**
 * Records the exemptions that a commit needs if its supporters, given by `counts`, are not a majority of the
 * leader's configuration.
 */
export function recordQuorumExemptions(
  check: Check<unknown, keyof typeof OTHER_QUORUM_EXEMPTIONS>,
  host: HostView,
  { configurations }: CommitToVerify,
  counts: (id: NodeId) => boolean,
): void {
  const [own] = configurations;
  const used = configurations.find((one) =>
    commitQuorumTestOf(check.world.raft.about)(one, counts),
  );
  if (used === undefined) return;
  if (!hasMajority(used, counts)) check.exempt('half-quorum');
  if (used === own) return;
  const known = host.observed.configurations.map(({ configuration }) => configuration);
  const isPrevious = known.includes(used) && known.lastIndexOf(used) < known.lastIndexOf(own);
  check.exempt(isPrevious ? 'previous-configuration' : 'next-configuration');
}

/**
 * The configurations whose quorum may commit `index`, on a node whose log ended at `lastIndex`. The most
 * likely is first.
 */
export function commitConfigurationsFor(
  ledger: Ledger,
  host: HostView,
  node: NodeView,
  index: LogIndex,
  lastIndex: LogIndex,
): Configuration[] {
  const bypassed = bypassedConfiguration(ledger, host, node);
  if (bypassed !== undefined) return [bypassed];
  // The commit may have created the next configuration, so the one from before the call counts.
  const offset = host.observed.configurations.findLastIndex((at) => at.index <= lastIndex);
  return [
    host.observed.configurations[offset]?.configuration ?? node.configuration,
    ...adjacentConfigurations(ledger, host, node, offset, index),
  ];
}

/**
 * Where a membership change takes effect when it is applied, the old configuration must commit it.
 * Returns the old configuration if a node has applied a change that no quorum of that configuration
 * has acknowledged.
 */
function bypassedConfiguration(
  { world: { raft, nodes, evidence }, committedIndex, generation }: Ledger,
  { id, observed: { configurations } }: HostView,
  { log, configurationIndex }: NodeView,
): Configuration | undefined {
  if (
    raft.about.membersCountOn !== 'apply' ||
    configurationIndex <= committedIndex ||
    generation > 0
  )
    return undefined;
  const old = configurations.findLast(({ index }) => index <= committedIndex);
  if (old === undefined) return undefined;
  const change = log
    .entriesFrom(Math.max(old.index, log.baseIndex) + 1)
    .find(({ kind }) => kind === 'configuration');
  if (change === undefined || change.index <= committedIndex) return undefined;
  const isHeard = (voter: NodeId): boolean =>
    evidence === undefined ||
    !isReported(raft.about, 'messages') ||
    evidence.termsOf(id).some((term) => evidence.acknowledgedIn(id, term, voter) >= change.index);
  const has = (voter: NodeId): boolean =>
    voter === id || (hasStoredEntry(nodes[voter], change) && isHeard(voter));
  return commitQuorumTestOf(raft.about)(old.configuration, has) ? undefined : old.configuration;
}

/** The configurations just before and after `configurations[offset]` whose quorum may also commit `index`. */
function adjacentConfigurations(
  ledger: Ledger,
  { observed: { configurations } }: HostView,
  node: NodeView,
  offset: number,
  index: LogIndex,
): Configuration[] {
  // A configuration that the node applied in this call may already have been used for the commit.
  if (ledger.world.raft.about.membersCountOn === 'apply') return [node.configuration];
  if (offset < 0) return [];
  const own = configurations[offset];
  const previous = configurations[offset - 1] as ConfigurationAt | undefined;
  // This call may have appended more configurations. The successor of a joint configuration counts only once
  // a quorum has stored the joint one.
  const found: Configuration[] = [];
  for (let at = offset; at + 1 < configurations.length; at++) {
    if (isJointWithoutQuorum(ledger, node, configurations[at])) break;
    found.push(configurations[at + 1].configuration);
  }
  if (previous === undefined || index > own.index) return found;
  // The old members may commit what precedes a change. If only one voter changes, they may also commit
  // the change itself, because each of their majorities meets each new one (thesis 4.1).
  const isSingle = !isJoint(own.configuration) && !isJoint(previous.configuration);
  return index < own.index || isSingle ? [...found, previous.configuration] : found;
}

function isJointWithoutQuorum(
  ledger: Ledger,
  { log }: NodeView,
  { index, configuration }: ConfigurationAt,
): boolean {
  const entry = log.entryAt(index);
  if (entry === undefined || index <= ledger.committedIndex || !isJoint(configuration))
    return false;
  return !hasMajority(configuration, (id) => hasStoredEntry(ledger.world.nodes[id], entry));
}
