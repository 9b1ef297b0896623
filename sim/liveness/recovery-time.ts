// How long a cluster without faults may take to recover. The bound follows from every setting that
// costs time.

import { entrySize, majorityOf } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { rpcTimeoutTicks } from '../checks/design.ts';
import { drawBetween } from '../common/determinism/random.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { HostView } from '../state/view.ts';
import type { AppliedCommands } from '../checks/facts/replication/applied-commands.ts';
import { isBlockedByWrite } from '../checks/hold-ups.ts';
import { writeBacklogTicks } from '../checks/facts/leadership/transfers.ts';

/** The usual deadline for recovery, in longest election timeouts. */
const RECOVERY_TIMEOUTS = 20;
/** The shorter deadline with `setup.impatient`, for searches that only look for suspected stalls. */
const IMPATIENT_TIMEOUTS = 6;

/**
 * An upper bound on the sequential messages, each with its write, that an election, a write and a read need
 * together.
 */
const RECOVERY_TRIPS_MAX = 24;

/**
 * How many RPC timeouts a recovery may need: a RequestVote, an AppendEntries and a snapshot may each wait
 * behind a lost RPC.
 */
const RPC_WAITS = 3;

/** How many elections are sampled to estimate the chance of a split vote. */
const ELECTIONS_SAMPLED = 400;

/**
 * The deadline allows for so many split votes in a row that only one correct cluster in this many exceeds it.
 */
const FALSE_STALL_ODDS = 1_000_000_000;

/**
 * If a smaller percentage of elections has a winner, no deadline allows for the split votes, and a stall may
 * be exempt.
 */
export const DECIDED_PERCENT_MIN = 20;

/** Conflicting terms in a follower's log that the usual bound allows for. */
const CONFLICTING_TERMS_MAX = 10;

/**
 * How many snapshots a follower may need to catch up: the one in transit, a newer one, and an earlier
 * leader's.
 */
const SNAPSHOTS_PER_CATCH_UP = 3;

/** The assumed size of a command in a library's snapshot, beyond its text, in characters. */
const COMMAND_OVERHEAD = 30;

/** Ticks that a message, and the write that follows it, take at most by the settings. */
export function messageAndWriteTicks({ network, settings }: CheckedWorld): number {
  return network.latency.max + settings.diskLatency.max;
}

/** The usual deadline for a phase of the recovery, in ticks, before any extension. */
export function usualRecoveryTicks(world: CheckedWorld, hosts: readonly HostView[]): number {
  if (world.setup.impatient === true)
    return Math.max(
      IMPATIENT_TIMEOUTS * longestTimeout(hosts),
      RECOVERY_TRIPS_MAX * messageAndWriteTicks(world),
    );
  const waits =
    RPC_WAITS * Math.max(...hosts.map(({ options }) => rpcTimeoutTicks(world, options)));
  return (
    waits +
    Math.max(
      RECOVERY_TIMEOUTS * longestTimeout(hosts),
      RECOVERY_TRIPS_MAX * messageAndWriteTicks(world),
    )
  );
}

/**
 * A generous time limit for a write followed by a read at a lagging follower. `longest` is the longest
 * election timeout.
 */
export function requestTicks(world: CheckedWorld, longest: number): number {
  return 2 * longest + RECOVERY_TRIPS_MAX * messageAndWriteTicks(world);
}

/** The longest election timeout that a node may draw. */
export function longestTimeout(hosts: readonly HostView[]): number {
  return Math.max(...hosts.map(({ options }) => options.electionTimeoutTicksMax));
}

/**
 * Ticks that a healthy cluster may still need after `elapsed` ticks, which were at least
 * `usualRecoveryTicks`; 0 in most clusters. Anything that began under earlier settings must end first.
 * Without a leader, elections may tie for longer than usual. In any case, the members must get
 * the entries that they lack.
 */
export function remainingTicks(
  world: CheckedWorld,
  hosts: readonly HostView[],
  elapsed: number,
): number {
  const pending = leftoverDelayTicks(world, hosts);
  const catchUp = catchUpTicks(world, hosts) + blockedWriteTicks(world, hosts);
  if (pending > 0 || world.currentLeader() !== undefined) return pending + catchUp;
  const elections = electionsNeeded(decidedElectionsPercent(world, hosts));
  return catchUp + Math.max(0, elections * longestTimeout(hosts) - elapsed);
}

/**
 * Extra ticks for a node that is blocked by a write now: one write for each entry that it lacks, because a
 * library that blocks may store a batch entry by entry.
 */
function blockedWriteTicks(world: CheckedWorld, hosts: readonly HostView[]): number {
  const end = Math.max(...hosts.map(({ core }) => core?.log.lastIndex ?? 0));
  const lacking = hosts
    .filter((host) => isBlockedByWrite(world, host))
    .map(({ core }) => end - (core?.log.lastIndex ?? end));
  return Math.max(0, ...lacking) * world.settings.diskLatency.max;
}

/** How many split votes in a row the deadline allows for, if `decided` percent of elections have a winner. */
function electionsNeeded(decided: number): number {
  if (decided < DECIDED_PERCENT_MIN) return 0;
  let elections = 0;
  for (let clusters = FALSE_STALL_ODDS; clusters > 0; elections++) {
    clusters = Math.trunc((clusters * (100 - decided)) / 100);
  }
  return elections;
}

/**
 * Estimates the percentage of elections without a split vote, by sampling the nodes' timeouts. An election
 * has a winner if enough voters have not campaigned yet when the first RequestVote arrives.
 */
