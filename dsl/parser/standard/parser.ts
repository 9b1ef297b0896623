// Parses lines in standard form. Each line is parsed separately, so an error never hides one on a later line.

import type { IToken } from 'chevrotain';
import { statementKinds } from '../../kinds/kinds.ts';
import { grouped } from '../../../sim/index.ts';
import type { Action, Statement } from '../../syntax/ast.ts';
import {
  type ReportDiagnostic,
  didYouMean,
  nearest,
  IGNORE_DIAGNOSTICS,
} from '../../syntax/diagnostics.ts';
import { usageHint } from '../../syntax/forms.ts';
import { sectionHint } from './sections.ts';
import type { Limits } from '../../syntax/limits.ts';
import { describeToken } from './parse-errors.ts';
import { candidatesFor, readStatement } from './read-statement.ts';
import { arithmeticHint } from './arithmetic.ts';
import * as t from '../../syntax/tokens.ts';

/** A parsed line: a statement, the `end` of a block, or expected output (`> …`). */
export type ParsedLine =
  | { readonly kind: 'statement'; readonly statement: Statement }
  | { readonly kind: 'end'; readonly token: IToken }
  | { readonly kind: 'golden'; readonly token: IToken };

/** The lower-case names of the definitions that a line may call. */
export type DefinitionNames = ReadonlySet<string>;

/**
 * Parses one line in standard form, or reports an error and returns undefined. `LineReader` handles the
 * alternative wordings. For a statement after a colon, `after` is the kind of the enclosing statement.
 */
export function parseLine(
  tokens: IToken[],
  names: DefinitionNames,
  limits: Limits,
  accept: ReportDiagnostic,
  after?: string,
): ParsedLine | undefined {
  const [first] = tokens;
  if (first === undefined) return undefined;
  if (first.tokenType === t.Golden) return { kind: 'golden', token: first };
  if (!hasValidTokens(tokens, limits, accept)) return undefined;
  const word = first.image.toLowerCase();
  if (word === 'end') return readEnd(tokens, accept);
  // `edition 0.7` stays the built-in statement even after `define edition`, since no argument of a call has a
  // dot.
  const isCall = names.has(word) && !(word === 'edition' && tokens[2]?.tokenType === t.Dot);
  const candidates = candidatesFor(isCall ? '' : word);
  if (candidates.length === 0) {
    if (accept !== IGNORE_DIAGNOSTICS) reportUnknownFirstWord(tokens, names, accept);
    return undefined;
  }
  const colon = tokens.findIndex(({ tokenType }) => tokenType === t.Colon) + 1;
  const head = colon === 0 ? tokens : tokens.slice(0, colon);
  const action = readStatement(head, candidates, accept);
  if (action === undefined) return undefined;
  if (after !== undefined && !mayFollowColon(action, after, tokens, accept)) return undefined;
  const span = t.spanBetween(first, tokens.at(-1) ?? first);
  if (!('statement' in action)) return { kind: 'statement', statement: { span, action } };
  const tail = tokens.slice(colon);
  if (tail.length === 0) {
    const forms = candidates.map(({ form }) => form);
    const place = t.spanAfter(tokens.at(-1) ?? first);
    const hint = usageHint(forms, tokens, true);
    accept('syntax', place, 'a statement must follow the colon', hint);
    return undefined;
  }
  const inner = parseLine(tail, names, limits, accept, action.kind);
  if (inner?.kind !== 'statement') return undefined;
  const { statement } = inner;
  return { kind: 'statement', statement: { span, action: { ...action, statement } } };
}

function readEnd(tokens: readonly IToken[], accept: ReportDiagnostic): ParsedLine | undefined {
  const [token, second] = tokens;
  if (second !== undefined) {
    const message = `the statement is complete without ${describeToken(second)}`;
    accept('syntax', t.spanOf(second), message, 'write `end` alone on its line');
  }
  return second === undefined && token !== undefined ? { kind: 'end', token } : undefined;
}

const CANNOT_CANCEL_HINT =
  'a request cannot be taken back, because another leader may commit it; wait for the end of a change, and then change the configuration back';

/** Reports a line whose first word is neither a statement nor a definition. */
function reportUnknownFirstWord(
  tokens: readonly IToken[],
  names: DefinitionNames,
  accept: ReportDiagnostic,
): void {
  const [first, second] = tokens;
  if (first === undefined) return;
  const isWord = first.tokenType.CATEGORIES?.includes(t.Word) ?? false;
  if (!isWord || second?.tokenType === t.Dot) {
    const message = `a statement begins with a command, not with ${describeToken(first)}`;
    const hint = 'for example `tick 5` or `check one leader`';
    return accept('no-command', t.spanOf(first), message, hint);
  }
  const own = nearest(first.image, names);
  if (own === undefined && /^(?:write|put|propose|send|submit|read|get)s?$/i.test(first.image)) {
    const hint =
      'write it like `client N writes KEY = VALUE`, `client N reads KEY` or `client N sends COMMAND`';
    return accept(
      'unknown-command',
      t.spanOf(first),
      `there is no command \`${first.image}\``,
      hint,
    );
  }
  // If respelling this word gave a statement, `LineReader` would have suggested that.
  const general = /^(cancel|abort)$/i.test(first.image) ? CANNOT_CANCEL_HINT : sectionHint();
  const hint = own ? didYouMean(own) : general;
  accept('unknown-command', t.spanOf(first), `there is no command \`${first.image}\``, hint);
}

