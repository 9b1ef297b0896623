// What happens by the clock, between two ticks: faults with `for N` end, and then the statements of `at tick`, `after` and
// `every` run.

import type { Operand, Statement } from '../syntax/ast.ts';
import { printStatements } from '../syntax/printer.ts';
import type { Change } from './actions/changes.ts';
import type { Place } from './frames.ts';
import { withValues } from './with-values.ts';
import type { Run, RunState } from './run.ts';
import { ticksOf } from './scope.ts';

/** A change that ends by itself. */
interface TimedChange extends Change {
  readonly place: Place;
  readonly since: number;
  readonly ticks: number;
}

/** A statement that waits for a tick. */
interface Timer {
  readonly place: Place;
  readonly statement: Statement;
  readonly tick: number;
  /** Ticks until it runs again; absent if it runs once. */
  readonly period?: number;
  readonly hasRun?: boolean;
}

/** The timed faults and statements of one run. */
export class Schedule {
  private readonly state: RunState;
  /** By key, the oldest first. The newest is in effect. */
  private changes = new Map<unknown, readonly TimedChange[]>();
  private timers: readonly Timer[] = [];
  /** How many nodes `changes` knows of. */
  private nodeCount = 0;

  constructor(state: RunState) {
    this.state = state;
  }

  get isEmpty(): boolean {
    return this.changes.size === 0 && this.timers.length === 0;
  }

  /** The first statement that has never run. */
  get waiting(): Timer | undefined {
    return this.timers.find(({ hasRun }) => hasRun !== true);
  }

  /** Copies everything to another run. */
  copyTo(copy: Schedule): void {
    copy.changes = new Map(this.changes);
    copy.timers = this.timers;
    copy.nodeCount = this.nodeCount;
  }

  /** Lets a statement wait for a later tick. */
  add(timer: Timer): void {
    this.timers = [
      ...this.timers,
      { ...timer, place: this.state.frames.pin(this.state.test.file, timer.place) },
    ];
  }

  /** Notes what a statement is about to change. Without a duration, the change outlasts earlier timed ones. */
  note(changes: () => readonly Change[], duration: Operand | null, run: Run): void {
    if (duration === null) {
      if (this.changes.size === 0) return;
      const lasting = changes();
      this.includeNewNodes();
      for (const { key } of lasting) this.changes.delete(key);
      return;
    }
    const { frames, test, world } = this.state;
    const timing = {
      place: frames.pin(test.file, run.place),
      since: world.now,
      ticks: ticksOf(duration, run),
    };
    const timed = changes();
    this.includeNewNodes();
    for (const change of timed) this.push({ ...change, ...timing });
  }

  private push(change: TimedChange): void {
    this.changes.set(change.key, [...(this.changes.get(change.key) ?? []), change]);
  }

  /** A timed fault that a new node has inherited ends for that node, too. */
  private includeNewNodes(): void {
    for (; this.nodeCount < this.state.world.nodes.length; this.nodeCount += 1) {
      for (const change of [...this.changes.values()].flat())
        for (const heir of change.heirs?.(this.nodeCount) ?? []) this.push({ ...change, ...heir });
    }
  }

  /** Forgets all timed faults, and stops repeating statements that inject one. */
  clearFaults(): void {
    this.changes.clear();
    this.timers = this.timers.filter(
      ({ period, statement }) => period === undefined || !isFault(statement),
    );
  }

  /** Ends the faults whose time is over, each under the line of its statement. */
  endFaults(): void {
    const { world } = this.state;
    const { trace } = world;
    const line = trace?.line ?? 0;
    this.includeNewNodes();
    const ended = this.takeEnded();
    for (const place of new Set(ended.map((change) => change.place))) {
      if (trace !== null) trace.line = place.line ?? line;
      world.cause = -1;
      const own = ended.filter((change) => change.place === place);
      for (const { undo } of own) undo(world);
      const text = printStatements([withValues(place.statement, place.variables)]).join('');
      own[0]?.note?.(world, `\`${text}\` ends`);
    }
    if (trace !== null) trace.line = line;
  }

  /** Removes the statements that are due, or moves them to their next tick. Returns them in the order of the test. */
  takeDue(): readonly Place[] {
    const { now } = this.state.world;
    const due = this.timers.filter(({ tick }) => tick <= now);
    if (due.length === 0) return [];
    this.timers = this.timers.flatMap((timer) => {
      if (timer.tick > now) return timer;
      return timer.period === undefined ? [] : { ...timer, tick: now + timer.period, hasRun: true };
    });
    return due.map(({ place, statement }) => ({ ...place, statement }));
  }

  /** Removes the changes whose time is over. Returns those that were in effect. */
  private takeEnded(): readonly TimedChange[] {
    const { world } = this.state;
    const isOver = ({ beganAt, since, ticks }: TimedChange): boolean =>
      world.now >= (beganAt?.(world) ?? since) + ticks;
    const ended: TimedChange[] = [];
    for (const [key, changes] of this.changes) {
      if (!changes.some(isOver)) continue;
      const kept: TimedChange[] = [];
      let over: TimedChange | undefined;
      for (const change of changes) {
        // If the change before it is over, this one must put back what was there before both.
        const { undo, heirs } = over ?? change;
        const next: TimedChange = { ...change, undo, heirs };
        over = isOver(change) ? next : undefined;
        if (over === undefined) kept.push(next);
      }
      if (over !== undefined) ended.push(over);
      if (kept.length === 0) this.changes.delete(key);
      else this.changes.set(key, kept);
    }
    return ended;
  }
}

/** Whether a statement injects a fault that lasts. */
export function isFault({ action }: Statement): boolean {
  return 'duration' in action;
}
