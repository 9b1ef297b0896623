// What the scenario has in the place of a statement that failed, so that it goes on after it and comes to the same state.

import type { Statement } from '../syntax/ast.ts';
import { printStatements } from '../syntax/printer.ts';

/** What replaces a failed statement. */
export interface StandIn {
  readonly text: string;
  readonly statements: readonly Statement[];
  /** Whether the statement itself stays, because it was carried out in part. Only a plan passes over the other part. */
  readonly needsPlan: boolean;
}

/**
 * Lines that do what a failed statement did in so many ticks; null when only the statement itself does that. `given` is
 * its text.
 */
export function textInPlaceOf(
  statement: Statement,
  given: string,
  ticks: number,
  isUnchanged: boolean,
): string | null {
  if (isUnchanged) return given.replaceAll(/^/gm, '# ');
  const passed = ticks === 0 ? [] : [`tick ${ticks}`];
  const { action } = statement;
  const note = `  # ${given.trim()}`;
  switch (action.kind) {
    case 'tick':
    case 'tickTo':
    case 'tickUntil':
    case 'eventually':
      return `tick ${ticks}${note}`;
    case 'clientReads': {
      if (action.expecting === null) return null;
      const bare = printStatements([{ ...statement, action: { ...action, expecting: null } }]);
      return [`${bare.join('\n')}${note}`, ...passed].join('\n');
    }
    case 'expectError':
      return [`${printStatements([action.statement]).join('\n')}${note}`, ...passed].join('\n');
    default:
      return null;
  }
}
