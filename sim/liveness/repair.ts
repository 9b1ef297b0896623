// Whether a leader is still repairing the logs of its followers. No setting says how fast that must go:
// the leader of the paper's Figure 2 steps back by one entry for each rejection, and it may then send
// one entry with each heartbeat. So the final check watches for steps, each of which sets a record:
//
//   the leader probes an earlier index than before      prevLogIndex 250, 249, 248, ...
//   the follower acknowledges a later index than before  1, 2, 3, ..., even if it had these entries
//   the follower has more of the leader's log            for adapters that do not describe messages
//
// A leader that probes 250, 249, 250, 249 sets no more records. Entries that are appended during the
// watch do not count, so neither do endless no-ops or the retries of a client.

import type { LogIndex, Term } from '../../core/index.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Packet } from '../common/packet.ts';
import type { Listener } from '../state/listener.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type {} from '../state/view.ts';
import { longestTimeout, replicationRoundTicks } from './recovery-time.ts';

/**
 * Only the repairs of this many leaders count. Each leader starts over, so endless elections would look like
 * progress.
 */
const REPAIRING_LEADERS_MAX = 3;

export class LogRepairTracker implements Listener<CheckedWorld> {
  /** The ticks in which the repair made progress. */
  private readonly steps: number[] = [];
  /**
   * The most ticks that one step of a repair may take. A stable leader sends at least once in each election
   * timeout.
   */
  private readonly pace: number;
  private readonly world: CheckedWorld;
  /** The end of the longest log when tracking began. Later entries do not count. */
  private readonly end: LogIndex;
  /** No step counts after this tick. */
  private readonly until: number;
  private readonly records = new Map<string, number>();
  /** The followers whose last response was a rejection. Growth of their logs does not count as progress. */
  private readonly rejecting = new Set<Endpoint>();
  private term: Term | undefined;
  private leaders = 0;

  constructor(world: CheckedWorld) {
    const { nodes, checks, now } = world;
    this.world = world;
    this.end = Math.max(
      checks.commands?.proposedCount ?? 0,
      ...nodes.map(({ core }) => core?.log.lastIndex ?? 0),
    );
    this.pace = longestTimeout(nodes) + replicationRoundTicks(world);
    // Each entry may take two steps: one to probe back past it, and one to send it.
    this.until = now + 2 * this.end * this.pace;
  }

  /**
   * The tick of the repair's last step, or undefined unless it has advanced steadily: at its `pace` over the
   * last `ticks`, and at least once in their second half. A probe that keeps starting over advances only now
   * and then.
   */
  lastSteadyStep(ticks: number): number | undefined {
    const { now } = this.world;
    const recent = this.steps.filter((tick) => now - tick <= ticks);
    const last = recent.at(-1) ?? -Infinity;
    return recent.length * this.pace >= ticks && 2 * (now - last) <= ticks ? last : undefined;
  }

  sent(packet: Packet): void {
    if (packet.kind === 'append-request' && packet.term === this.term) {
      const { to, entries, prevLogIndex } = packet;
      // Track heartbeats apart from probes: some have index 0 or the last match as their prevLogIndex.
      this.note(`${entries.length > 0 ? 'probe' : 'heartbeat'} ${to}`, -prevLogIndex);
    } else if (packet.kind === 'append-response' && packet.term === this.term) {
      if (!packet.success) return void this.rejecting.add(packet.from);
      this.rejecting.delete(packet.from);
      this.note(`acknowledged ${packet.from}`, Math.min(packet.matchIndex, this.end));
    }
  }

  tickEnded(): void {
    const leader = this.world.currentLeader()?.core;
    if (leader !== undefined && leader.currentTerm !== this.term) {
      this.term = leader.currentTerm;
      this.leaders += 1;
      this.records.clear();
    }
    for (const { id, core } of this.world.nodes) {
      if (core !== null && !this.rejecting.has(id))
        this.note(`has ${id}`, Math.min(this.copiedBy(core, leader), this.end));
    }
  }

  copy(): null {
    return null;
  }

  /** The index up to which a node is known to have the leader's log. */
  private copiedBy({ log, lastApplied }: NodeView, leader: NodeView | undefined): LogIndex {
    if (!this.world.checks.reportsLog) return lastApplied;
    return leader?.log.holds(log.lastIndex, log.lastTerm) === true ? log.lastIndex : lastApplied;
  }

  /**
   * Counts a step if `value` beats the best value of this measure so far. The first value only sets the
   * baseline.
   */
  private note(record: string, value: number): void {
    const { now } = this.world;
    const best = this.records.get(record);
    if (best !== undefined && value <= best) return;
    this.records.set(record, value);
    if (
      best !== undefined &&
      this.leaders <= REPAIRING_LEADERS_MAX &&
      now <= this.until &&
      this.steps.at(-1) !== now
    )
      this.steps.push(now);
  }
}
