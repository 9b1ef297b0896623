// Finds the points of a run at which the language can make a statement happen.

import type { Statement, TestCase } from '../../../dsl/index.ts';
import type { TraceEvent, World } from '../../../sim/index.ts';
import { eventCount, tracedRun } from './scenario.ts';

/** A point between two steps of a run. A step, such as a delivery, may have several trace events. */
export interface Gap {
  /** Before a line of the test, before a line inside a block, at the end of a tick, or inside one. */
  readonly kind: 'line' | 'block' | 'tick' | 'event';
  /** The number of trace events before it. */
  readonly events: number;
  readonly tick: number;
  /** For `event`: the N of `at event N`. */
  readonly ordinal: number;
  /** The statement outside blocks that is running or about to; null after the last one. */
  readonly statement: Statement | null;
  /** The tick in which that statement began. */
  readonly since: number;
  /** If that statement is a `repeat`: the round, from 1. */
  readonly round: number;
}

/** A run with its gaps, in order. */
export interface Survey {
  readonly test: TestCase;
  readonly events: readonly TraceEvent[];
  readonly gaps: readonly Gap[];
  /** The gap after the last statement, if the run gets there. */
  readonly end: Gap | undefined;
  /** The number of nodes at the end, with those that were added. */
  readonly nodes: number;
}

/** Runs a test. `visit` sees the world at each gap, and returns true to stop after that tick. */
export function survey(
  test: TestCase,
  seed: string,
  visit?: (gap: Gap, world: World) => boolean,
): Survey {
  const gaps: Gap[] = [];
  const outer = new Set(test.statements);
  const position = { statement: null as Statement | null, since: 0, round: 0 };
  const run = tracedRun(test, seed, {
    open: true,
    onStatement: ({ statement, isInside }) => {
      if (isInside === true) return;
      if (outer.has(statement)) return begin(statement);
      const action = position.statement?.action;
      if (action?.kind === 'repeat' && action.body[0] === statement) position.round += 1;
      note('block');
    },
  });
  const { world } = run.scope;

  function begin(statement: Statement | null): void {
    Object.assign(position, { statement, since: world.now, round: 0 });
    note('line');
  }

  /** `traced` counts the events of the next step that are in the trace already. */
  function note(kind: Gap['kind'], traced = 0): void {
    if (world.halted) return;
    const {
      now: tick,
      counts: { eventOrdinal: ordinal },
    } = world;
    const gap = { kind, events: eventCount(run) - traced, tick, ordinal, ...position };
    gaps.push(gap);
    if (visit?.(gap, world) === true) run.interrupt();
  }

  function advance(): void {
    for (let isIdle = false; !isIdle;) {
      const before = world.now;
      isIdle = run.advance(1);
      if (world.now > before) note('tick');
    }
  }

  world.listen({
    delivered: () => note('event', 1),
    lost: () => note('event', 1),
    held: (_, why) => note('event', why === 'paused' ? 0 : 1),
    written: () => note('event', 1),
    timerDue: () => note('event'),
    copy: () => null,
  });
  advance();
  if (!run.hasEnded) begin(null);
  const end = gaps.findLast(({ statement }) => statement === null);
  run.close();
  advance();
  return { test, events: world.trace?.events ?? [], gaps, end, nodes: run.nodes };
}

/** The event in which a message arrives or is lost. `sent` is the event that sends it. */
export function arrivalOf(
  events: readonly TraceEvent[],
  sent: number,
  from = sent,
): TraceEvent | undefined {
  return events.find(
    ({ i, cause, kind }) => i >= from && cause === sent && (kind === 'deliver' || kind === 'lose'),
  );
}

/** Whether a gap follows the event `moment`, and the ticks without events up to `tick`. */
export function isAfter(gap: Gap, moment: number, tick: number): boolean {
  return gap.events > moment && gap.tick >= tick;
}
