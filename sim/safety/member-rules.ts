// The rules of membership: one change at a time, and only voters campaign and lead. They use the
// simulator's own list of the configurations in each log.

import { type MemberChange, membersAfter } from '../../core/client/index.ts';
import type { Configuration, ConfigurationAt, Entry, LogIndex, NodeId } from '../../core/index.ts';
import { configurationText } from '../common/describe-requests.ts';
import { designOf } from '../common/design.ts';
import { positionName } from '../common/endpoint.ts';
import {
  areSameNodes,
  haveSameMembers,
  isJoint,
  isMember,
  isSoleVoter,
  mayVote,
} from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Server } from '../server/server.ts';
import type { History } from '../checks/facts/ledger.ts';
import { blockedCommit } from './quorum-rules.ts';

/** How long a removed leader that steps down later may take, in its longest election timeouts. */
const LINGERING_TIMEOUTS = 4;

const REQUESTS_KEPT = 16;

/** An operator asks a node for a change. */
export function noteRequest(history: History, node: NodeView, change: MemberChange): void {
  const { voters } = membersAfter(node.configuration, change);
  // Operators ask again and again, which must not push out a request that still waits in the library.
  const others = history.askedVoters.filter((asked) => countChanged(asked, voters) > 0);
  history.askedVoters = [...others.slice(1 - REQUESTS_KEPT), voters];
}

/** Begins the list with the configuration of the snapshot or of the cluster's start. */
export function startConfigurations(
  history: History,
  server: Server,
  { snapshot, configurations }: NodeView,
): void {
  const { about } = history.world.raft;
  if (about.membersCountOn === 'apply') {
    server.configurations = configurations.slice(-1);
    // A node may apply changes as it starts, even before any other has.
    const newest = Math.max(snapshot?.index ?? 0, history.configurations.at(-1)?.index ?? 0);
    history.configurations.push(...configurations.filter(({ index }) => index > newest));
  } else if (snapshot !== null) {
    const { configuration, configurationIndex: index } = snapshot;
    server.configurations = [{ index, configuration }];
  } else if (designOf(about).joiners === 'first-members')
    server.configurations = configurations.slice(0, 1);
  else server.configurations = [{ index: 0, configuration: server.initialConfiguration }];
}

/**
 * Takes over the configurations that a node has applied, for implementations where members count
 * from then on.
 */
export function adoptApplied(history: History, server: Server, node: NodeView): void {
  if (history.world.raft.about.membersCountOn !== 'apply') return;
  for (const known of node.configurations) {
    const before = server.configurations.at(-1);
    if (known.index > (history.configurations.at(-1)?.index ?? 0))
      history.configurations.push(known);
    if (known.index <= (before?.index ?? 0)) continue;
    server.configurations.push(known);
    // A node that joined without members knows only a part of them until it has caught up.
    const previous = history.configurationAt(known.index - 1)?.configuration;
    if (before === undefined || previous === undefined) continue;
    if (haveSameMembers(before.configuration, previous))
      checkStep(history, server, node, before, known);
  }
}

