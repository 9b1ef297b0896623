// Replaces a statement that failed in a session by lines with the same effect, so that the saved scenario
// replays past the failure and reaches the same state.

import { markedForRecording } from '../actions/orders.ts';
import type { Operand, Statement } from '../syntax/ast.ts';
import { operandText } from '../syntax/operands.ts';
import { printStatements } from '../kinds/printer.ts';
import { readsAsAnswer } from '../parser/review/requests.ts';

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
      const bare = printStatements([
        { ...statement, action: { ...action, key: unambiguous(action.key), expecting: null } },
      ]);
      return [`${bare.join('\n')}${note}`, ...passed].join('\n');
    }
    case 'expectError':
      return [`${printStatements([action.statement]).join('\n')}${note}`, ...passed].join('\n');
    default:
      return null;
  }
}

/** Without `expecting`, the key in `client 1 reads 7` could be the answer. */
function unambiguous(key: Operand): Operand {
  return readsAsAnswer(key) ? { kind: 'string', text: operandText(key), span: key.span } : key;
}

/** The text of `statements` below a `plan` line, where a membership change keeps its turn only if it is marked. */
export function markedForPlan(text: string, statements: readonly Statement[]): string {
  const marked = (statement: Statement): Statement => {
    const { action, span } = statement;
    if (!('body' in action)) return markedForRecording(statement);
    return { span, action: { ...action, body: action.body.map(marked) } };
  };
  const [before, after] = [statements, statements.map(marked)].map((all) =>
    printStatements(all).join('\n'),
  );
  return before === after ? text : after;
}
