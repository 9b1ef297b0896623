// Describes a stall by facts: stable codes that say where the cluster is stuck, and what its nodes keep
// doing. They leave out node ids, indexes, ticks and all else that chance decides, so that one bug gives the
// same facts.

import type { AppendRequest, LogIndex, NodeId } from '../../core/index.ts';
import { memberLagFact } from '../checks/facts/replication/lag.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { RunningHost, SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { liveHosts } from './electable.ts';
import { electionFacts } from './election-facts.ts';
import { fasterRival } from './faster-rival.ts';
import { longestTimeout } from './recovery-time.ts';
import { isAppendRejection, type RecentTraffic } from './traffic.ts';
import { omitsSomeReport } from '../common/declared/model.ts';

/** A leader counts as newly elected for this many of the longest election timeouts. */
const NEW_LEADER_TIMEOUTS = 5;

/** The facts of a stalled world, sorted. `target`: the index that all members must have applied. */
export function stallFacts(
  world: World,
  target: LogIndex,
  traffic: RecentTraffic,
): readonly string[] {
  const live = liveHosts(world);
  if (omitsSomeReport(world.raft.about)) return coarseStallFacts(world, target, traffic);
  const leader = world.currentLeader();
  if (leader === undefined) return sortedUniqueFacts(electionFacts(world, live, traffic));
  return sortedUniqueFacts(leaderFacts(world, live, leader, target, traffic));
}

/**
 * The details of a stall, which name further possible causes:
 *
 * - A snapshot overlaps its receiver's log, or all the entries that the leader sends.
 * - A member keeps rejecting requests that begin before its snapshot.
 * - A node that cannot win has a shorter election timeout than those that can.
 * - A member without pre-vote and check-quorum is in a later term, and a leader with check-quorum ignores it.
 */
export function stallDetails(world: World, traffic: RecentTraffic): readonly string[] {
  const leader = world.currentLeader();
  const details = liveHosts(world).flatMap(({ id, core, options }): OptionalFacts => {
    if (leader === undefined) return [];
    const requests = traffic.from(leader.id, id).filter((one) => one.kind === 'append-request');
    const offers = requests.filter(({ entries }) => entries.length > 0);
    const isCovered = (one: AppendRequest): boolean =>
      one.prevLogIndex < (core?.snapshot?.index ?? 0);
    const refuses = traffic.from(id, leader.id).some(isAppendRejection);
    const isAhead = (core?.currentTerm ?? 0) > leader.core.currentTerm;
    const isUnlike = leader.options.checkQuorum && !options.checkQuorum && !options.preVote;
    return [
      isAhead && isUnlike && 'member-without-check-quorum',
      offers.length > 0 && offers.every(isCovered) && 'snapshot-overlaps-entries',
      refuses && requests.some(isCovered) && 'refusals-before-snapshot',
    ];
  });
  return sortedUniqueFacts([
    world.checker.causes.hasSnapshotOverEntries && 'snapshot-overlaps-entries',
    fasterRival(world, traffic) !== undefined && 'rival-has-shorter-timeout',
    ...details,
  ]);
}

/** The coarser facts of a stall, for an adapter that does not report everything. */
function coarseStallFacts(
  world: World,
  target: LogIndex,
  traffic: RecentTraffic,
): readonly string[] {
  const { nodes } = world;
  const term = world.currentLeader()?.core.currentTerm;
  const hasAll = ({ core }: SimulatedHost): boolean =>
    core === null || (core.lastApplied >= target && core.currentTerm === term);
  if (target > 0)
    return [nodes.every(hasAll) ? 'member-names-other-leader' : 'member-does-not-apply'];
  const allRefuse = nodes.every(({ id, isLive }) => !isLive || traffic.hasRejected(id));
  return [allRefuse ? 'all-refuse' : 'write-is-not-applied'];
}

function sortedUniqueFacts(facts: OptionalFacts): readonly string[] {
  return [...new Set(facts.filter((fact) => fact !== false))].sort();
}

