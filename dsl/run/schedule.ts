// Runs what is scheduled between two ticks: first faults with `for N` end, and then the statements of
// `at tick`, `after` and `every` run.

import type { Operand, Statement } from '../syntax/ast.ts';
import { printStatements } from '../kinds/printer.ts';
import type { UndoRecord } from '../context/undo-record.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { withValues } from '../parser/with-values.ts';
import type { Run, RunState, RunSchedule, TickTrigger } from '../context/run.ts';
import { ticksOf } from '../scope/scope.ts';

/** The undo record of a fault with `for N`, which is due `ticks` ticks after the fault began. */
interface ScheduledUndo extends UndoRecord {
  readonly place: StatementContext;
  readonly since: number;
  readonly ticks: number;
}

interface ScheduledStatement extends TickTrigger {
  readonly hasRun?: boolean;
}

/** The timed faults and statements of one run. */
export class Schedule implements RunSchedule {
  private readonly state: RunState;
  /**
   * The active timed faults on each piece of state, oldest first. No list is empty, and its last fault is the
   * one in effect. Copies of a run share the lists, so they are replaced and never mutated.
   */
  private changes = new Map<unknown, readonly ScheduledUndo[]>();
  private timers: readonly ScheduledStatement[] = [];
  /** Nodes with an id below this count already have undo records for the faults that they inherited. */
  private nodeCount = 0;

  constructor(state: RunState) {
    this.state = state;
  }

  get isEmpty(): boolean {
    return this.changes.size === 0 && this.timers.length === 0;
  }

  /** The statements that have never run. */
  get waiting(): readonly ScheduledStatement[] {
    return this.timers.filter(({ hasRun }) => hasRun !== true);
  }

  /** Copies everything to another run. */
  copyTo(copy: Schedule): void {
    copy.changes = new Map(this.changes);
    copy.timers = this.timers;
    copy.nodeCount = this.nodeCount;
  }

  add(timer: TickTrigger): void {
    this.timers = [
      ...this.timers,
      { ...timer, place: this.state.frames.pin(this.state.test.file, timer.place) },
    ];
  }

  note(changes: () => readonly UndoRecord[], duration: Operand | null, run: Run): void {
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

  private push(change: ScheduledUndo): void {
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
      ({ period, statement }) => period === undefined || !isLastingFault(statement),
    );
  }

  /** Ends the faults that have expired. The trace attributes each end to the line that injected the fault. */
  endFaults(): void {
    const { world } = this.state;
    const { trace } = world;
    const line = trace?.line ?? 0;
    this.includeNewNodes();
    const ended = this.takeEnded();
    for (const place of new Set(ended.map((change) => change.place))) {
      if (trace !== null) trace.line = place.line ?? line;
      world.setCause(-1);
      const own = ended.filter((change) => change.place === place);
      for (const { undo } of own) undo(world);
      const text = printStatements([withValues(place.statement, place.variables)]).join('');
      own[0]?.note?.(world, `\`${text}\` ends`);
    }
    if (trace !== null) trace.line = line;
  }

  /** Removes the statements that are due, or moves them to their next tick. Returns them in the order of the test. */
  takeDue(): readonly StatementContext[] {
    const { now } = this.state.world;
    const due = this.timers.filter(({ tick }) => tick <= now);
    if (due.length === 0) return [];
    this.timers = this.timers.flatMap((timer) => {
      if (timer.tick > now) return timer;
      return timer.period === undefined ? [] : { ...timer, tick: now + timer.period, hasRun: true };
    });
    return due.map(({ place, statement }) => ({ ...place, statement }));
  }

  /**
   * Removes the expired faults, and returns those that must be undone now. Faults on the same state can
   * overlap:
   *
   * 1. `lose 10% for 20` saves the rate 0%.
   * 2. `lose 50% for 30` saves the rate 10%.
   * 3. The first fault expires. It is not in effect, so nothing is undone, but the second takes over its undo.
   * 4. The second fault expires, and restores 0%.
   */
  private takeEnded(): readonly ScheduledUndo[] {
    const { world } = this.state;
    const isOver = ({ beganAt, since, ticks }: ScheduledUndo): boolean =>
      world.now >= (beganAt?.(world) ?? since) + ticks;
    const ended: ScheduledUndo[] = [];
    for (const [key, changes] of this.changes) {
      if (!changes.some(isOver)) continue;
      const kept: ScheduledUndo[] = [];
      let over: ScheduledUndo | undefined;
      for (const change of changes) {
        // If the previous fault has expired, this one must restore the value from before both.
        const { undo, heirs } = over ?? change;
        const next: ScheduledUndo = { ...change, undo, heirs };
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
export function isLastingFault({ action }: Statement): boolean {
  return 'duration' in action;
}
