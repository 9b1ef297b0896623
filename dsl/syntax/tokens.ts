// The lexer. It matches all words with one pattern, and marks keywords afterwards. Every keyword also counts
// as a `Word`, so any word can be used as a value.

import { createToken, type IToken, Lexer, type TokenType } from 'chevrotain';
import type { Span } from './diagnostics.ts';
import { NODE_COUNT_WORDS, PLURAL_OF_ROLE, SELECTOR_WORDS } from '../words/vocabulary.ts';

/** Any word, keyword or not. */
export const Word = createToken({ name: 'Word', pattern: Lexer.NA, label: 'a word' });

/** A word that may appear in a list of nodes: a non-keyword, or a selector such as `leader`. */
export const FreeWord = createToken({ name: 'FreeWord', pattern: Lexer.NA, label: 'a word' });

// Everything outside ASCII counts as a letter, except the Unicode blocks of spaces, punctuation and symbols.
const LETTER =
  'A-Za-z_\\u00aa\\u00b5\\u00ba\\u00c0-\\u1fff\\u2c00-\\u2dff\\u3040-\\ufdff\\ufe70-\\ufefc';
const wordPattern = new RegExp(`[0-9]*[${LETTER}](?:[0-9${LETTER}-]*[0-9${LETTER}])?`);

