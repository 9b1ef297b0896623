// Lease reads are correct only if clocks drift apart by no more than `leaseDriftPercent`, and
// voters in contact with a leader elect no other (thesis 6.4.1). When a run breaks the first
// assumption, lease reads are no longer checked. When it breaks the second, for instance by a forced
// campaign, they are not checked until all present leases have ended. The report says so.

import {
  NOBODY,
  type NodeId,
  type Options,
  type Term,
  type VoteRequest,
} from '../../../../core/index.ts';
import type { Endpoint } from '../../../common/endpoint.ts';
import type { Fault } from '../../../common/fault.ts';
import { notCheckedGap } from '../../../common/findings/gaps.ts';
import { NEVER } from '../../../common/latency.ts';
import { internalStateOf, type NodeView } from '../../../common/node-view.ts';
import type { Before } from '../../../node/before.ts';
import { isReported } from '../../../common/declared/model.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

/** Notices when a run breaks an assumption of leases. */
export class LeaseAssumptions {
  /** The last tick in which a lease read may be stale because the test broke its lease; -1 at first. */
  doubtUntil = -1;
  /**
   * The last tick in which all leases count as broken. A stopped clock breaks only the leases of
   * `stoppedTerms`.
   */
  private allUntil = -1;
  private stoppedTerms: readonly Term[] = [];
  private readonly world: CheckedWorld;

  constructor(world: CheckedWorld) {
    this.world = world;
  }

  faultNoted(endpoint: Endpoint, fault: Fault): void {
    if (endpoint < 0) return;
    const host = this.world.nodes[endpoint];
    const { kind } = fault;
    if (kind === 'campaign' || kind === 'forget-leader') this.toldToLeaveLeader(host);
    if (kind === 'campaign' && fault.force) this.hurried(host);
    else if (kind === 'pause' || kind === 'clock-stop') this.stopped(host);
    else if (kind === 'clock-rate') this.checkClockRates();
    else if (kind === 'election-timeout' && internalStateOf(host.core) === undefined) {
      // A library does not show when its timer expires, so assume the whole timeout that the test has set.
      const { options } = host;
      const { timeoutGiven } = host.clock;
      if (timeoutGiven < options.electionTimeoutTicksMin) this.hurried(host, timeoutGiven + 1);
    }
  }

  /** A node can also be elected while its clock is stopped. */
  advanced(host: HostView, _core: NodeView, before: ReadOnly<Before>): void {
    const { stoppedUntil } = host.clock;
    // `stoppedUntil` is 0 for a clock that never stopped, also in tick 0.
    const isStopped = stoppedUntil > 0 && stoppedUntil >= this.world.now;
    if (isStopped && before.role !== 'leader') this.stopped(host);
  }

  /** While a leader's clock is stopped, its lease does not end. Followers only wait longer. */
  private stopped(host: HostView): void {
    if (host.core === null || !leadsByLease(host, this.world)) return;
    const { currentTerm: term } = host.core;
    if (!this.stoppedTerms.includes(term)) this.stoppedTerms = [...this.stoppedTerms, term];
    this.noteDoubt(NEVER, `the clock of ${host.name} was stopped while it led`);
  }

  /** Whether the test has broken the lease of the leader of a term, for a read that began in a tick. */
  isBroken(term: Term, tick: number): boolean {
    return this.allUntil >= tick || this.stoppedTerms.includes(term);
  }

  optionsChanged(host: HostView, before: ReadOnly<Options>): void {
    const { id, name, core, options } = host;
    const isShorter = options.electionTimeoutTicksMin < before.electionTimeoutTicksMin;
    const mayWait =
      core !== null && (core.leaderId !== NOBODY || mayBeBoundByLease(host, this.world));
    if (isShorter && mayWait && this.leadersByLease(id).length > 0) {
      this.voidLeases(
        `${name} got a shorter election timeout while it was in contact with a leader`,
      );
    }
    this.checkClockRates();
  }

  /**
   * The scenario makes a node campaign, vote, forget its leader or run faster. That breaks the
   * second assumption if the node heard from its leader less than the shortest election timeout
   * ago.
   */
  hurried(host: HostView, inTicks = 0): void {
    const { id, name } = host;
    const { now } = this.world;
    if (!mayBeBoundByLease(host, this.world)) return;
    const until = now + inTicks + Math.max(...this.leadersByLease(id).map(leaseTicks));
    this.doubt(until, `the scenario kept ${name} from waiting for its leader`);
  }

