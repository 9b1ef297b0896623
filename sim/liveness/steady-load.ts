// Watches a cluster while `keep N clients busy` lasts and no fault is active: members must catch
// up, and clients must keep getting answers. The final check cannot see either, because it begins
// by ending the load.
//
// Catching up is measured in rounds, as in thesis 4.2.1. A round ends when the member has applied
// what the leader had committed at its start, and the member has caught up if the round was short.

import type { Ended } from '../../core/client/index.ts';
import type { CoreEvent, Entry, LogIndex, NodeId, Term } from '../../core/index.ts';
import { isClusterFaultFreeSince } from '../checks/facts/leadership/leaderships.ts';
import type { OutageUnderLoad } from '../checks/final-check-facts.ts';
import { WORLD } from '../common/endpoint.ts';
import { hasMajority, isJoint, isMember, mayVote } from '../common/majority.ts';
import { sizeOfEntry } from '../common/throughput.ts';
import type { Listener } from '../state/listener.ts';
import { isRunning } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { HostView, RunningHostView } from '../state/view.ts';
import {
  type Load,
  answerTicks,
  catchUpTicksUnderLoad,
  hasTimeForHeartbeats,
  hasOversizedSnapshot,
  isFloodedWithCopies,
  isLoadLight,
  shortRoundTicks,
} from './load-limits.ts';
import {
  leftoverDelayTicks,
  longestTimeout,
  remainingTicks,
  usualRecoveryTicks,
} from './recovery-time.ts';
import { timingExemption } from './timing-requirement.ts';
import { BusyClients, busyClientsOf } from '../state/strain.ts';

/** A member may need the snapshot in transit, a newer one, and an earlier leader's. */
const INSTALLS_MAX = 3;

/** From the next tick on, `count` clients send one request after another. */
export function keepClientsBusy(world: World, count: number): void {
  if (world.findPart(BusyClients) === undefined) world.listen(new SteadyLoadWatch(world));
  world.part(BusyClients).set(count);
  world.noteFault(WORLD, `load ${count}`, `clients that are kept busy: ${count}`);
}

/** A time with one leader, the same settings and no fault. */
interface Period extends Load {
  readonly leader: NodeId;
  readonly term: Term;
  readonly settings: string;
  entries: number;
  size: number;
  answeredAt: number;
  /** The tick in which the leader began its last write of a snapshot. */
  checkpointAt: number;
  /** The last tick with something that may legally replace the leader. */
  unsettledAt: number;
  /** The newest message of that tick. */
  unsettledMessage: number;
  /** Whether all that has had time to take effect, so that the leader must stay. */
  isSettled: boolean;
}

/**
 * The time from the loss of a settled leader until another settled leader has answered. Leaders may
 * change in it, but clients must get answers.
 */
interface Succession extends Pick<Period, 'leader' | 'term' | 'settings' | 'since'> {
  readonly answeredAt: number;
  /** Measured at the loss, because a cluster without a leader carries no load. */
  readonly isLoadLight: boolean;
  /** Set once the usual time is over, because it depends on what the nodes then still lack. */
  readonly deadline: number | undefined;
}

interface Progress {
  /** When the node last ended a short round, or was first watched. */
  readonly caughtUpAt: number;
  readonly installs: number;
  readonly roundAt: number;
  readonly target: LogIndex;
  /** Set once the usual time is over, because it depends on what the node then still lacks. */
  readonly deadline?: number;
}

/** Listens to no event of the fast path, and only from the first load on. */
class SteadyLoadWatch implements Listener<CheckedWorld> {
  private readonly world: CheckedWorld;
  private period: Period | null = null;
  private succession: Succession | null = null;
  private progress: (Progress | undefined)[] = [];

  constructor(world: CheckedWorld) {
    this.world = world;
  }

  applied({ id }: HostView, entry: Entry): void {
    if (id !== this.period?.leader) return;
    this.period.entries += 1;
    this.period.size += sizeOfEntry(entry);
  }

  installed({ id }: HostView): void {
    const known = this.progress[id];
    if (known !== undefined) this.progress[id] = { ...known, installs: known.installs + 1 };
  }

  writing({ id }: HostView, _core: unknown, { snapshot }: { readonly snapshot: unknown }): void {
    if (id === this.period?.leader && snapshot !== null) this.period.checkpointAt = this.world.now;
  }

  requestEnded({ outcome }: Ended): void {
    if (outcome.status !== 'ok' && outcome.reason === 'timed-out') return;
    const { period, succession, world } = this;
    if (period !== null) period.answeredAt = world.now;
    if (succession === null) return;
    this.succession = period?.isSettled
      ? null
      : { ...succession, answeredAt: world.now, deadline: undefined };
  }

  handedOver(): void {
    this.allowChangeOfLeader();
  }

