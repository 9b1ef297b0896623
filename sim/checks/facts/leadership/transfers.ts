// Finds the conditions under which a leadership transfer may fail even without a fault.

import type { NodeId } from '../../../../core/index.ts';
import { isJoint, isMember, mayVote } from '../../../common/majority.ts';
import { internalStateOf, type NodeView } from '../../../common/node-view.ts';
import { sizeOfEntries } from '../../../common/throughput.ts';
import { isRunning } from '../../../node/simulated-host.ts';
import { blocksOnWrites, hasUnappliedChange } from '../../design.ts';
import { isHeldUp } from '../../hold-ups.ts';
import { diskBandwidthOf } from '../../../state/strain.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView, RunningHostView } from '../../../state/view.ts';

export type TransferObstacles = Readonly<ReturnType<typeof transferObstaclesOf>>;

/**
 * What may keep a transfer that begins now from succeeding. With `isOrdered`, the TimeoutNow is already sent,
 * so only the election remains.
 */
export function transferObstaclesOf(
  world: CheckedWorld,
  leader: NodeView,
  target: NodeId,
  isOrdered: boolean,
) {
  const { id, configuration, configurationIndex, currentTerm, options } = leader;
  const { latencyMax } = world.network;
  // With a bandwidth, a write takes at least a tick.
  const writeTicks = Math.max(world.settings.diskLatency.max, diskBandwidthOf(world) > 0 ? 1 : 0);
  // An implementation that waits for its disk may have to finish another write first, and may
  // write its term and its vote one after the other.
  const writes = blocksOnWrites(world) ? 8 : 2;
  const needed = 2 * latencyMax + Math.max(options.heartbeatTicks, writes * writeTicks);
  const wholeTransfer = (): number =>
    5 * latencyMax + 3 * writeTicks + storingTicks(world, leader, world.nodes[target]);
  const running = world.nodes.filter(isRunning);
  const follows = ({ core }: RunningHostView): boolean =>
    core.role.kind === 'follower' &&
    core.leaderId === id &&
    core.currentTerm === currentTerm &&
    isMember(configuration, core.id);
  const ticksOf = (host: HostView): number => needed + writeBacklogTicks(world, host);
  return {
    configuration,
    /** Whether a membership change is in progress, or has removed or demoted the leader. */
    hasOpenChange:
      isJoint(configuration) ||
      configurationIndex > leader.commitIndex ||
      !mayVote(configuration, id) ||
      running.some((host) => isMember(configuration, host.id) && hasUnappliedChange(world, host)),
    /**
     * Whether messages and writes are so slow that the transfer may outlast an election timeout. This counts
     * more round trips and writes than the hold-up `slow-messages` does.
     */
    isSlow:
      running.some((host) => needed >= host.options.electionTimeoutTicksMin) ||
      (!isOrdered && wholeTransfer() >= options.electionTimeoutTicksMin),
    /** The running nodes that are not members, or do not follow the leader. */
    strays: running.filter((host) => host.id !== id && !follows(host)).map((one) => one.id),
    /** The nodes whose pending writes leave too little time for the election. */
    writers: running
      .filter((host) => ticksOf(host) >= host.options.electionTimeoutTicksMin)
      .map((one) => one.id),
    /** How many ticks the election may take, including pending writes. */
    ticks: Math.max(...running.map(ticksOf)),
  };
}

/** The ticks that the disk's bandwidth adds until a target has stored the leader's whole log. */
function storingTicks(world: CheckedWorld, { log }: NodeView, target: HostView): number {
  if (diskBandwidthOf(world) === 0 || target.core === null) return 0;
  const lacking = log.entriesFrom(Math.max(target.core.log.lastIndex, log.baseIndex) + 1);
  const ticks = Math.floor(sizeOfEntries(lacking) / diskBandwidthOf(world));
  return writeBacklogTicks(world, target) + ticks;
}

export function hasNoObstacles({
  hasOpenChange,
  isSlow,
  strays,
  writers,
}: TransferObstacles): boolean {
  return !hasOpenChange && !isSlow && strays.length === 0 && writers.length === 0;
}

/** Whether a target was sent the whole log, and will not reject a part of it. */
export function isTransferTargetUpToDate(
  world: CheckedWorld,
  leader: NodeView,
  target: NodeId,
): boolean {
  const { min, max } = world.network.latencyOf(leader.id, target);
  return (
    hasSentAll(world, leader, target) &&
    (min === max || world.nodes[target].core?.log.lastIndex === leader.log.lastIndex)
  );
}

function hasSentAll(world: CheckedWorld, leader: NodeView, target: NodeId): boolean {
  const { id, log } = leader;
  const role = internalStateOf(leader)?.role;
  if (role?.kind === 'leader') {
    return role.peers[target]?.flow === 'replicate' && role.nextIndex[target] === log.lastIndex + 1;
  }
  // During a write, a leader may have entries that it has not shown yet.
  if (leader.role.kind !== 'leader' || isHeldUp(world, world.nodes[id], ['write'])) return false;
  const acknowledged = world.evidence.acknowledged(leader, target);
  const isSent = acknowledged > 0 && leader.role.nextIndex[target] === log.lastIndex + 1;
  return isSent || acknowledged === log.lastIndex;
}

/** The ticks that a write still takes beyond the usual latency, because it began while the disk was slow. */
export function writeBacklogTicks({ now, settings }: CheckedWorld, { disk }: HostView): number {
  return Math.max(0, (disk.pending.at(-1)?.due ?? 0) - now - settings.diskLatency.max);
}
