// Tracks the terms, indexes and roles that a test reaches in all its reruns. A check far outside that range,
// such as `never 0.term > 1000`, cannot fail.

import type { Listener, World, HostView } from '../../../sim/index.ts';
import { nodeProperty } from '../../words/properties.ts';
import { comparisonHolds, propertyText } from '../../conditions/readings.ts';
import { numberOf, type Scope, textOf } from '../../scope/scope.ts';
import type { Predicate } from '../../conditions/condition.ts';
import { type ConstantTruth, selectorText } from '../../conditions/certain.ts';

/** A bound is out of reach if it is more than this many times the highest value of any node. */
const OUT_OF_REACH_FACTOR = 10;
/** Node properties that are a term or a log index. */
const COUNTER_PROPERTIES = [
  'term',
  'commitIndex',
  'lastApplied',
  'lastIndex',
  'firstIndex',
  'snapshotIndex',
];

/** The states and values that any node had in some runs. */
export class ReachedValues {
  private highestTerm = 1;
  private highestIndex = 1;
  private hasStopped = false;
  /** Roles that a node had, as selectors name them. */
  private readonly roles = new Set<string>();

  /** Watches one more run. */
  watch(world: World): void {
    const look = ({ core }: HostView): void => {
      if (core === null) return;
      this.highestTerm = Math.max(this.highestTerm, core.currentTerm);
      this.highestIndex = Math.max(this.highestIndex, core.log.lastIndex);
      if (core.configuration.learners.length > 0) this.roles.add('learners');
      if (core.role.kind === 'leader') this.roles.add('leader');
    };
    const stop = (): void => void (this.hasStopped = true);
    const listener: Listener = {
      changed: look,
      advanced: look,
      crashing: stop,
      retired: stop,
      nodeAdded: stop,
      copy: () => null,
    };
    world.nodes.forEach(look);
    world.listen(listener);
  }

  /** Returns `leader` or `learners` if every predicate is about that role, and no node ever had it. */
  missingRole(predicates: readonly Predicate[], scope: Scope): string | undefined {
    return ['learners', 'leader'].find(
      (role) =>
        !this.roles.has(role) &&
        predicates.every(
          (predicate) => 'selector' in predicate && selectorText(predicate, scope) === role,
        ),
    );
  }

  /** The value of a predicate, if the other value is out of reach. */
  constantOf(predicate: Predicate, scope: Scope): ConstantTruth | undefined {
    if (predicate.kind !== 'compare' || predicate.right.kind === 'path') return undefined;
    const { comparison, right } = predicate;
    const name = nodeProperty(propertyText(predicate))?.name ?? '';
    if (name === 'state' && !this.hasStopped && textOf(right, scope).toLowerCase() === 'down') {
      return { value: comparison === 'is not', reason: 'nothing in this test stops a node' };
    }
    const what = name === 'term' ? 'term' : 'index';
    const highest = name === 'term' ? this.highestTerm : this.highestIndex;
    const bound = numberOf(right, scope);
    if (!COUNTER_PROPERTIES.includes(name) || bound <= OUT_OF_REACH_FACTOR * highest)
      return undefined;
    const reason = `no node gets beyond ${what} ${highest}, even with a line left out`;
    return { value: comparisonHolds('number', highest, comparison, bound), reason };
  }
}