const PlainWord = createToken({
  name: 'PlainWord',
  pattern: wordPattern,
  categories: [Word, FreeWord],
  line_breaks: false,
});
export const Numeral = createToken({ name: 'Numeral', pattern: /-?[0-9]+/, label: 'a number' });
/** JSON may also stand in single quotes, without escapes. */
export const Text = createToken({
  name: 'Text',
  pattern: /"(?:[^"\\\r\n]|\\[^\r\n])*"|'[[{][^'\r\n]*'/,
  label: 'a string in double quotes',
});
/** A string whose closing quote is missing on its line. */
export const OpenText = createToken({ name: 'OpenText', pattern: /"[^\r\n]*/ });
export const Variable = createToken({
  name: 'Variable',
  pattern: new RegExp(`\\$${wordPattern.source}`),
  label: 'a variable such as $node',
  line_breaks: false,
});
export const Newline = createToken({ name: 'Newline', pattern: /\r\n|\n|\r/, line_breaks: true });
const Comment = createToken({ name: 'Comment', pattern: /(?:#|\/\/)[^\r\n]*/, group: 'comments' });
const Blank = createToken({
  name: 'Blank',
  pattern: /[ \t\f\v\u00a0\u2000-\u200d\u3000\ufeff]+/,
  group: Lexer.SKIPPED,
});
/** A line of expected output, `> …`. It only matches at the start of a line; elsewhere `>` is a comparison. */
export const Golden = createToken({
  name: 'Golden',
  pattern: (text: string, offset: number, matched: IToken[]) => {
    const last = matched.at(-1);
    if (text[offset] !== '>' || (last !== undefined && last.tokenType !== Newline)) return null;
    const pattern = /[^\r\n]*/y;
    pattern.lastIndex = offset;
    return pattern.exec(text);
  },
  start_chars_hint: ['>'],
  line_breaks: false,
});
/** Any character that no other token matches. The parser reports it as an error. */
export const Stray = createToken({ name: 'Stray', pattern: /[^\r\n]/, line_breaks: false });

const punctuationTypes = new Map<string, TokenType>();

function punctuationToken(name: string, image: string): TokenType {
  const type = createToken({ name, pattern: image, label: `\`${image}\`` });
  punctuationTypes.set(image, type);
  return type;
}
export const DotDot = punctuationToken('DotDot', '..');
export const Dot = punctuationToken('Dot', '.');
export const Comma = punctuationToken('Comma', ',');
export const Colon = punctuationToken('Colon', ':');
export const Bar = punctuationToken('Bar', '|');
export const OpenRound = punctuationToken('OpenRound', '(');
export const CloseRound = punctuationToken('CloseRound', ')');
export const OpenSquare = punctuationToken('OpenSquare', '[');
export const CloseSquare = punctuationToken('CloseSquare', ']');
export const OpenCurly = punctuationToken('OpenCurly', '{');
export const CloseCurly = punctuationToken('CloseCurly', '}');
export const BothWays = punctuationToken('BothWays', '<->');
export const Arrow = punctuationToken('Arrow', '->');
export const AtMost = punctuationToken('AtMost', '<=');
export const AtLeast = punctuationToken('AtLeast', '>=');
export const Differs = punctuationToken('Differs', '!=');
export const SameAs = punctuationToken('SameAs', '==');
export const Equals = punctuationToken('Equals', '=');
export const Less = punctuationToken('Less', '<');
export const More = punctuationToken('More', '>');
export const Percent = punctuationToken('Percent', '%');

const keywords = new Map<string, TokenType>();

/** Returns the token type of a keyword, and registers the keyword on first use. */
function keywordOf(word: string): TokenType {
  const known = keywords.get(word);
  if (known !== undefined) return known;
  const selects = [...SELECTOR_WORDS, ...PLURAL_OF_ROLE.keys(), ...NODE_COUNT_WORDS].includes(word);
  const type = createToken({
    name: `Keyword ${word}`,
    pattern: Lexer.NA,
    // `joint` must be a `FreeWord`, because it is also an alias of the option `jointConsensus`.
    categories: selects || word === 'joint' ? [Word, FreeWord] : Word,
    label: `\`${word}\``,
  });
  keywords.set(word, type);
  return type;
}

/** The token type of a keyword or a sign. */
export function typeOf(text: string): TokenType {
  return punctuationTypes.get(text) ?? keywordOf(text);
}

/** Registers keywords, and returns their token types by word. */
export function keywordsOf<const W extends string>(words: readonly W[]): Record<W, TokenType> {
  return Object.fromEntries(words.map((word) => [word, keywordOf(word)])) as Record<W, TokenType>;
}

export function isKeyword(word: string): boolean {
  return keywords.has(word);
}

// If several patterns match at the same position, the first one wins.
const LEXER_TOKEN_TYPES: TokenType[] = [
  Blank,
  Newline,
  Golden,
  Comment,
  PlainWord,
  Numeral,
  Text,
  OpenText,
  Variable,
  DotDot,
  Dot,
  Comma,
  Colon,
  Bar,
  OpenRound,
  CloseRound,
  OpenSquare,
  CloseSquare,
  OpenCurly,
  CloseCurly,
  BothWays,
  Arrow,
  AtMost,
  AtLeast,
  Differs,
  SameAs,
  Equals,
  Less,
  More,
  Percent,
  Stray,
];

/** Every token type the parser may meet. */
export const vocabulary = (): TokenType[] => [
  Word,
  FreeWord,
  ...LEXER_TOKEN_TYPES,
  ...keywords.values(),
];

let lexer: Lexer | undefined;

/** The tokens of one line that is not empty. */
export interface SourceLine {
  /** The line number, from 1. */
  readonly line: number;
  readonly tokens: IToken[];
}

/** Characters that are read at a time, so that a large file's tokens are not all in memory at once. */
const CHUNK_SIZE = 65_536;

/**
 * Tokenises a text, and yields its non-empty lines. Never fails: invalid characters become `Stray` tokens.
 * Comments go to `onComment`, and `linesAbove` is added to all line numbers.
 */
export function* linesOf(
  text: string,
  onComment: (comment: IToken) => void = () => undefined,
  linesAbove = 0,
): Generator<SourceLine> {
  let start = 0;
  let linesBefore = linesAbove;
  while (start < text.length) {
    const newline = text.indexOf('\n', start + CHUNK_SIZE);
    const end = newline < 0 ? text.length : newline + 1;
    const chunk = text.slice(start, end);
    const { tokens, newlines } = readChunk(chunk, linesBefore, onComment);
    yield* groupByLine(tokens);
    linesBefore += newlines;
    start = end;
  }
}

/** The tokens of a short text, without its comments. */
export function tokensIn(text: string): { readonly image: string; readonly startOffset: number }[] {
  return [...linesOf(text)].flatMap(({ tokens }) => tokens);
}

/** Tokenises a chunk of whole lines, with line numbers relative to the start of the file. */
function readChunk(
  chunk: string,
  linesBefore: number,
  onComment: (comment: IToken) => void,
): { tokens: readonly IToken[]; newlines: number } {
  // Chevrotain's check cannot see that `Golden` matches at the start of a line only, and calls `>` unreachable.
  lexer ??= new Lexer(LEXER_TOKEN_TYPES, { positionTracking: 'full', skipValidations: true });
  const { tokens, groups } = lexer.tokenize(chunk);
  const comments = groups['comments'] ?? [];
  let newlines = 0;
  for (const token of tokens) {
    if (token.tokenType === Newline) newlines += 1;
    shiftLines(token, linesBefore);
  }
  for (const comment of comments) {
    shiftLines(comment, linesBefore);
    onComment(comment);
  }
  return { tokens, newlines };
}

function shiftLines(token: IToken, by: number): void {
  token.startLine = (token.startLine ?? 1) + by;
  token.endLine = (token.endLine ?? 1) + by;
}

function* groupByLine(tokens: readonly IToken[]): Generator<SourceLine> {
  let current: IToken[] = [];
  for (const token of tokens) {
    if (token.tokenType === Newline) {
      const [first] = current;
      if (first !== undefined) yield { line: first.startLine ?? 1, tokens: current };
      current = [];
      continue;
    }
    if (token.tokenType === PlainWord) markKeyword(token);
    current.push(token);
  }
  const [first] = current;
  if (first !== undefined) yield { line: first.startLine ?? 1, tokens: current };
}

function markKeyword(token: IToken): void {
  const type = keywords.get(token.image.toLowerCase());
  if (type === undefined) return;
  token.tokenType = type;
  token.tokenTypeIdx = type.tokenTypeIdx ?? token.tokenTypeIdx;
}

/** An empty span at the start of the file, for anything without a source position. */
export const NOWHERE: Span = { line: 1, column: 1, endLine: 1, endColumn: 1 };

/** The span of the one column after a token, for errors about something missing. */
export function spanAfter(token: IToken): Span {
  const { endLine, endColumn } = spanOf(token);
  return { line: endLine, column: endColumn, endLine, endColumn: endColumn + 1 };
}

export function spanOf(token: IToken): Span {
  return spanBetween(token, token);
}

/** From the start of one token to the end of another. */
export function spanBetween(first: IToken, last: IToken): Span {
  const line = first.startLine ?? 1;
  return {
    line,
    column: first.startColumn ?? 1,
    endLine: last.endLine ?? line,
    endColumn: (last.endColumn ?? 0) + 1,
  };
}