type OptionalFacts = readonly (string | false)[];

function leaderFacts(
  world: World,
  live: readonly SimulatedHost[],
  { core: leader, diagnostics }: RunningHost,
  target: LogIndex,
  traffic: RecentTraffic,
): OptionalFacts {
  if (world.now - diagnostics.roleSince < NEW_LEADER_TIMEOUTS * longestTimeout(live))
    return ['leaders-change'];
  const { configuration, id, log } = leader;
  const members = live.flatMap(({ core }) =>
    core !== null && core.id !== id && isMember(configuration, core.id) ? core : [],
  );
  const factsOf = (member: NodeView, index: LogIndex): OptionalFacts => {
    const lag = memberLagFact(member, leader, index);
    return lag === false ? [] : laggingMemberFacts(lag, member, leader, traffic);
  };
  if (target > 0) {
    const lags = members.flatMap((member) => factsOf(member, target));
    if (lags.length > 0) return lags;
  } else if (leader.commitIndex < log.lastIndex) {
    // Only the voters that lack the leader's last entry can keep it from committing.
    const holds = (node: NodeView): boolean =>
      node.currentTerm === leader.currentTerm && node.log.holds(log.lastIndex, log.lastTerm);
    const has = (voter: NodeId): boolean =>
      voter === id || members.some((member) => member.id === voter && holds(member));
    const lacking = members.filter((member) => mayVote(configuration, member.id) && !holds(member));
    if (!hasMajority(configuration, has)) {
      const lags = lacking.flatMap((member) => factsOf(member, log.lastIndex));
      return lags.length > 0 ? lags : ['needs-voter-that-is-gone'];
    }
  }
  if (!mayVote(configuration, id)) return ['leader-is-no-voter'];
  if (leader.commitIndex < log.lastIndex) {
    const lacksOwn = log.lastTerm < leader.currentTerm;
    return ['leader-does-not-commit', lacksOwn && 'no-entry-of-its-term'];
  }
  const refuses = traffic.hasRejected(id);
  return ['log-is-committed', target === 0 && (refuses ? 'leader-refuses' : 'leader-is-silent')];
}

/** The facts of a lagging member: what it lacks, and which messages it keeps exchanging with its leader. */
function laggingMemberFacts(
  lag: string,
  member: NodeView,
  leader: NodeView,
  traffic: RecentTraffic,
): OptionalFacts {
  const requests = traffic.from(leader.id, member.id);
  const answers = traffic.from(member.id, leader.id);
  const appends = requests.filter((packet) => packet.kind === 'append-request');
  const getsSnapshots = requests.some(({ kind }) => kind === 'snapshot-request');
  if (appends.length === 0 && !getsSnapshots) return ['member-is-sent-nothing'];
  if (!answers.some(({ kind }) => kind === 'append-response' || kind === 'snapshot-response')) {
    const isStranger = !mayVote(member.configuration, leader.id);
    return [lag, isStranger ? 'member-ignores-unknown-leader' : 'member-is-silent'];
  }
  if (member.currentTerm !== leader.currentTerm) return [lag, 'member-answers'];
  const offers = appends.filter(({ entries }) => entries.length > 0);
  if (answers.some(isAppendRejection)) {
    const covered = member.snapshot?.index ?? -1;
    if (offers.some(({ prevLogIndex }) => prevLogIndex <= covered))
      return [
        'member-refuses-entries-at-its-snapshot',
        member.log.lastIndex > covered ? 'it-has-later-entries' : 'its-log-ends-there',
      ];
    if (offers.some(({ prevLogIndex, prevLogTerm }) => member.log.holds(prevLogIndex, prevLogTerm)))
      return ['member-refuses-entries-that-fit'];
    if (!getsSnapshots) return [lag, 'leader-repeats-refused-request'];
  }
  if (getsSnapshots) return [lag, 'leader-repeats-snapshot'];
  return [lag, offers.length > 0 ? 'leader-repeats-entries' : 'leader-sends-no-entries'];
}