/** Rebuilds the source text of a line from its tokens, without the comment. Each tab becomes a space. */
export function lineText(tokens: readonly IToken[]): string {
  const start = tokens.at(0)?.startOffset ?? 0;
  return tokens.reduce((text, token) => text.padEnd(token.startOffset - start) + token.image, '');
}

/** Advice for a statement that cannot follow a colon: how to get the same timing on a separate line. */
const SAME_TIMING_ADVICE: Readonly<Record<string, string>> = {
  when: ', after a `tick until` with this condition',
  whenever: ', after a `tick until` with this condition; `repeat` can repeat both',
  atTick: ', after a `tick to` with this tick',
  after: ', after a `tick` with this number',
  every: ', after a `tick` with this number; `repeat` can repeat both',
};

/**
 * Whether `action` may follow the colon of a statement of kind `after`. Reports an error if not.
 *
 * Blocks, header lines, calls and second colons are rejected, except for a nested `allow error`. Triggers
 * such as `when` fire between two events of a tick, so their statement also must not advance time.
 */
function mayFollowColon(
  action: Action,
  after: string,
  tokens: readonly IToken[],
  accept: ReportDiagnostic,
): boolean {
  const [first] = tokens;
  const kind = statementKinds.get(action.kind);
  const isHeader = kind?.describe !== undefined;
  const isOperation = after === 'expectError' || after === 'allowError';
  const mayNest = action.kind === 'allowError' && !isOperation;
  const isSimple = !isHeader && !('body' in action) && (mayNest || !('statement' in action));
  const takesTime = !isOperation && kind?.isBetweenEvents === false;
  if (first === undefined || (isSimple && !takesTime && action.kind !== 'call')) return true;
  const message = `\`${first.image}\` cannot follow a colon`;
  const why = takesTime ? 'time must not pass here; ' : '';
  const place = isHeader
    ? 'above the `cluster of`'
    : `on a line of its own${SAME_TIMING_ADVICE[after] ?? ''}`;
  const hint = `${why}put \`${lineText(tokens)}\` ${place}`;
  accept('not-after-colon', t.spanOf(first), message, hint);
  return false;
}

/** Reports a stray character, a malformed string or too many parentheses, and returns false if it finds one. */
function hasValidTokens(
  tokens: readonly IToken[],
  limits: Limits,
  accept: ReportDiagnostic,
): boolean {
  let depth = 0;
  for (const token of tokens) {
    if (token.tokenType === t.Stray) {
      const hint = arithmeticHint(token, tokens, lineText(tokens));
      if (hint) accept('unclear', t.spanOf(token), 'the language has no arithmetic', hint);
      else accept('stray-character', t.spanOf(token), ...strayCharacterError(token.image, tokens));
      return false;
    }
    if (token.tokenType === t.OpenText) {
      const message = 'this string has no closing quote';
      accept('open-string', t.spanOf(token), message, 'end it with `"` on the same line');
      return false;
    }
    // eslint-disable-next-line no-control-regex -- the state machine keeps control characters for itself
    if (token.tokenType === t.Text && /[\u0000-\u0008\u000b-\u001f\u007f]/.test(token.image)) {
      const message = 'this string holds a control character';
      const hint = 'delete it; `\\n` and `\\t` can be written';
      accept('control-character', t.spanOf(token), message, hint);
      return false;
    }
    if (token.tokenType === t.OpenRound) depth += 1;
    if (token.tokenType === t.CloseRound && depth > 0) depth -= 1;
    if (depth > limits.nesting) {
      const message = `parentheses are nested deeper than ${grouped(limits.nesting)} levels`;
      accept('nesting', t.spanOf(token), message);
      return false;
    }
  }
  return true;
}

function strayCharacterError(
  image: string,
  line: readonly IToken[],
): [message: string, hint: string] {
  if (/['’]/.test(image) && /^[^'‘’]*\w['’](?:s|t)\b/.test(lineText(line))) {
    const hint =
      'write a property as `1.term`, a denial with `not`, and other values in double quotes';
    return ['an apostrophe means nothing here', hint];
  }
  const code = `U+${(image.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
  const shown = /^[\u0021-\u007e\u00a1-\ud7ff]$/.test(image) ? `\`${image}\`` : code;
  const hint = /[\u2018-\u201f\u00ab\u00bb']/.test(image)
    ? 'use straight double quotes: "like this"'
    : 'put a value with such characters in double quotes';
  return [`the character ${shown} means nothing here`, hint];
}