  coreEvent(_host: HostView, { kind }: CoreEvent): void {
    if (kind === 'transfer-started') this.allowChangeOfLeader();
  }

  tickEnded(): void {
    const { world, period } = this;
    if (busyClientsOf(world) === 0) return void (this.period = this.succession = null);
    if (isTransferAsked(world)) this.allowChangeOfLeader();
    this.watchSuccession();
    if (period === null || !isUndisturbed(world, period)) return this.begin();
    const leader = world.currentLeader();
    if (leader?.id !== period.leader || leader.core.currentTerm !== period.term) {
      this.noteLoss(period);
      return this.begin();
    }
    const hosts = world.nodes.filter(isRunning);
    for (const host of hosts) this.watchProgress(period, leader, host, hosts);
    this.watchLeader(period, leader, hosts);
  }

  private begin(): void {
    const { world } = this;
    const { now } = world;
    const leader = world.lastFaultAt < now ? world.currentLeader() : undefined;
    this.progress = [];
    this.period =
      leader === undefined
        ? null
        : {
            leader: leader.id,
            term: leader.core.currentTerm,
            settings: settingsOf(world),
            since: now,
            entries: 0,
            size: 0,
            sizeWrittenBefore: leader.disk.sizeWritten,
            answeredAt: now,
            checkpointAt: now,
            unsettledAt: now,
            unsettledMessage: world.counts.lastMessageId,
            isSettled: false,
          };
  }

  private allowChangeOfLeader(): void {
    this.succession = null;
    this.unsettle();
  }

  private unsettle(): void {
    const { period, world } = this;
    if (period === null) return;
    period.isSettled = false;
    period.unsettledAt = period.answeredAt = world.now;
    period.unsettledMessage = world.counts.lastMessageId;
  }

  private watchProgress(
    period: Period,
    leader: RunningHostView,
    host: RunningHostView,
    hosts: readonly HostView[],
  ): void {
    const { world, progress } = this;
    const { now } = world;
    const { id, core } = host;
    if (!isFed(leader, host)) return void (progress[id] = undefined);
    const round = { roundAt: now, target: committedBy(world, leader) };
    const fresh: Progress = { caughtUpAt: now, installs: 0, ...round };
    let known = progress[id] ?? fresh;
    if (core.lastApplied >= known.target) {
      const isShort = now - known.roundAt <= shortRoundTicks(world, leader);
      known = isShort ? fresh : { ...known, ...round };
    }
    const ticks = now - known.caughtUpAt;
    if (known.deadline === undefined && ticks > 0 && ticks > usualRecoveryTicks(world, hosts))
      known = { ...known, deadline: now + catchUpTicksUnderLoad(world, leader, host, period) };
    progress[id] = known;
    const { deadline = Infinity } = known;
    const isLastBegun = known.installs === INSTALLS_MAX && awaitsSnapshot(world, leader, host);
    const installs = known.installs + Number(isLastBegun);
    // A leader may send any number of snapshots before the first response can reach it.
    const repeats = installs > INSTALLS_MAX && ticks > shortRoundTicks(world, leader);
    if (!repeats && now <= deadline) return;
    const isLight = isLoadLight(world, leader, period);
    progress[id] = fresh;
    world.checks.rules.lagsUnderLoad(host, {
      leader,
      ticks,
      installs,
      isLoadLight: isLight,
      isFloodedWithCopies: installs === 0 && isFloodedWithCopies(world, leader, host),
      hasOversizedSnapshot: hasOversizedSnapshot(world, leader, host),
    });
  }

  private watchLeader(period: Period, leader: RunningHostView, hosts: RunningHostView[]): void {
    const { world } = this;
    const { now, network } = world;
    const { configuration } = leader.core;
    const hasEntries = (id: NodeId): boolean =>
      !world.checks.reportsLog ||
      (world.nodes.at(id)?.core?.log.lastIndex ?? -1) >= leader.core.commitIndex;
    const isFollowing = ({ state, core }: RunningHostView): boolean =>
      core.currentTerm <= period.term && state !== 'candidate' && state !== 'pre-candidate';
    // A removed node hears no heartbeats, and may disrupt the cluster (thesis 4.2.3).
    const isOutsider = ({ id, state }: HostView): boolean =>
      state !== 'read-only' && !isMember(configuration, id);
    if (!keepsLeader(leader.core) || hosts.some(isOutsider)) return this.allowChangeOfLeader();
    if (period.isSettled) {
      const silentTicks = now - period.answeredAt;
      if (silentTicks <= answerTicks(world, hosts)) return;
      const isWriting = leader.disk.pending.some(({ snapshot }) => snapshot !== null);
      this.reportOutage(period.leader, {
        term: period.term,
        silentTicks,
        isDeposed: false,
        isElectionMistimed: false,
        checkpointTicks: isWriting ? now - period.checkpointAt : undefined,
        isLoadLight: isLoadLight(world, leader, period),
      });
      return this.unsettle();
    }
    if (!hosts.every(isFollowing)) return this.unsettle();
    if (now - period.unsettledAt < longestTimeout(hosts)) return;
    period.answeredAt = now;
    period.isSettled =
      hasMajority(configuration, hasEntries) &&
      leftoverDelayTicks(world, hosts) === 0 &&
      network.wheel.list(now).every(({ travelling: { packet } }) => {
        return packet.kind.includes('snapshot') || packet.id > period.unsettledMessage;
      });
  }

