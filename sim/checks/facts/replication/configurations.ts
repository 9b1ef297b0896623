// Keeps the simulator's own list of the configurations in each log.

import { type MemberChange, membersAfter } from '../../../../core/client/index.ts';
import type {
  Configuration,
  ConfigurationAt,
  Entry,
  LogIndex,
  NodeId,
} from '../../../../core/index.ts';
import { designOf } from '../../../common/declared/design.ts';
import { haveSameMembers, isJoint, mayVote } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import { writtenMembersOf } from '../../../common/written-members.ts';
import { commitHiddenByWrite, mayBeAcknowledged } from '../../design.ts';
import { lastIndexMatchingCommittedLog } from './agreement.ts';
import type { SafetyChecker } from '../checker.ts';
import type { Ledger } from '../ledger.ts';
import { isHeldUp } from '../../hold-ups.ts';
import type { HostView } from '../../../state/view.ts';

export interface AppendedChange {
  /** Where configurations take effect when they are applied, the entry does not name the members. */
  readonly entry: Entry;
  readonly before: ConfigurationAt;
  /**
   * The index of the previous membership change. If changes take effect on apply, 0 once that change is
   * applied.
   */
  readonly earlierIndex: LogIndex;
  /** How much of the leader's log is known to be committed. */
  readonly commitIndex: LogIndex;
  /**
   * Like `commitIndex`, but includes a commit that the leader's status will show only after its pending
   * write.
   */
  readonly hiddenCommit: LogIndex;
  /** Whether the entry has the same members as the configuration before it. */
  readonly isRepeat: boolean;
}

const MEMBERSHIP_REQUESTS_KEPT = 16;

/** Records the voters that an operator's membership request asks for. */
export function noteMembershipRequest(ledger: Ledger, node: NodeView, change: MemberChange): void {
  const { voters } = membersAfter(node.configuration, change);
  // Drop duplicates and fulfilled requests, so that retries cannot evict a request that still waits in the
  // library.
  const ended = isSettledLeader(ledger, node) ? [voters, node.configuration.voters] : [voters];
  const others = ledger.askedVoters.filter((asked) =>
    ended.every((one) => countChanged(asked, one) > 0),
  );
  ledger.askedVoters = [...others.slice(1 - MEMBERSHIP_REQUESTS_KEPT), voters];
}

/** Whether a node leads, and has no membership change or write in progress. */
export function isSettledLeader(ledger: Ledger, node: NodeView): boolean {
  const { id, role, configuration, configurationIndex, lastApplied } = node;
  return (
    role.kind === 'leader' &&
    mayVote(configuration, id) &&
    !isJoint(configuration) &&
    lastApplied >= configurationIndex &&
    configurationIndex >= ledger.committedConfiguration.index &&
    !isHeldUp(ledger.world, ledger.world.nodes[id], ['write'])
  );
}

/**
 * Resets `host.observed.configurations` after a start or an InstallSnapshot, to the snapshot's or the initial
 * configuration.
 */
export function startConfigurations(
  ledger: Ledger,
  host: HostView,
  { snapshot, configurations }: NodeView,
): void {
  const { about } = ledger.world.raft;
  if (about.membersCountOn === 'apply') {
    host.observed.configurations = configurations.slice(-1);
    // A node may apply membership changes during its startup, even before any other node has applied them.
    const newest = Math.max(snapshot?.index ?? 0, ledger.configurations.at(-1)?.index ?? 0);
    ledger.configurations.push(...configurations.filter(({ index }) => index > newest));
  } else if (snapshot !== null) {
    const { configuration, configurationIndex: index } = snapshot;
    host.observed.configurations = [{ index, configuration }];
  } else if (designOf(about).joiners === 'first-members')
    host.observed.configurations = configurations.slice(0, 1);
  else
    host.observed.configurations = [
      { index: 0, configuration: host.identity.initialConfiguration },
    ];
}

/**
 * Records the configurations that a node has newly applied, in a library whose changes take effect on apply.
 */
