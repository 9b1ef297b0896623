// Decides whether a cluster is calm: all members run and follow one leader, and no fault has been in force
// for so long that no timer or message of an earlier one is left. Only then can a leader be blamed for a
// request that fails, or for the end of its term.

import type { Configuration, NodeId, Term } from '../../../../core/index.ts';
import { isReported } from '../../../common/declared/model.ts';
import { isMember } from '../../../common/majority.ts';
import type { ReadOnly } from '../../../common/read-only.ts';
import type { ClientOrReadRequest } from '../../../state/listener.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import { rpcTimeoutTicks } from '../../design.ts';
import { isFaultless } from '../../hold-ups.ts';
import type { RuleBook } from '../../rule-book.ts';
import { FactTracker } from '../fact-tracker.ts';
import { PROGRESS_CHECK_INTERVAL } from '../replication/clear-link.ts';

/** A leader that all members have followed from the tick `since` on. */
export interface Reign {
  readonly leader: NodeId;
  readonly term: Term;
  readonly configuration: ReadOnly<Configuration>;
  readonly since: number;
}

/** The end of a reign in an idle cluster without faults. */
export interface IdleDeposition {
  readonly reign: Reign;
  /** The last tick in which a fault may have had an effect. */
  readonly quietSince: number;
  /** How many reigns have ended so since then, including this one. */
  readonly count: number;
  /** Whether the leader has still appended commands, which must come from earlier requests. */
  readonly hasBacklog: boolean;
}

/**
 * For how many of the longest election timeouts a reign must have lasted. Any follower that does not hear the
 * leader has campaigned by then, and the lease of an earlier leader is over.
 */
const SETTLING_TIMEOUTS = 2;

/** One or two reigns may end early in the aftermath of a fault. So many in a row do not. */
const SHORT_REIGNS_MAX = 3;

/** Whether a heartbeat and two round trips, with their writes, fit into every node's election timeout. */
export function hasCalmTiming({ network, settings, nodes }: CheckedWorld): boolean {
  const trips = 4 * (network.latencyMax + settings.diskLatency.max);
  let heartbeat = 0;
  let timeout = Infinity;
  for (const { options } of nodes) {
    heartbeat = Math.max(heartbeat, options.heartbeatTicks);
    timeout = Math.min(timeout, options.electionTimeoutTicksMin);
  }
  return heartbeat + trips <= timeout;
}

/** Looks at the cluster every few ticks. In between, `World.lastFaultAt` shows each new fault. */
export class CalmTracker extends FactTracker {
  reign: Reign | undefined;
  /** The last tick in which a fault may have had an effect. A late message puts it into the future. */
  quietSince = 0;
  /** The value of `World.lastFaultAt` that `quietSince` accounts for. */
  private faultAt = 0;
  /** Whether `quietSince` accounts for the messages that were in flight when the faults ended. */
  private hasSeenFlight = false;
  private requestAt = -1;
  /** The last index of a leader's log, and the last tick in which that was a new command. */
  private lastIndex = 0;
  private commandAt = -1;
  private shortReigns = 0;
  private readonly isOn = isReported(this.world.raft.about, 'status');

  /** The present reign, if the cluster is calm. */
  get calmReign(): Reign | undefined {
    const { reign, world } = this;
    if (reign === undefined || world.lastFaultAt !== this.faultAt) return undefined;
    return this.isSettled(reign) && this.lasts(reign) ? reign : undefined;
  }

  requested(packet: ClientOrReadRequest): void {
    this.requestAt = this.world.now;
    if (packet.kind !== 'client-request') return;
    if (packet.ask.kind === 'change' || packet.ask.kind === 'transfer') this.disturb();
  }

  /** Something has happened after which a correct leader may reject requests, or lose its term. */
  disturb(): void {
    this.reign = undefined;
    this.quietSince = Math.max(this.quietSince, this.world.now);
    this.hasSeenFlight = false;
    this.shortReigns = 0;
  }

  /** Keeps a calm cluster calm although a trial has just ended its faults, which counts as a fault itself. */
  overlookFault(): void {
    this.faultAt = this.world.lastFaultAt;
  }