/** A log has an entry that changes the members. `isNew`: no other log has had it. */
export function checkConfiguration(
  history: History,
  server: Server,
  node: NodeView,
  entry: Entry,
  isNew: boolean,
): void {
  const { index, configuration } = entry;
  const before = server.configurations.at(-1);
  if (before === undefined || index <= before.index) return;
  if (configuration !== null) server.configurations.push({ index, configuration });
  if (!isNew || node.role.kind !== 'leader' || index <= history.givenIndex) return;
  // The call that appended the entry may also have committed others, which is checked later.
  const committed = Math.max(
    history.committedIndex,
    history.givenIndex,
    node.commitIndex,
    node.waitingCommit ?? 0,
    isJoint(before.configuration) ? blockedCommit(history.world, node, before, index - 1) : 0,
  );
  const open = configuration === null ? changeBetween(node, committed, index) : before.index;
  const position = positionName(index, entry.term);
  const members = configuration === null ? 'a change' : configurationText(configuration);
  const appends = `${server.name} appends ${configuration === null ? 'a change of the members' : `the members ${members}`} at ${position}`;
  if (open > committed) {
    const earlier = configuration === null ? 'another' : configurationText(before.configuration);
    history.report('one-change-at-a-time', server.id, {
      rule: 'earlier-change-open',
      about: { index },
      message: `${appends} after ${earlier}, which is at index ${open} and not committed`,
      expected: 'no other configuration until it is committed',
      observed: members,
    });
  } else if (configuration !== null) {
    checkStep(history, server, node, before, { index, configuration });
    // Otherwise, an earlier leader's change of another voter may still win (thesis 4.1, as corrected).
    // That cannot happen to a sole voter, whose vote each such configuration needs.
    const isSingle =
      !isJoint(before.configuration) &&
      !isJoint(configuration) &&
      countChanged(before.configuration.voters, configuration.voters) === 1;
    const committedTerm = history.committed.at(committed)?.term ?? node.log.termAt(committed) ?? 0;
    if (!isSingle || committedTerm >= entry.term || isSoleVoter(before.configuration, server.id))
      return;
    history.report('one-change-at-a-time', server.id, {
      rule: 'no-commit-in-term',
      about: { index, term: entry.term },
      message: `${appends} before it has committed an entry of term ${entry.term}`,
      expected: 'without a joint configuration, a leader first commits an entry of its own term',
      observed: `commitIndex ${node.commitIndex}`,
    });
  }
}

/** The last entry in (after, before) that changes the members; 0 if none does. */
function changeBetween({ log }: NodeView, after: LogIndex, before: LogIndex): LogIndex {
  for (let index = before - 1; index > after; index--) {
    if (log.entryAt(index)?.kind === 'configuration') return index;
  }
  return 0;
}

/** The quorums of a configuration meet those of the one before. */
function checkStep(
  history: History,
  server: Server,
  node: NodeView,
  before: ConfigurationAt,
  { index, configuration }: ConfigurationAt,
): void {
  const { options, fixed, membersCountOn } = history.world.raft.about;
  const needsJoint =
    fixed.jointConsensus ??
    ((options?.has('jointConsensus') ?? true) && node.options.jointConsensus);
  const expected = allowedStep(before.configuration, configuration, needsJoint);
  if (expected === undefined || isAskedTurn(history, before.configuration, configuration)) return;
  const does = membersCountOn === 'apply' ? 'applies' : 'appends';
  history.report('one-change-at-a-time', server.id, {
    rule: isJoint(before.configuration) ? 'joint-left-wrongly' : 'joint-step-missing',
    facts: configuration.voters.length === 0 ? ['no-voters'] : [],
    about: { index },
    message: `${server.name} ${does} the members ${configurationText(configuration)} at ${positionName(index, node.log.termAt(index) ?? 0)} after ${configurationText(before.configuration)}`,
    expected,
    observed: configurationText(configuration),
  });
}

/** Only voters campaign. */
export function checkCampaign(
  history: History,
  server: Server,
  node: NodeView,
  before: Pick<NodeView, 'configuration'>,
): void {
  const { kind } = node.role;
  if (kind !== 'candidate' && kind !== 'pre-candidate') return;
  const [newest, previous] = server.configurations.slice(-2).reverse();
  if (newest === undefined || mayVote(newest.configuration, server.id)) return;
  // A library that has waited for its disk may have begun before it lost its vote in the same call.
  if (node.isMirror === true && mayVote(before.configuration, server.id)) return;
  // Until its removal is committed, a node may have to finish the change itself (thesis 4.2.2).
  const isOpen = newest.index > node.commitIndex;
  if (isOpen && previous !== undefined && mayVote(previous.configuration, server.id)) return;
  const isOrdered = server.orderedInTerm === node.currentTerm - (kind === 'candidate' ? 1 : 0);
  history.report('only-voters-campaign', server.id, {
    rule: isMember(newest.configuration, server.id) ? 'learner-campaigns' : 'non-member-campaigns',
    facts: isOrdered ? [kind, 'told-to-campaign'] : [kind],
    message: `${server.name} becomes a ${kind} but is not a voter of ${configurationText(newest.configuration)}`,
    expected: 'a node that knows it is not a voter does not campaign',
    observed: `it campaigns in term ${node.currentTerm}`,
  });
}

