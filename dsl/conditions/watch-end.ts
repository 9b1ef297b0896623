// How an `always` or a `never` ends: `for 50`, or `until CONDITION`.

import type { Action } from '../syntax/ast.ts';
import { asSharedRule, either, flag, optional, type ValueOf } from '../syntax/parts.ts';
import { time } from '../syntax/values.ts';
import { type Condition, condition } from './condition.ts';

/** Null for a watch that lasts to the end of the test. */
export const watchEnd = asSharedRule(
  optional(
    either({
      // The printer keeps the unit, without which a small number after a key could be a node.
      ticks: [
        'for',
        { ticks: time('the number of ticks', 1) },
        { hasUnit: { ...flag('ticks/tick'), form: '' } },
      ],
      until: ['until', { condition }],
    }),
  ),
);

export type WatchEnd = NonNullable<ValueOf<typeof watchEnd>>;

/** The condition after the `until` of a watch. */
export function endConditionOf(action: Action): Condition | undefined {
  if (action.kind !== 'always' && action.kind !== 'never') return undefined;
  return action.end?.kind === 'until' ? action.end.condition : undefined;
}

/** A statement's own condition, and that of its end. */
export function conditionsOf(action: Action): readonly Condition[] {
  if (!('condition' in action)) return [];
  const end = endConditionOf(action);
  return end === undefined ? [action.condition] : [action.condition, end];
}

/** Splits what follows `always` or `never` in standard form. `end` begins with its blank, or is empty. */
export function splitAtWatchEnd(text: string): { readonly watched: string; readonly end: string } {
  const masked = text.replaceAll(/"(?:[^"\\]|\\.)*"|\{[^}]*\}|\[[^\]]*\]/g, (value) =>
    '_'.repeat(value.length),
  );
  const at = masked.search(/ (?:for [\d$]|until (?!and |or ))/);
  return at < 0 ? { watched: text, end: '' } : { watched: text.slice(0, at), end: text.slice(at) };
}
