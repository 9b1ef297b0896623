// Replaces a statement that failed in a session by lines with the same effect, so that the saved scenario
// replays past the failure and reaches the same state.

import type { Statement } from '../syntax/ast.ts';
import { printStatements } from '../syntax/printer.ts';

/** What replaces a failed statement. */
export interface StatementReplacement {
  readonly text: string;
  readonly statements: readonly Statement[];
  /** Whether the scenario needs a `plan` line to replay past this statement, as when it was executed in part. */
  readonly needsPlan: boolean;
}

/**
 * Lines that have the effect of a statement which failed after `ticks` ticks, without failing. Null if there
 * are none. `given` is the statement's source text.
 */
export function replacementTextFor(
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