/**
 * A leader that commits its own removal steps down, at once or within a bound, unless its host stops it.
 * Until then it is safe, because it is in no quorum.
 */
export function checkRemovedLeader(history: History, server: Server, node: NodeView): void {
  const { id, ownTicks, configurations, disk } = server;
  const newest = configurations.at(-1);
  if (newest === undefined || newest.index > node.commitIndex) return;
  if (mayVote(newest.configuration, id)) return;
  const { about } = history.world.raft;
  const { removedLeader, rpcTimeout } = designOf(about);
  if (removedLeader === 'keeps-leading') return;
  // A write that blocks may come between the commit and that entry, or hide the step-down until it ends.
  const isBlocked = node.lastApplied < newest.index || disk.pending.length > 0;
  if (isBlocked && !about.can.has('concurrent-writes')) return;
  let when = 'when';
  if (removedLeader === 'steps-down-later') {
    // In this design, a leader that became a learner is still a member, and was not removed.
    if (isMember(newest.configuration, id)) return;
    const since = history.lingering.get(id) ?? ownTicks;
    history.lingering.set(id, since);
    const most = (LINGERING_TIMEOUTS + rpcTimeout) * node.options.electionTimeoutTicksMax;
    if (ownTicks - since <= most || disk.pending.length > 0) return;
    when = `within ${most} ticks after`;
  }
  history.report('only-voters-campaign', id, {
    rule: 'removed-leader-leads',
    about: { index: newest.index, term: node.currentTerm },
    message: `${server.name} still leads term ${node.currentTerm}, although it committed the members ${configurationText(newest.configuration)} and is not a voter of them`,
    expected: `a leader steps down ${when} it commits its own removal`,
    observed: 'it still leads',
  });
}

/**
 * A joint configuration may also be followed by its old voters, or by a joint one out of either half,
 * because all of its quorums meet theirs. That abandons the change, so an operator must have asked.
 */
function isAskedTurn(
  { askedVoters }: History,
  before: Configuration,
  next: Configuration,
): boolean {
  const kept = isJoint(next) ? next.outgoing : next.voters;
  return (
    isJoint(before) &&
    [before.voters, before.outgoing].some((half) => countChanged(half, kept) === 0) &&
    askedVoters.some((voters) => countChanged(voters, next.voters) === 0)
  );
}

/** What may follow a configuration instead of `next`; undefined when `next` may. */
function allowedStep(
  before: Configuration,
  next: Configuration,
  needsJoint: boolean,
): string | undefined {
  if (isJoint(before)) {
    // Some libraries decide only now which of the old voters stay as learners.
    return !isJoint(next) && areSameNodes(before.voters, next.voters)
      ? undefined
      : configurationText({ ...before, outgoing: [] });
  }
  if (isJoint(next)) {
    const isFromBefore = countChanged(before.voters, next.outgoing) === 0;
    return isFromBefore ? undefined : `a joint configuration out of ${configurationText(before)}`;
  }
  const changed = countChanged(before.voters, next.voters);
  if (changed === 0 || (changed === 1 && !needsJoint)) return undefined;
  return `a joint configuration of ${configurationText(before)} and the new voters`;
}

function countChanged(one: readonly NodeId[], other: readonly NodeId[]): number {
  const removed = one.filter((id) => !other.includes(id));
  return removed.length + other.filter((id) => !one.includes(id)).length;
}
