// The points of a run at which a statement can be added, and what the nodes do between them.

import type { Statement } from '../../dsl/index.ts';
import { isClient, type Listener, type TraceEvent, type World } from '../../sim/index.ts';

/** Where an added statement runs. */
export interface InsertionPoint {
  /** The recorded statement before which the added statement is written. */
  readonly line: number;
  /** The tick in which the added statement runs. */
  readonly tick: number;
  /** Present if the added statement runs inside that tick, just before this event. */
  readonly event?: number;
}

/**
 * The trace from one insertion point to the next: a delivery, timer, completed write or statement, and its
 * effects.
 */
export interface TraceSegment {
  /** The insertion point just before these events. Null if no statement can run there. */
  readonly point: InsertionPoint | null;
  readonly events: readonly TraceEvent[];
}

/** `at event` cannot run a statement between the deliveries that these statements make. */
const DELIVERING_STATEMENTS: readonly string[] = ['deliver', 'resume', 'calm'];
/** Statements that do not appear in a recording, which has their inner statements instead. */
const BLOCK_STATEMENTS: readonly string[] = ['repeat', 'call', 'runRandom'];

/** Splits a run's trace at the points where a statement can be inserted. The world must keep its trace. */
export class Timeline implements Listener {
  private readonly world: World;
  private readonly recorded: readonly Statement[];
  /** Each point with the number of trace events before it. */
  private readonly points: { readonly point: InsertionPoint | null; readonly from: number }[] = [];
  private readonly beginnings: number[] = [];
  private endedTick = 0;

  /** `recorded` is the list that the run adds its statements to. */
  constructor(world: World, recorded: readonly Statement[]) {
    this.world = world;
    this.recorded = recorded;
  }

  /** Call before each statement that is not nested in a trigger such as `when`. */
  beforeStatement({ action }: Statement): void {
    if (!BLOCK_STATEMENTS.includes(action.kind))
      this.add({ line: this.line, tick: this.world.now });
  }

  /**
   * Call after the last statement. Returns the trace segments, and each statement's first tick, followed by
   * the final tick.
   */
  end(): { stretches: TraceSegment[]; beginnings: readonly number[] } {
    const { now, trace } = this.world;
    this.world.stopListening(this);
    this.noteBeginnings();
    this.add({ line: this.recorded.length, tick: now });
    const stretches = this.points.map(({ point, from }, at) => ({
      point,
      events: trace?.events.slice(from, this.points.at(at + 1)?.from) ?? [],
    }));
    return { stretches, beginnings: [...this.beginnings, now] };
  }

  tickEnded(): void {
    this.noteBeginnings();
    this.endedTick = this.world.now;
    this.add({ line: this.line, tick: this.endedTick });
  }

  delivered(): void {
    this.addEvent(1);
  }

  written(): void {
    this.addEvent(1);
  }

  timerDue(): void {
    this.addEvent(0);
  }

  copy(): null {
    return null;
  }

  private get line(): number {
    return this.recorded.length - 1;
  }

  private noteBeginnings(): void {
    while (this.beginnings.length < this.recorded.length) this.beginnings.push(this.endedTick);
  }

  /** Adds an insertion point before the current event, which has already put `traced` entries into the trace. */
  private addEvent(traced: number): void {
    const { line } = this;
    const {
      now: tick,
      counts: { eventOrdinal: event },
    } = this.world;
    const canWait = !DELIVERING_STATEMENTS.includes(this.recorded[line].action.kind);
    this.add(canWait ? { line, tick, event } : null, traced);
  }

  private add(point: InsertionPoint | null, traced = 0): void {
    this.points.push({ point, from: (this.world.trace?.count ?? 0) - traced });
  }
}

/** Whether a point is between two statements or two ticks. */
export function isBetweenTicks(point: InsertionPoint | null): point is InsertionPoint {
  return point !== null && point.event === undefined;
}

/** Whether an event is something that a node does, and not something that is done to it or said about it. */
export function isNodeAction({ node, kind, change }: TraceEvent): boolean {
  if (node < 0 || isClient(node)) return false;
  if (kind === 'fault' || kind === 'note') return change !== undefined && change.kind !== 'fault';
  return kind !== 'lose' && kind !== 'hold' && kind !== 'duplicate';
}
