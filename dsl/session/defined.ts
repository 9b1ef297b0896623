// Indexes the `define` statements of a session. New input is parsed with only the definitions that it can
// reach, so parsing does not slow down as they accumulate.

import type { Statement } from '../syntax/ast.ts';
import { reachableStatements } from '../syntax/each-statement.ts';

/** An append-only list of definitions. Several sets share it, and each sees only its own prefix. */
interface SharedDefinitionList {
  readonly statements: Statement[];
  /** By lower-case name: the positions of its definitions in `statements`. */
  readonly places: Map<string, number[]>;
}

/** An immutable set of `define` statements: the first `count` entries of a shared list. */
export class DefinitionSet {
  private readonly log: SharedDefinitionList;
  private readonly count: number;

  constructor(log: SharedDefinitionList = { statements: [], places: new Map() }, count = 0) {
    this.log = log;
    this.count = count;
  }

  /** Returns a new set that also has `statement`. */
  with(statement: Statement, name: string): DefinitionSet {
    const { log, count } = this;
    if (log.statements[count] === statement) return new DefinitionSet(log, count + 1);
    // After an `undo` or a fork, the list's later entries belong to another set, so copy the prefix.
    const own = count > 0 && count === log.statements.length ? log : copyPrefix(log, count);
    own.statements.push(statement);
    own.places.set(name, [...(own.places.get(name) ?? []), count]);
    return new DefinitionSet(own, count + 1);
  }

  get names(): readonly string[] {
    return [...this.log.places.keys()];
  }

  /** The last definition of each name, and of all that those call. */
  reachedBy(names: readonly string[]): readonly Statement[] {
    const wanted = new Set(names);
    const found: Statement[] = [];
    for (const name of wanted) {
      const at = this.log.places.get(name)?.findLast((place) => place < this.count);
      const statement = at === undefined ? undefined : this.log.statements[at];
      if (statement?.action.kind !== 'define') continue;
      found.push(statement);
      for (const called of namesCalledBy(statement.action.body)) wanted.add(called);
    }
    return found;
  }
}

/** The names that some statements call, in lower case. */
export function namesCalledBy(statements: readonly Statement[]): readonly string[] {
  return reachableStatements(statements).flatMap(({ action }) =>
    action.kind === 'call' ? action.name.text.toLowerCase() : [],
  );
}

function copyPrefix(
  { statements, places }: SharedDefinitionList,
  count: number,
): SharedDefinitionList {
  const earlier = [...places].map(([name, all]) => [name, all.filter((at) => at < count)] as const);
  return { statements: statements.slice(0, count), places: new Map(earlier) };
}
