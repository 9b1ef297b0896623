// The hint for an invalid line that begins like a wording. A first word such as `make` or `force`
// does not tell the statement. Only a line that lacks its last node, or has words too many, does.

import type { IToken } from 'chevrotain';
import { usageHint } from '../../syntax/forms.ts';
import { lineText } from '../standard/parser.ts';
import type { StatementKind } from '../../statements/statement-kind.ts';
import { sectionHint } from '../standard/sections.ts';

/** The longest beginning of the line that is tried as a statement. */
const PREFIX_TOKENS_MAX = 6;

/** `kindOf` returns the kind of statement that a text means, if it is valid and unambiguous. */
export function hintAfterSynonym(
  tokens: readonly IToken[],
  kindOf: (text: string) => StatementKind<unknown> | undefined,
): string {
  const unfinished = kindOf(`${lineText(tokens)} 0`);
  if (unfinished !== undefined) return usageHint([unfinished.syntax.form], tokens, true);
  for (let length = Math.min(tokens.length - 1, PREFIX_TOKENS_MAX); length > 1; length -= 1) {
    const kind = kindOf(lineText(tokens.slice(0, length)));
    if (kind !== undefined) return sectionHint([kind.family]);
  }
  return sectionHint();
}