  private noteLoss(period: Period): void {
    const { world } = this;
    const { leader: id, term, settings, since, answeredAt, isSettled } = period;
    const leader = world.nodes[id];
    if (!isSettled || !isRunning(leader) || !keepsLeader(leader.core)) return;
    const lost = { leader: id, term, settings, since, answeredAt, deadline: undefined };
    this.succession ??= { ...lost, isLoadLight: isLoadLight(world, leader, period) };
  }

  /** A new leader must be elected before it can answer, so the deadline also allows for a recovery. */
  private watchSuccession(): void {
    const { world, succession } = this;
    if (succession === null) return;
    if (!isUndisturbed(world, succession)) return void (this.succession = null);
    const hosts = world.nodes.filter(isRunning);
    const silentTicks = world.now - succession.answeredAt;
    if (silentTicks <= answerTicks(world, hosts) + usualRecoveryTicks(world, hosts)) return;
    const { leader, term, isLoadLight: isLight } = succession;
    const deadline = succession.deadline ?? world.now + remainingTicks(world, hosts, silentTicks);
    if (world.now < deadline) return void (this.succession = { ...succession, deadline });
    this.reportOutage(leader, {
      term,
      silentTicks,
      isDeposed: true,
      isElectionMistimed: timingExemption(world, hosts, hosts) !== undefined,
      checkpointTicks: undefined,
      isLoadLight: isLight,
    });
  }

  private reportOutage(id: NodeId, outage: OutageUnderLoad): void {
    const { world } = this;
    const leader = world.nodes[id];
    this.succession = null;
    if (isRunning(leader) && hasTimeForHeartbeats(world))
      world.checks.rules.failsUnderLoad(leader, outage);
  }

  copy(world: CheckedWorld): SteadyLoadWatch {
    const copy = new SteadyLoadWatch(world);
    copy.period = this.period && { ...this.period };
    copy.succession = this.succession;
    copy.progress = this.progress.slice();
    return copy;
  }
}

/** Whether the settings are the same as in the tick `since`, and there has been no fault. */
function isUndisturbed(world: CheckedWorld, { settings, since }: Period | Succession): boolean {
  return settings === settingsOf(world) && isClusterFaultFreeSince(world, since - 1);
}

/** The settings that decide what a cluster can carry. A change of most of them is no fault. */
function settingsOf(world: CheckedWorld): string {
  const { settings, network } = world;
  const busyClients = busyClientsOf(world);
  const { diskLatency, snapshotPadding = 0, clientTimeout } = settings;
  return `${busyClients} ${diskLatency.max} ${snapshotPadding} ${clientTimeout} ${network.latency.max}`;
}

/** What others must apply. Without a log, `lastApplied` counts commands, and a commit index does not. */
function committedBy({ checks }: CheckedWorld, { core }: RunningHostView): LogIndex {
  return checks.reportsLog ? core.commitIndex : core.lastApplied;
}

/** Whether a snapshot is on its way to a node, and the leader no longer has the entries that it lacks. */
function awaitsSnapshot(world: CheckedWorld, leader: RunningHostView, host: RunningHostView) {
  return (
    host.core.log.lastIndex < leader.core.log.baseIndex &&
    world.network.wheel
      .list(world.now)
      .some(
        ({ travelling: { packet } }) => packet.kind === 'snapshot-request' && packet.to === host.id,
      )
  );
}

/** Whether a node gets its entries from the leader, or as a read-only peer from a member. */
function isFed({ id: leader, core: { configuration } }: RunningHostView, host: RunningHostView) {
  const { role } = host.core;
  if (role.kind === 'read-only') return isMember(configuration, role.source);
  return host.id !== leader && isMember(configuration, host.id);
}

/** Whether a node's configuration is committed, and gives it no reason to stop leading. */
function keepsLeader(core: RunningHostView['core']): boolean {
  const { id, configuration, configurationIndex, commitIndex, options } = core;
  return (
    mayVote(configuration, id) &&
    !isJoint(configuration) &&
    configurationIndex <= commitIndex &&
    options.maxLeaderTicks === 0
  );
}

function isTransferAsked({ clients }: CheckedWorld): boolean {
  for (const { outstanding } of clients.values())
    if (outstanding?.operation.ask.kind === 'transfer') return true;
  return false;
}