export function recordAppliedConfigurations(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
): void {
  if (checker.world.raft.about.membersCountOn !== 'apply') return;
  for (const known of node.configurations) {
    const before = host.observed.configurations.at(-1);
    if (known.index > (checker.configurations.at(-1)?.index ?? 0))
      checker.configurations.push(known);
    if (known.index <= (before?.index ?? 0)) continue;
    host.observed.configurations.push(known);
    // A node that joined with an empty configuration knows only some members until it has caught up.
    const previous = checker.configurationAt(known.index - 1)?.configuration;
    if (before === undefined || previous === undefined || repeatsConfiguration(before, known))
      continue;
    if (haveSameMembers(before.configuration, previous))
      checker.rules.configurationFollows(host, node, before, known);
  }
}

/**
 * Records a configuration entry in a node's log, and checks it if a leader has just created it. `isNew`: no
 * log had it before.
 */
export function noteConfiguration(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  entry: Entry,
  isNew: boolean,
): void {
  const { index, configuration } = entry;
  const { configurations } = host.observed;
  if (index <= (configurations.at(-1)?.index ?? Infinity)) return;
  const before =
    configurations.findLast(
      (one, at) => at > 0 && !repeatsConfiguration(configurations[at - 1], one),
    ) ?? configurations[0];
  if (configuration !== null) configurations.push({ index, configuration });
  if (!isNew || node.role.kind !== 'leader' || index <= checker.givenIndex) return;
  const unapplied = configuration === null ? changesUpTo(node, before, index) : undefined;
  const isRepeat = configuration
    ? haveSameMembers(before.configuration, configuration)
    : unapplied?.at(-1) !== index;
  // The call that appended the entry may also have committed others, which is checked later.
  const commitIndex = Math.max(
    lastIndexMatchingCommittedLog(checker, host, index),
    checker.givenIndex,
    node.commitIndex,
  );
  const hiddenCommit = Math.max(
    commitIndex,
    waitingCommitOf(checker, host, node, index),
    isJoint(before.configuration) ? commitHiddenByWrite(checker.world, node, before, index - 1) : 0,
  );
  const earlierIndex = unapplied ? (unapplied.findLast((one) => one < index) ?? 0) : before.index;
  if (earlierIndex <= hiddenCommit && configuration !== null && !isRepeat)
    checker.rules.configurationFollows(host, node, before, { index, configuration });
  checker.rules.changeAppended(host, node, {
    entry,
    before,
    earlierIndex,
    commitIndex,
    hiddenCommit,
    isRepeat,
  });
}

/**
 * The commit index, below entry `next`, that a leader will have once its pending write ends. It is
 * 0 unless a quorum may have acknowledged that index.
 */
function waitingCommitOf(
  { world }: Ledger,
  { observed: { configurations } }: HostView,
  node: NodeView,
  next: LogIndex,
): LogIndex {
  const index = Math.min(node.waitingCommit ?? 0, next - 1);
  if (index <= node.commitIndex) return 0;
  const earlier = configurations.filter((one) => one.index < next).slice(-2);
  // The old voters may commit a change of one voter (thesis 4.1).
  const isSingle =
    earlier.at(-1)?.index === index && !earlier.some((one) => isJoint(one.configuration));
  const counting = isSingle ? earlier : earlier.slice(-1);
  return counting.some((one) => mayBeAcknowledged(world, node, one, index)) ? index : 0;
}

/**
 * Whether a configuration has the same members as its predecessor. Some new leaders append such an entry in
 * place of a no-op.
 */
function repeatsConfiguration(before: ConfigurationAt, next: ConfigurationAt): boolean {
  return haveSameMembers(before.configuration, next.configuration);
}

/**
 * The indexes of the unapplied membership changes up to `last`. An entry that does not name its members
 * counts as a change.
 */
function changesUpTo({ log }: NodeView, applied: ConfigurationAt, last: LogIndex): LogIndex[] {
  const changes: LogIndex[] = [];
  let members: Configuration | undefined = applied.configuration;
  for (let index = Math.max(applied.index, log.baseIndex) + 1; index <= last; index++) {
    const entry = log.entryAt(index);
    if (entry?.kind !== 'configuration') continue;
    const next = writtenMembersOf(entry);
    if (!members || !next || !haveSameMembers(members, next)) changes.push(index);
    members = next;
  }
  return changes;
}

/** How many nodes are in only one of two lists. */
export function countChanged(one: readonly NodeId[], other: readonly NodeId[]): number {
  const removed = one.filter((id) => !other.includes(id));
  return removed.length + other.filter((id) => !one.includes(id)).length;
}
