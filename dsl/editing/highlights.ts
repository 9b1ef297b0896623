// Syntax highlighting. The patterns must work both in JavaScript and in TextMate grammars.

import { firstWords } from '../kinds/kinds.ts';
import { vocabulary } from '../syntax/tokens.ts';
import { EVENT_REASONS } from '../words/event-details.ts';
import {
  EVENTS,
  MESSAGE_KIND_WORDS,
  REQUEST_ERRORS,
  SELECTOR_WORDS,
  STATES,
} from '../words/vocabulary.ts';

/** A highlighting rule for one kind of token. Patterns ignore case. */
export interface Highlight {
  readonly kind:
    | 'comment'
    | 'output'
    | 'string'
    | 'variable'
    | 'statement'
    | 'definition'
    | 'property'
    | 'number'
    | 'constant'
    | 'word';
  /** A pattern that must match directly before the token. */
  readonly after?: string;
  readonly pattern: string;
}

/** A word character. It includes all non-ASCII characters, since those that are no letters are errors anyway. */
const LETTER = '(?:\\w|[^\\x00-\\x7f])';
const NAME = `${LETTER}+(?:-+${LETTER}+)*`;

/** All highlighting rules. If two match at the same position, the first one wins. */
export function highlights(): readonly Highlight[] {
  const keywords = vocabulary().flatMap(({ LABEL = '' }) => /^`([a-z-]+)`$/.exec(LABEL)?.[1] ?? []);
  const constants = [
    SELECTOR_WORDS,
    STATES,
    MESSAGE_KIND_WORDS,
    EVENTS,
    ...EVENT_REASONS.values(),
    REQUEST_ERRORS,
    'on',
    'off',
  ].flat();
  return [
    { kind: 'comment', pattern: '(?:#|//).*' },
    { kind: 'output', after: '^\\s*', pattern: '>.*' },
    { kind: 'string', pattern: '"(?:\\\\.|[^"\\\\])*"?' },
    { kind: 'variable', pattern: `\\$${NAME}` },
    { kind: 'statement', after: '^\\s*|:\\s*', pattern: anyOf(firstWords) },
    { kind: 'definition', pattern: `(?<=\\bdefine )${NAME}` },
    { kind: 'property', pattern: `(?<=[^.]\\.)(?![0-9])${NAME}` },
    { kind: 'number', pattern: wholeWordPattern('[nc]?[0-9]+') },
    { kind: 'constant', pattern: anyOf(constants.filter((word) => !keywords.includes(word))) },
    { kind: 'word', pattern: anyOf(keywords) },
  ];
}

/** Combines all highlighting rules into one regular expression, with a named group for each kind. */
export function highlightPattern(): RegExp {
  const groups = highlights().map(
    ({ kind, after, pattern }) =>
      // `(?=\S)` skips the lookbehind at whitespace, which would take quadratic time on a long run of spaces.
      `(?<${kind}>${after === undefined ? '' : `(?=\\S)(?<=${after})`}${pattern})`,
  );
  return new RegExp(groups.join('|'), 'gi');
}

/** The kind of token that a match of `highlightPattern` has found. */
export function kindOfMatch({ groups = {} }: RegExpMatchArray): Highlight['kind'] {
  return Object.keys(groups).find((kind) => groups[kind] !== undefined) as Highlight['kind'];
}

function anyOf(words: readonly string[]): string {
  return wholeWordPattern([...new Set(words)].sort().join('|'));
}

function wholeWordPattern(pattern: string): string {
  return `(?<!${LETTER})(?<!\\w-)(?:${pattern})(?!-?${LETTER})`;
}
