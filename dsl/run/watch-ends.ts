// When a watch with `for` or `until` is over, and how long the test waits for that after its last line.

import { grouped, type World } from '../../sim/index.ts';
import type { Condition } from '../conditions/condition.ts';
import { describeObservedValues, holds, snapshotEventCounts } from '../conditions/evaluate.ts';
import { evidenceOfAssertion } from '../conditions/evidence.ts';
import { pitfallHints } from '../conditions/pitfalls.ts';
import type { EventCountBaseline } from '../conditions/predicate-kind.ts';
import type { WatchEnd } from '../conditions/watch-end.ts';
import { describeUnexpectedValues, explainCondition } from '../conditions/why.ts';
import type { Problem } from '../results/result.ts';
import { type Scope, ticksOf } from '../scope/scope.ts';
import { DEFAULT_WAIT_TICKS } from '../syntax/limits.ts';

/** The end of one execution of a watch. It holds no world, so copies of a run share it. */
export interface PendingEnd {
  /** The condition after `until`; null after `for`. */
  readonly until: Condition | null;
  readonly marks: EventCountBaseline;
  /** The last tick of the watch. For `until`, it is infinite before the test's last line is over. */
  readonly lastTick: number;
}

export function pendingEndOf(end: WatchEnd, scope: Scope): PendingEnd {
  if (end.kind === 'ticks')
    return { until: null, marks: new Map(), lastTick: scope.world.now + ticksOf(end.ticks, scope) };
  const marks = snapshotEventCounts(end.condition, scope.world);
  return { until: end.condition, marks, lastTick: Infinity };
}

/** The end once no line is left: an `until` then has as long as a `tick until`. */
export function withDeadline(end: PendingEnd, { now }: World): PendingEnd {
  return end.lastTick === Infinity ? { ...end, lastTick: now + DEFAULT_WAIT_TICKS } : end;
}

/** Whether a watch no longer applies to the present state. */
export function hasCome({ until, marks, lastTick }: PendingEnd, scope: Scope): boolean {
  return until === null ? scope.world.now > lastTick : holds(until, scope, 'eventually', marks);
}

/** The problem of a watch whose `until`, which is written as `text`, has not come by its deadline. */
export function missedEndProblem(
  until: Condition,
  text: string,
  scope: Scope,
  marks: EventCountBaseline,
): Problem {
  const { now } = scope.world;
  const verdict = `was still false at tick ${now}, ${grouped(DEFAULT_WAIT_TICKS)} ticks after the last line`;
  const since = now - DEFAULT_WAIT_TICKS;
  return {
    evidence: evidenceOfAssertion(until, { kind: 'eventually', scope, marks, since }),
    message: `this watch never ended: \`${text}\` ${verdict}`,
    symptom: `\`${text}\` ${verdict}`,
    expected: text,
    observed: describeObservedValues(until, scope, marks).join('; '),
    unexpected: describeUnexpectedValues(until, false, scope, marks),
    why: [
      ...pitfallHints(until, scope),
      ...explainCondition(until, false, scope, marks),
      'if it need not come, delete the `until`, and the watch lasts to the last line',
    ],
  };
}
