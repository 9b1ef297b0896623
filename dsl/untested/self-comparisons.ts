// Finds a comparison that has the same value on both sides, such as `leader.term >= leader.term`.

import { predicatesOf } from '../conditions/condition.ts';
import { comparesWithItself } from '../conditions/self-comparison.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { printWith } from '../kinds/printer.ts';
import { pathText } from '../syntax/values.ts';

/** What to write instead, if an assertion compares a value with itself. */
export function selfComparisonAdvice(place: StatementContext): string | undefined {
  const { statement } = place;
  const { action } = statement;
  for (const predicate of 'condition' in action ? predicatesOf(action.condition) : []) {
    if (!comparesWithItself(predicate, place)) continue;
    if (predicate.kind !== 'compare') return 'name several nodes, as in `all.log match`';
    const before = { kind: 'variable', name: 'before', span: predicate.span } as const;
    const line = printWith(statement, predicate.right, before);
    return `to compare with an earlier value, put \`let $before = ${pathText(predicate)}\` at that point, and write \`${line}\``;
  }
  return undefined;
}
