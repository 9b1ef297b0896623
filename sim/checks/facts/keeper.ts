import type { RuleBook } from '../rule-book.ts';
import type { World } from '../../world.ts';

/** A keeper of facts in one world, which raises events of its own for the rules. */
export abstract class Keeper {
  protected readonly world: World;
  protected readonly rules: RuleBook;

  constructor(world: World, rules: RuleBook) {
    this.world = world;
    this.rules = rules;
  }
}
