// States are large, and messages and writes take time by their size. A run with this kind begins
// with a phase without faults, in which a node joins or returns under a steady load. Its snapshot
// takes longer to arrive than the leader takes to compact again. The limits then stay for the
// run's other faults, until one of them says `calm`.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration, type World, busyClientsOf } from '../../../sim/index.ts';
import { everStartedNodes, type GeneratorContext, type GeneratorStep } from '../context.ts';
import { nonMembersOf } from '../operations.ts';
import { waitUntil } from './parts.ts';

/** Many times the 10 characters per tick that the phase's clients write. */
const BANDWIDTH_MIN = 100;
const BATCH_ENTRIES_MIN = 16;
const POLL_TICKS = 10;
/** Enough for the four snapshots after which the rule `behind-under-load` gives up. */
const POLLS_MAX = 60;

/** Changes a bandwidth in the middle of other faults. */
export function otherBandwidth({ dice }: GeneratorContext): GeneratorStep {
  return `set ${dice.pick(['network', 'disk'])}.bandwidth to ${dice.pick([0, 20, 100, 1000])}`;
}

export function largeStatePhase(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const { snapshotEvery, snapshotKeep, snapshotPadding = 0 } = world.settings;
  const { options } = everStartedNodes(context)[0];
  // With small batches, the load would take more than half of what replication can carry.
  if (options.batchEntriesMax < BATCH_ENTRIES_MIN || options.batchSizeMax < BANDWIDTH_MIN)
    return otherBandwidth(context);
  const { size, bandwidth } = drawSizes(context, options.snapshotChunkSize);
  const checkpointTicks = dice.pick([1, 2, 4, 8]);
  const longest = options.electionTimeoutTicksMax;
  return [
    world.now > 0 && 'calm',
    waitUntil((later) => later.world.leader() !== undefined, 4 * longest),
    `set snapshot.padding to ${size}`,
    `set snapshot.every to ${dice.pick([8, 12, 16])}`,
    `set snapshot.keep to ${dice.pick([0, 2, 5])}`,
    `set network.bandwidth to ${bandwidth}`,
    `set disk.bandwidth to ${Math.max(BANDWIDTH_MIN, Math.ceil(size / checkpointTicks))}`,
    `keep ${dice.between(3, 5)} clients busy`,
    arrival,
    `tick ${3 * longest}`,
    `keep ${busyClientsOf(world)} clients busy`,
    `set snapshot.padding to ${snapshotPadding}`,
    `set snapshot.every to ${snapshotEvery}`,
    `set snapshot.keep to ${snapshotKeep}`,
  ];
}

/** A state that takes 30 to 50 ticks to send, in chunks that each take one tick at most. */
function drawSizes({ dice, world }: GeneratorContext, chunkSize: number) {
  const ticks = dice.between(30, 50);
  const hasChunks = world.raft.about.options?.has('snapshotChunkSize') ?? true;
  if (!hasChunks) return { size: 2 * BANDWIDTH_MIN * ticks, bandwidth: 2 * BANDWIDTH_MIN };
  // A chunk takes a round trip, which is usually two ticks.
  return { size: chunkSize * (ticks >> 1), bandwidth: Math.max(BANDWIDTH_MIN, chunkSize) };
}

/** A follower misses a compaction and returns, or a new node joins after one. */
function arrival(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const leader = world.leader()?.id;
  if (leader === undefined) return null;
  const { can } = world.raft.about;
  const { voters } = newestConfiguration(world);
  const follower = voters.length > 2 ? dice.pick(voters.filter((id) => id !== leader)) : undefined;
  const newcomer = nonMembersOf(context).at(0);
  const busy = `tick ${dice.between(40, 60)}`;
  const arrivals: GeneratorStep[] = [];
  if (follower !== undefined)
    arrivals.push([`crash ${follower}`, busy, `restart ${follower}`, catchUp(follower, POLLS_MAX)]);
  if (newcomer !== undefined) {
    const join = (line: string): number =>
      arrivals.push([busy, line, catchUp(newcomer, POLLS_MAX)]);
    if (can.has('changes')) join(`add ${newcomer}${can.has('learners') ? ' as learner' : ''}`);
    if (can.has('read-only-peers')) join(`attach ${newcomer} to ${dice.pick(voters)}`);
  }
  return arrivals.length > 0 ? dice.pick(arrivals) : busy;
}

function catchUp(id: NodeId, polls: number): GeneratorStep {
  return ({ world }) =>
    polls > 0 && !isClose(world, id) && [`tick ${POLL_TICKS}`, catchUp(id, polls - 1)];
}

/** Whether a node lacks no more committed entries than the clients can have in flight. */
function isClose(world: World, id: NodeId): boolean {
  const applied = world.nodes.at(id)?.core?.lastApplied ?? 0;
  return applied + busyClientsOf(world) >= (world.leader()?.core.commitIndex ?? 0);
}