  tickEnded(): void {
    const { world } = this;
    if (world.now % PROGRESS_CHECK_INTERVAL !== 0 || !this.isOn) return;
    const hasNewFault = world.lastFaultAt !== this.faultAt;
    this.faultAt = world.lastFaultAt;
    if (hasNewFault || !world.network.isReliable || !hasCalmTiming(world)) return this.disturb();
    if (!this.hasSeenFlight) {
      this.hasSeenFlight = true;
      for (const { due } of world.network.wheel.list(world.now))
        this.quietSince = Math.max(this.quietSince, due);
    }
    const reign = this.reign ?? this.findReign();
    if (reign === undefined) return;
    if (!this.areMembersFaultless(reign)) return this.disturb();
    this.reign = reign;
    if (this.lasts(reign)) return this.noteLog(reign);
    this.reign = undefined;
    this.noteEnd(reign);
  }

  private lasts({ leader, term, configuration }: Reign): boolean {
    const { core } = this.world.nodes[leader];
    return (
      core?.role.kind === 'leader' &&
      core.currentTerm === term &&
      core.configuration === configuration
    );
  }

  private noteLog({ leader, since }: Reign): void {
    const { nodes, now } = this.world;
    const log = nodes[leader].core?.log;
    if (log === undefined) return;
    const hasGrown = now > since && log.lastIndex > Math.max(this.lastIndex, log.baseIndex);
    if (hasGrown && log.entryAt(log.lastIndex)?.kind === 'command') this.commandAt = now;
    this.lastIndex = log.lastIndex;
  }

  private isSettled({ leader, since }: Reign): boolean {
    const { world } = this;
    const lastRpcEndsAt = this.quietSince + rpcTimeoutTicks(world, world.nodes[leader].options);
    return world.now - Math.max(since, lastRpcEndsAt) >= SETTLING_TIMEOUTS * this.longestTimeout;
  }

  private get longestTimeout(): number {
    let longest = 0;
    for (const { options } of this.world.nodes)
      longest = Math.max(longest, options.electionTimeoutTicksMax);
    return longest;
  }

  private noteEnd(reign: Reign): void {
    const { world, quietSince } = this;
    const host = world.nodes[reign.leader];
    if (host.core?.configuration !== reign.configuration) return this.disturb();
    const isIdle = this.requestAt < Math.max(reign.since, world.now - this.longestTimeout);
    this.shortReigns = isIdle && reign.since > quietSince ? this.shortReigns + 1 : 0;
    if (!isIdle || (!this.isSettled(reign) && this.shortReigns < SHORT_REIGNS_MAX)) return;
    const hasBacklog = this.commandAt > Math.max(reign.since, world.now - this.longestTimeout);
    const count = Math.max(1, this.shortReigns);
    this.rules.deposedWhileIdle(host, { reign, quietSince, count, hasBacklog });
  }

  private findReign(): Reign | undefined {
    const { nodes, now, generation } = this.world;
    for (const { id, core, identity } of nodes) {
      if (core?.role.kind !== 'leader' || identity.generation !== generation) continue;
      const { currentTerm: term, configuration } = core;
      const follows = ({ id: other, core: peer }: HostView): boolean =>
        other === id ||
        !isMember(configuration, other) ||
        (peer?.currentTerm === term && peer.role.kind === 'follower');
      if (configuration.voters.includes(id) && nodes.every(follows))
        return { leader: id, term, configuration, since: now };
    }
    return undefined;
  }

  private areMembersFaultless({ leader, configuration }: Reign): boolean {
    const { world } = this;
    const { voters, learners, outgoing, staged } = configuration;
    const since = world.now - PROGRESS_CHECK_INTERVAL;
    const works = (id: NodeId): boolean => {
      const host = world.nodes.at(id);
      if (host === undefined || host.core === null || host.life.hasStorageError) return false;
      return host.identity.generation === world.generation && isFaultless(world, host, since);
    };
    const isChanging = staged.length + world.nodes[leader].requests.changes.length > 0;
    return !isChanging && voters.every(works) && learners.every(works) && outgoing.every(works);
  }

  copy(world: CheckedWorld, rules: RuleBook): CalmTracker {
    const copy = new CalmTracker(world, rules);
    Object.assign(copy, this, { world, rules });
    return copy;
  }
}