export function decidedElectionsPercent(world: CheckedWorld, hosts: readonly HostView[]): number {
  const { voters } = world.checker.committedConfiguration.configuration;
  const candidates = hosts.filter(({ id, isLive }) => isLive && voters.includes(id));
  const tiedMax = candidates.length + 1 - majorityOf(voters);
  const trip = Math.max(1, messageAndWriteTicks(world));
  let decided = 0;
  for (let election = 0; election < ELECTIONS_SAMPLED; election++) {
    const timeouts = candidates.map(({ id, options }) => {
      const { electionTimeoutTicksMin: least, electionTimeoutTicksMax: most } = options;
      return drawBetween(0, election, id, least, most);
    });
    const first = Math.min(...timeouts);
    if (timeouts.filter((timeout) => timeout < first + trip).length <= tiedMax) decided += 1;
  }
  return Math.trunc((100 * decided) / ELECTIONS_SAMPLED);
}

/** Ticks until all slow writes and long timeouts from earlier settings have ended. */
export function leftoverDelayTicks(world: CheckedWorld, hosts: readonly HostView[]): number {
  return Math.max(...hosts.map((host) => leftoverDelayTicksOf(world, host)));
}

function leftoverDelayTicksOf(world: CheckedWorld, host: HostView): number {
  const { core, options } = host;
  const { timeoutGiven } = host.clock;
  const isLong = core !== null && timeoutGiven > options.electionTimeoutTicksMax;
  const isWaiting = isLong && !world.currentLeader();
  return Math.max(writeBacklogTicks(world, host), isWaiting ? timeoutLeft(core, timeoutGiven) : 0);
}

/**
 * The ticks left of an election timeout that the test has set. The whole timeout, if the node does not show
 * its timer.
 */
function timeoutLeft(node: NodeView, given: number): number {
  const inside = internalStateOf(node);
  if (inside === undefined) return given;
  return inside.electionTimeout === given ? given - inside.electionElapsed : 0;
}

/**
 * Estimates the ticks that all members need to catch up: a round trip for each window of entries, snapshot
 * chunk and conflicting term.
 */
export function catchUpTicks(world: CheckedWorld, hosts: readonly HostView[]): number {
  const cores = hosts.flatMap(({ core }) => core ?? []);
  const { commands } = world.checks;
  if (commands !== null) return opaqueCatchUpTicks(world, cores, commands);
  // Between two leaders, the longest log stands in for that of the next one.
  const leader =
    world.currentLeader()?.core ?? cores.sort((a, b) => b.log.lastIndex - a.log.lastIndex).at(0);
  if (leader === undefined) return 0;
  const committed = Math.min(...cores.map(({ commitIndex }) => commitIndex));
  const lag = leader.log.lastIndex - committed;
  const readOnly = cores.filter(({ role }) => role.kind === 'read-only').length;
  const { latency } = world.network;
  // Pipelining does not help a read-only peer, which fetches one batch at a time, or if batches can be
  // reordered and rejected.
  const isPipelined = readOnly === 0 && latency.min === latency.max;
  // A leader that waits for each response may also probe for the last common entry one index at a time.
  const waits = rpcTimeoutTicks(world, leader.options) > 0;
  const together = waits
    ? 1
    : Math.min(
        ...cores.map((core) => batchEntries(core) * (isPipelined ? core.options.inflightMax : 1)),
      );
  // Any node may be the source of a read-only peer, or the next leader.
  const size = Math.max(
    ...cores.map(({ log, snapshot }) =>
      committed < log.baseIndex ? (snapshot?.data.length ?? 0) : 0,
    ),
  );
  const piece = Math.min(...hosts.map(({ options }) => options.snapshotChunkSize));
  const terms = new Set(
    leader.log.entriesFrom(Math.max(committed, leader.log.baseIndex) + 1).map(({ term }) => term),
  ).size;
  const turns =
    Math.trunc(lag / together) +
    SNAPSHOTS_PER_CATCH_UP * Math.trunc(size / piece) +
    (terms > CONFLICTING_TERMS_MAX ? terms : 0);
  const pause = waits ? leader.options.heartbeatTicks : 0;
  // Read-only peers may form a chain, in which each waits for its source.
  return turns * (1 + readOnly) * (pause + replicationRoundTicks(world));
}

/** Ticks for a request, its write and its response. */
export function replicationRoundTicks({ network, settings }: CheckedWorld): number {
  return 2 * Math.max(1, network.latency.max) + settings.diskLatency.max;
}

/**
 * Replaces `catchUpTicks` if logs are not reported. It assumes that a node may lack every proposed command
 * that it has not applied.
 */
function opaqueCatchUpTicks(
  world: CheckedWorld,
  cores: readonly NodeView[],
  commands: AppliedCommands,
): number {
  if (cores.length === 0) return 0;
  const applied = Math.min(...cores.map(({ lastApplied }) => lastApplied));
  const { all, proposedCount } = commands;
  const size = all.reduce((sum, { entry }) => sum + entry.command.length + COMMAND_OVERHEAD, 0);
  const piece = Math.min(...cores.map(({ options }) => options.snapshotChunkSize));
  const pieces = applied < all.length ? SNAPSHOTS_PER_CATCH_UP * Math.trunc(size / piece) : 0;
  const turns = Math.max(all.length, proposedCount) - applied + pieces;
  return turns * (cores[0].options.heartbeatTicks + replicationRoundTicks(world));
}

/** The number of entries that always fit in one batch. */
function batchEntries({ log, options }: NodeView): number {
  const { batchEntriesMax, batchSizeMax } = options;
  const largest = log
    .entriesFrom(log.baseIndex + 1)
    .reduce((most, entry) => Math.max(most, entrySize(entry)), 1);
  return Math.min(batchEntriesMax, Math.max(1, Math.trunc(batchSizeMax / largest)));
}
