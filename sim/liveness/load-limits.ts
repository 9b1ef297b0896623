// What a cluster can carry under a steady load, and how long its steps may then take.

import type { CheckedWorld } from '../checks/checked-world.ts';
import type { HostView, RunningHostView } from '../state/view.ts';
import { longestTimeout, requestTicks } from './recovery-time.ts';
import { diskBandwidthOf } from '../state/strain.ts';

/** The work of a leader since the tick `since`. */
export interface Load {
  readonly since: number;
  /** How many entries the leader has applied. */
  readonly entries: number;
  /** The size of those entries. */
  readonly size: number;
  /** The `sizeWritten` of the leader's disk in the tick `since`. */
  readonly sizeWrittenBefore: number;
}

/** The snapshots that a deadline allows for, each at twice its size for a library's encoding. */
const SNAPSHOT_COPIES = 6;

/**
 * Whether the load has taken at most half of what a link, a disk and the window of replication can
 * carry. A member then gains at least one tick on the leader in each tick.
 */
export function isLoadLight(world: CheckedWorld, leader: RunningHostView, load: Load): boolean {
  const ticks = world.now - load.since;
  const fits = (amount: number, rate: number): boolean => rate === 0 || 2 * amount <= rate * ticks;
  return (
    fits(load.size, world.network.bandwidth?.rate ?? 0) &&
    fits(leader.disk.sizeWritten - load.sizeWrittenBefore, diskBandwidthOf(world)) &&
    fits(load.entries * roundTicks(world, leader), entriesPerRound(world, load))
  );
}

/** Whether a link of limited bandwidth holds a backlog, in which several requests carry the same entries. */
export function isFloodedWithCopies(
  world: CheckedWorld,
  leader: RunningHostView,
  { id }: HostView,
): boolean {
  const { bandwidth, wheel } = world.network;
  if ((bandwidth?.longestWait ?? 0) <= shortRoundTicks(world, leader)) return false;
  const starts = wheel
    .list(world.now)
    .flatMap(({ travelling: { packet } }) =>
      packet.kind === 'append-request' && packet.to === id && packet.entries.length > 0
        ? packet.prevLogIndex
        : [],
    );
  return new Set(starts).size < starts.length;
}

/**
 * Whether a node needs a snapshot, and a server has sent one that takes over an election timeout on a link. A
 * test chooses the bandwidth for `snapshot.padding`, but a server sends its own files. Real TCP would deliver
 * those bit by bit, while a kit's connection sees nothing arrive, and breaks.
 */
export function hasOversizedSnapshot(
  { raft, network: { bandwidth } }: CheckedWorld,
  leader: RunningHostView,
  { core }: RunningHostView,
): boolean {
  if (raft.about.server === undefined || !bandwidth) return false;
  if (core.log.lastIndex >= leader.core.log.baseIndex) return false;
  return bandwidth.largestChunk > bandwidth.rate * leader.options.electionTimeoutTicksMin;
}

/** The longest round after which a member counts as caught up. */
export function shortRoundTicks(world: CheckedWorld, leader: RunningHostView): number {
  return leader.options.electionTimeoutTicksMin + 2 * roundTicks(world, leader);
}

/** The ticks in which a node must catch up, if half of each link and disk is free for that. */
export function catchUpTicksUnderLoad(
  world: CheckedWorld,
  leader: RunningHostView,
  { core }: RunningHostView,
  load: Load,
): number {
  const round = roundTicks(world, leader);
  const lag = Math.max(0, leader.core.log.lastIndex - core.lastApplied);
  const entries =
    round * Math.ceil(lag / entriesPerRound(world, load)) +
    transferTicks(world, lag * meanEntrySize(load));
  const size = largestSnapshot(world);
  const chunkSize = Math.min(...world.nodes.map(({ options }) => options.snapshotChunkSize));
  const snapshot = round * Math.ceil(size / chunkSize) + transferTicks(world, size);
  return 2 * (entries + SNAPSHOT_COPIES * snapshot);
}

/** The longest time without an answer to any client. A request may wait for two checkpoints. */
export function answerTicks(world: CheckedWorld, hosts: readonly HostView[]): number {
  const { clientTimeout, clientRetry } = world.settings;
  // Clients that give up sooner than this may never see an answer.
  const usual = requestTicks(world, longestTimeout(hosts)) + 4 * linkTicks(world);
  if (clientTimeout < usual) return Infinity;
  const retries = clientRetry * hosts.length;
  return usual + retries + 2 * transferTicks(world, largestSnapshot(world));
}

/**
 * Whether a heartbeat, its response and two writes fit into every election timeout, even behind the
 * largest message so far (paper 5.6).
 */
export function hasTimeForHeartbeats(world: CheckedWorld): boolean {
  const { network, nodes, raft } = world;
  const { rate = Infinity, largestBatch = 0, largestChunk = 0 } = network.bandwidth ?? {};
  // A library can send its heartbeats past a snapshot, unless its links keep their order.
  const sharesConnection = raft.library === undefined || network.order !== null;
  const largest = Math.max(largestBatch, sharesConnection ? largestChunk : 0);
  const trip = 2 * (linkTicks(world) + writeTicks(world)) + Math.ceil(largest / rate);
  const heartbeat = Math.max(...nodes.map(({ options }) => options.heartbeatTicks));
  return nodes.every(({ options }) => heartbeat + trip < options.electionTimeoutTicksMin);
}

/** Ticks for a request, its write and its response, and for the heartbeat that may start them. */
function roundTicks(world: CheckedWorld, { options }: HostView): number {
  return options.heartbeatTicks + 2 * linkTicks(world) + writeTicks(world);
}

/** One batch. A larger window does not help a read-only peer, or if batches are reordered. */
function entriesPerRound({ nodes }: CheckedWorld, load: Load): number {
  const batches = nodes.map(({ options: { batchEntriesMax, batchSizeMax } }) =>
    Math.min(batchEntriesMax, Math.trunc(batchSizeMax / meanEntrySize(load))),
  );
  return Math.max(1, Math.min(...batches));
}

function meanEntrySize({ size, entries }: Load): number {
  return entries === 0 ? 1 : Math.ceil(size / entries);
}

/** The latency of a message that waits for no other. */
function linkTicks({ network }: CheckedWorld): number {
  return Math.max(1, network.latencyMax - (network.bandwidth?.longestWait ?? 0));
}

function writeTicks(world: CheckedWorld): number {
  const { settings } = world;
  const diskBandwidth = diskBandwidthOf(world);
  return Math.max(settings.diskLatency.max, diskBandwidth > 0 ? 1 : 0);
}

/** The ticks that the bandwidths add to sending and storing so many characters. */
function transferTicks(world: CheckedWorld, size: number): number {
  const ticksAt = (rate: number): number => (rate === 0 ? 0 : Math.ceil(size / rate));
  return ticksAt(world.network.bandwidth?.rate ?? 0) + ticksAt(diskBandwidthOf(world));
}

function largestSnapshot({ nodes }: CheckedWorld): number {
  const sizes = nodes.flatMap(({ core, disk }) => [core, ...disk.pending]);
  return Math.max(...sizes.map((one) => one?.snapshot?.data.length ?? 0));
}
