// Describes tokens for syntax errors of the form "expected X, but found Y".

import { EOF, type IParserErrorMessageProvider, type IToken, type TokenType } from 'chevrotain';
import { nearest } from '../../syntax/diagnostics.ts';
import * as t from '../../syntax/tokens.ts';

/**
 * Records which tokens Chevrotain expected at its last error, instead of building a message. `readStatement`
 * builds the message after it has tried every kind of statement.
 */
class ExpectedTokens implements IParserErrorMessageProvider {
  /** Empty if the parser expected the end of the line. */
  expected: readonly TokenType[] = [];

  buildMismatchTokenMessage({ expected }: { expected: TokenType }): string {
    return this.keep([[expected]]);
  }
  buildNotAllInputParsedMessage(): string {
    return this.keep([]);
  }
  buildNoViableAltMessage(found: { expectedPathsPerAlt: TokenType[][][] }): string {
    return this.keep(found.expectedPathsPerAlt.flat());
  }
  buildEarlyExitMessage(found: { expectedIterationPaths: TokenType[][] }): string {
    return this.keep(found.expectedIterationPaths);
  }

  private keep(paths: readonly (readonly TokenType[])[]): string {
    this.expected = paths.flatMap(([first]) => first ?? []);
    return '';
  }
}

export const expectedTokenRecorder = new ExpectedTokens();

/** Describes the token that was found, for an error message. */
export function describeToken(token: IToken | undefined): string {
  if (token === undefined || token.tokenType === EOF) return 'the end of the line';
  if (token.tokenType === t.OpenText) return 'a string without its closing quote';
  const image = token.image.length > 40 ? `${token.image.slice(0, 40)}…` : token.image;
  return `\`${image}\``;
}

/** Describes the expected token types for an error message, as in "a number or `all`". */
export function describeTypes(types: readonly TokenType[]): string {
  const expected = new Set(types);
  if (expected.has(t.OpenRound)) return 'a condition';
  const labels: string[] = [];
  // If all token types of a group are expected, name the group, such as "a value", instead of each type.
  for (const [name, members] of TOKEN_GROUP_LABELS) {
    if (!members.every((member) => expected.has(member))) continue;
    labels.push(name);
    for (const member of members) expected.delete(member);
  }
  for (const type of expected) labels.push(labelOf(type));
  const known = [...new Set(labels)];
  const last = known.pop();
  if (last === undefined) return 'the end of the line';
  return known.length === 0 ? last : `${known.join(', ')} or ${last}`;
}

/** Names for groups of token types. A group must come before its subsets. */
const TOKEN_GROUP_LABELS: readonly (readonly [string, readonly TokenType[]])[] = [
  ['a value', [t.Word, t.Numeral, t.Text, t.Variable, t.OpenSquare, t.OpenCurly]],
  ['a node such as 0 or leader', [t.Word, t.Numeral, t.Variable, t.OpenCurly]],
  ['a node such as 0 or leader', [t.FreeWord, t.Numeral, t.Variable, t.OpenCurly]],
  [
    'a comparison such as `is`',
    [t.typeOf('is'), t.Equals, t.SameAs, t.Differs, t.More, t.AtLeast, t.Less, t.AtMost],
  ],
  ['a number', [t.Numeral, t.Variable]],
];

function labelOf(type: TokenType): string {
  return type.LABEL ?? type.name;
}

/** The keyword that `token` probably misspells, of those that were expected. */
export function intendedKeyword(expected: readonly TokenType[], token: IToken): string | undefined {
  const words = expected.flatMap(({ LABEL = '' }) => LABEL.match(/(?<=^`)[a-z]+(?=`$)/g) ?? []);
  return token.tokenType === EOF ? undefined : nearest(token.image, words);
}
