// The conditions that a session watches: they are looked at after every tick and statement, and their changes reported.

import type { Condition } from '../conditions/condition.ts';
import { holds, snapshotEventCounts, describeObservedValues } from '../conditions/evaluate.ts';
import type { EventCountBaseline } from '../conditions/predicate-kind.ts';
import type { Scope } from '../scope/scope.ts';

/** The value of a watched condition, or a change of it. */
export interface WatchChange {
  readonly tick: number;
  readonly text: string;
  readonly holds: boolean;
  readonly observed: string;
}

interface SessionWatch {
  readonly text: string;
  readonly condition: Condition;
  marks: EventCountBaseline;
  holds: boolean;
}

export class SessionWatches {
  private list: SessionWatch[] = [];

  get count(): number {
    return this.list.length;
  }

  /** Watches a condition from now on. Returns whether it holds. */
  add(text: string, condition: Condition, scope: Scope): boolean {
    const marks = snapshotEventCounts(condition, scope.world);
    const watching = { text, condition, marks, holds: holds(condition, scope, 'check', marks) };
    this.list = [...this.list.filter((each) => each.text !== text), watching];
    return watching.holds;
  }

  /** The watched conditions with their present values. `scope` is null when there is no cluster. */
  now(scope: Scope | null): readonly WatchChange[] {
    return this.list.map(({ text, condition, marks }) => {
      if (scope === null) return { tick: 0, text, holds: false, observed: 'there is no cluster' };
      const observed = describeObservedValues(condition, scope, marks).join('; ');
      return {
        tick: scope.world.now,
        text,
        holds: holds(condition, scope, 'check', marks),
        observed,
      };
    });
  }

  /** Stops watching. Returns what was watched. */
  clear(): readonly string[] {
    const texts = this.list.map(({ text }) => text);
    this.list = [];
    return texts;
  }

  /**
   * Takes the current values as the baseline, without reporting changes. For a new cluster, or after an
   * `undo`.
   */
  mark(scope: Scope): void {
    for (const watching of this.list) {
      watching.marks = snapshotEventCounts(watching.condition, scope.world);
      watching.holds = holds(watching.condition, scope, 'check', watching.marks);
    }
  }

  /** Evaluates the conditions, and returns those that have changed since the last call. */
  look(scope: Scope): readonly WatchChange[] {
    const changes: WatchChange[] = [];
    for (const watching of this.list) {
      const { condition, marks, text } = watching;
      const now = holds(condition, scope, 'check', marks);
      if (now === watching.holds) continue;
      watching.holds = now;
      const observed = describeObservedValues(condition, scope, marks).join('; ');
      changes.push({ tick: scope.world.now, text, holds: now, observed });
    }
    return changes;
  }
}
