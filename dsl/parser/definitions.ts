// Resolves the names of `define` blocks. A definition is visible until the end of the file, unless a later
// one of the same name shadows it for the tests that follow.

import type { Definition } from '../syntax/ast.ts';

interface ScopedDefinition {
  readonly from: number;
  readonly definition: Definition;
}

/**
 * The definitions of a file by lower-case name. Each name's definitions are sorted by the first test that
 * sees them, which `find` needs for its binary search.
 */
export class DefinitionTable {
  private readonly placed = new Map<string, ScopedDefinition[]>();

  /** Makes a definition visible from test number `from` on. Calls must come in the order of the tests. */
  add(definition: Definition, from: number): void {
    const name = definition.name.text.toLowerCase();
    this.placed.getOrInsert(name, []).push({ from, definition });
  }

  /** The definition of `name` that is visible in test number `test`. */
  find(name: string, test: number): Definition | undefined {
    const list = this.placed.get(name.toLowerCase()) ?? [];
    let low = 0;
    let high = list.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((list[middle]?.from ?? Infinity) <= test) low = middle + 1;
      else high = middle;
    }
    return list[low - 1]?.definition;
  }

  /** The first definition of `name` in the file, whichever tests can see it. */
  first(name: string): Definition | undefined {
    return this.placed.get(name.toLowerCase())?.[0]?.definition;
  }

  /** All names, for suggestions. */
  names(): readonly string[] {
    return [...this.placed.values()].map((list) => list[0]?.definition.name.text ?? '');
  }
}
