// What tells one cause of a stall from another, as stable codes without nodes, indexes or ticks.
// The codes name where the cluster is stuck and what its nodes do about it, and leave out what chance decides.

import type { AppendRequest, LogIndex, NodeId } from '../../core/index.ts';
import { lagOf } from '../checks/facts/replication/lag.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { RunningServer, Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { liveServers } from './electable.ts';
import { electionFacts } from './election-facts.ts';
import { fasterRival } from './faster-rival.ts';
import { longestTimeout } from './recovery-time.ts';
import { isRefusal, type Traffic } from './traffic.ts';
import { reportsLess } from '../common/declared/model.ts';

/** A leader is new for so many of the longest election timeouts. */
const NEW_TIMEOUTS = 5;

/** The facts of a stalled world, sorted. `target`: the index that all members must have applied. */
export function stallFacts(world: World, target: LogIndex, traffic: Traffic): readonly string[] {
  const live = liveServers(world);
  if (reportsLess(world.raft.about)) return reportedFacts(world, target, traffic);
  const leader = world.currentLeader();
  if (leader === undefined) return sorted(electionFacts(world, live, traffic));
  return sorted(leaderFacts(world, live, leader, target, traffic));
}

/**
 * What else may have caused a stall: a snapshot that overlaps its receiver's log, or all entries that the leader sends.
 * Or a member that keeps refusing while the leader's requests begin before that member's snapshot, or a faster rival.
 * Or a member without PreVote and CheckQuorum in a later term, whose vote requests a leader with CheckQuorum ignores.
 */
export function stallDetails(world: World, traffic: Traffic): readonly string[] {
  const leader = world.currentLeader();
  const details = liveServers(world).flatMap(({ id, core, options }): Facts => {
    if (leader === undefined) return [];
    const requests = traffic.from(leader.id, id).filter((one) => one.kind === 'append-request');
    const offers = requests.filter(({ entries }) => entries.length > 0);
    const isCovered = (one: AppendRequest): boolean =>
      one.prevLogIndex < (core?.snapshot?.index ?? 0);
    const refuses = traffic.from(id, leader.id).some(isRefusal);
    const isAhead = (core?.currentTerm ?? 0) > leader.core.currentTerm;
    const isUnlike = leader.options.checkQuorum && !options.checkQuorum && !options.preVote;
    return [
      isAhead && isUnlike && 'member-without-check-quorum',
      offers.length > 0 && offers.every(isCovered) && 'snapshot-overlaps-entries',
      refuses && requests.some(isCovered) && 'refusals-before-snapshot',
    ];
  });
  return sorted([
    world.checker.causes.hasSnapshotOverEntries && 'snapshot-overlaps-entries',
    fasterRival(world, traffic) !== undefined && 'rival-has-shorter-timeout',
    ...details,
  ]);
}

/** Where messages or logs are not reported, little more is known than what clients get. */
function reportedFacts(world: World, target: LogIndex, traffic: Traffic): readonly string[] {
  const { nodes } = world;
  const term = world.currentLeader()?.core.currentTerm;
  const hasAll = ({ core }: Server): boolean =>
    core === null || (core.lastApplied >= target && core.currentTerm === term);
  if (target > 0)
    return [nodes.every(hasAll) ? 'member-names-other-leader' : 'member-does-not-apply'];
  const allRefuse = nodes.every(({ id, isLive }) => !isLive || traffic.hasRejected(id));
  return [allRefuse ? 'all-refuse' : 'write-is-not-applied'];
}

function sorted(facts: Facts): readonly string[] {
  return [...new Set(facts.filter((fact) => fact !== false))].sort();
}

type Facts = readonly (string | false)[];

function leaderFacts(
  world: World,
  live: readonly Server[],
  { core: leader, roleSince }: RunningServer,
  target: LogIndex,
  traffic: Traffic,
): Facts {
  if (world.now - roleSince < NEW_TIMEOUTS * longestTimeout(live)) return ['leaders-change'];
  const { configuration, id, log } = leader;
  const members = live.flatMap(({ core }) =>
    core !== null && core.id !== id && isMember(configuration, core.id) ? core : [],
  );
  const factsOf = (member: NodeView, index: LogIndex): Facts => {
    const lag = lagOf(member, leader, index);
    return lag === false ? [] : withExchange(lag, member, leader, traffic);
  };
  if (target > 0) {
    const lags = members.flatMap((member) => factsOf(member, target));
    if (lags.length > 0) return lags;
  } else if (leader.commitIndex < log.lastIndex) {
    // Only the voters without its last entry keep a leader from committing.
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

/** What a member lacks, with what passes between it and its leader. */
function withExchange(lag: string, member: NodeView, leader: NodeView, traffic: Traffic): Facts {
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
  if (answers.some(isRefusal)) {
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
