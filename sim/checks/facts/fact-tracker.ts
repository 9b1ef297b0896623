import type { RuleBook } from '../rule-book.ts';
import type { CheckedWorld } from '../checked-world.ts';

/**
 * The base of the trackers that keep state for several rules in one world, and raise events for those rules.
 */
export abstract class FactTracker {
  protected readonly world: CheckedWorld;
  protected readonly rules: RuleBook;

  constructor(world: CheckedWorld, rules: RuleBook) {
    this.world = world;
    this.rules = rules;
  }
}
