// The error for a line such as `check 3.term = $t + 1`. The language has no arithmetic, but a
// comparison can often do without it.

import type { IToken } from 'chevrotain';
import type { Hint } from '../../syntax/diagnostics.ts';
import * as t from '../../syntax/tokens.ts';

const VARIABLE_OR_PATH = String.raw`(?:\$\w+|[\w$-]+(?:\.[a-z]\w*)+)`;
const ENDS_IN_OPERAND = new RegExp(`${VARIABLE_OR_PATH} *$`, 'i');
const STARTS_WITH_OPERAND = new RegExp(`^ *${VARIABLE_OR_PATH}`, 'i');
const COMPARISON = new RegExp(`(?<= )(is|==?|[<>]=?) *(${VARIABLE_OR_PATH}) *$`, 'i');

/** By a comparison and the sign of the 1 after it: the comparison that says the same without the 1. */
const WITHOUT_ONE: Readonly<Partial<Record<string, string>>> = {
  '>= +': '>',
  '< +': '<=',
  '> -': '>=',
  '<= -': '<',
};

/** The hint for a stray character, if it is an operator next to a variable or a property. `text` is the line. */
export function arithmeticHint(
  operator: IToken,
  tokens: readonly IToken[],
  text: string,
): Hint | undefined {
  const at = operator.startOffset - tokens[0].startOffset;
  const [before, sign, after] = [text.slice(0, at), text[at], text.slice(at + 1)];
  if (!'+-*/'.includes(sign) || !(ENDS_IN_OPERAND.test(before) || STARTS_WITH_OPERAND.test(after)))
    return undefined;
  const [written, comparison, operand] = COMPARISON.exec(before) ?? [];
  const [, amount, rest] = /^ *([1-9]\d*)\b(?! *[-+*/.])(.*)/.exec(after) ?? [];
  const plain = {
    text: 'write the number itself, or compare with an earlier value from `let`, as in `leader.term > $before`',
    replacements: [],
  };
  const isAssignment = /^let\b|\b(?:writes?|set)\b/i.test(before);
  if (isAssignment || written === undefined || amount === undefined || !'+-'.includes(sign))
    return plain;
  const exact = amount === '1' ? WITHOUT_ONE[`${comparison} ${sign}`] : undefined;
  const [weaker, word] = sign === '+' ? ['>', 'greater'] : ['<', 'smaller'];
  if (exact === undefined && !/^[=i]/i.test(comparison) && !comparison.startsWith(weaker))
    return plain;
  const line = `${before.slice(0, -written.length)}${exact ?? weaker} ${operand}${rest}`;
  // An editor must not apply a weaker check as a fix.
  if (exact === undefined)
    return {
      text: `write \`${line}\` for any ${word} number, or else the number itself`,
      replacements: [],
    };
  return {
    text: `write \`${line}\``,
    replacements: [line],
    span: t.spanBetween(tokens[0], tokens[tokens.length - 1]),
  };
}