  private doubt(until: number, reason: string): void {
    this.allUntil = Math.max(this.allUntil, until);
    this.noteDoubt(until, reason);
  }

  private noteDoubt(until: number, reason: string): void {
    if (until <= this.doubtUntil) return;
    this.doubtUntil = until;
    const why = `${reason} (tick ${this.world.now})`;
    this.world.note('some lease reads are not checked', why);
    this.world.noteGap(notCheckedGap('lease-reads', 'broken-lease', why));
  }

  /**
   * The test tells a node to give up its leader, without force. A node with `leaseReads` must still honour
   * the lease, so only other nodes break it.
   */
  private toldToLeaveLeader(host: HostView): void {
    if (!host.options.leaseReads) this.hurried(host);
  }

  /** A timer that a scenario has set may run out before the shortest election timeout. */
  timerDue(host: HostView): void {
    const { core } = host;
    if (core === null || core.electionTimeout < 0 || core.role.kind === 'leader') return;
    const isEarly = core.electionTimeout < core.options.electionTimeoutTicksMin;
    if (isEarly && core.electionElapsed + 1 >= core.electionTimeout) this.toldToLeaveLeader(host);
  }

  /** Voters accept a forced campaign even while they are in contact with their leader. */
  voteRequested(host: HostView, _core: NodeView, request: VoteRequest): void {
    if (request.force && this.world.checker.orders.wasForced(request)) this.hurried(host);
  }

  /** Marks leases as broken if clock rates differ by more than `leaseDriftPercent`. */
  private checkClockRates(): void {
    const { nodes } = this.world;
    for (const { name, options, clock } of nodes) {
      if (!options.leaseReads) continue;
      const { leaseDriftPercent: drift } = options;
      const fastest = Math.max(...nodes.map((host) => host.clock.ratePercent));
      if (clock.ratePercent * 100 >= fastest * (100 - drift)) continue;
      const paces = `the clock of ${name} runs at ${clock.ratePercent} %, but another at ${fastest} %`;
      this.voidLeases(`${paces}, which is more than the ${drift} % that leases allow for`);
      return;
    }
  }

  /** Marks leases as broken if any node has a shorter election timeout than the leader's lease assumes. */
  leaseUsed(host: HostView): void {
    const { leaseReads, electionTimeoutTicksMin: least } = host.options;
    const hasty = this.world.nodes.find(({ options }) => options.electionTimeoutTicksMin < least);
    if (hasty === undefined || !leaseReads) return;
    const waits = `waits ${hasty.options.electionTimeoutTicksMin} ticks for a leader`;
    this.voidLeases(`${hasty.name} ${waits}, but ${host.name} assumes ${least}`);
  }

  private leadersByLease(except: NodeId): readonly HostView[] {
    return this.world.nodes.filter((host) => host.id !== except && leadsByLease(host, this.world));
  }

  private voidLeases(why: string): void {
    this.doubt(NEVER, why);
  }

  copy(world: CheckedWorld): LeaseAssumptions {
    const copy = new LeaseAssumptions(world);
    copy.doubtUntil = this.doubtUntil;
    copy.allUntil = this.allUntil;
    copy.stoppedTerms = this.stoppedTerms;
    return copy;
  }
}

/**
 * Whether a node may still have to withhold its vote for a leader's lease, even a lease from before its
 * restart.
 */
function mayBeBoundByLease(host: HostView, { raft }: CheckedWorld): boolean {
  const { core: node, options } = host;
  if (node === null || node.role.kind === 'leader') return false;
  const core = internalStateOf(node);
  if (core === undefined) {
    return (raft.library?.unheardTicks(node) ?? 0) < options.electionTimeoutTicksMin;
  }
  const hasHeard =
    core.leaderId !== NOBODY && core.electionElapsed < options.electionTimeoutTicksMin;
  return hasHeard || core.promisedTicks > 0 || (core.withheldTicks ?? 0) > 0;
}

/** The longest time, in ticks of the world, until the present leases of a leader have ended. */
function leaseTicks({ options, clock }: HostView): number {
  return Math.ceil((options.electionTimeoutTicksMin * 100) / clock.ratePercent);
}

/** Whether a node may serve lease reads. If roles are not reported, any running node with `leaseReads` may. */
function leadsByLease({ core, options }: HostView, { raft }: CheckedWorld): boolean {
  if (!options.leaseReads || core === null) return false;
  return core.role.kind === 'leader' || !isReported(raft.about, 'status');
}
