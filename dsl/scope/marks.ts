// What the statement `mark` has remembered of a node.

import type { Part } from '../../sim/index.ts';

export class Marks implements Part {
  /** The node's properties, by name. Replaced, never changed. */
  values: ReadonlyMap<string, unknown> = new Map();

  set(values: ReadonlyMap<string, unknown>): void {
    this.values = values;
  }

  copy(): Marks {
    return Object.assign(new Marks(), this);
  }
}
