import type { RuleBook } from '../rule-book.ts';
import type { World } from '../../world.ts';

/**
 * The base of the trackers that keep state for several rules in one world, and raise events for those rules.
 */
export abstract class FactTracker {
  protected readonly world: World;
  protected readonly rules: RuleBook;

  constructor(world: World, rules: RuleBook) {
    this.world = world;
    this.rules = rules;
  }
}
