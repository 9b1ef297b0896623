// Builds pattern trees for the matcher, from the notation in `syntax/wording.ts` or from a statement's usage form.

import type { UsageForm } from '../../syntax/forms.ts';

export type WordingPattern =
  /** Matches any one of `words`, and translates it to the standard spelling. */
  | { readonly kind: 'word'; readonly words: readonly string[]; readonly standard: string }
  /** Matches a named phrase. `name` is the capture, such as `NODE2` for a second `NODE`. */
  | { readonly kind: 'phrase'; readonly phrase: string; readonly name: string }
  | { readonly kind: 'row' | 'either'; readonly parts: readonly WordingPattern[] }
  /** Matches no input, but adds a word to the standard form, such as an omitted colon. */
  | { readonly kind: 'implied'; readonly standard: string };

const sequencePattern = (...parts: WordingPattern[]): WordingPattern =>
  parts.length === 1 ? parts[0] : { kind: 'row', parts };
const either = (...parts: WordingPattern[]): WordingPattern =>
  parts.length === 1 ? parts[0] : { kind: 'either', parts };
const phrase = (name: string): WordingPattern => ({
  kind: 'phrase',
  phrase: name.replace(/\d$/, ''),
  name,
});

/** Parses the pattern notation that `syntax/wording.ts` describes. */
export function parseWordingPattern(notation: string): WordingPattern {
  const pieces = notation.match(/'[^']+'|[[\]()|]|[^\s[\]()|]+/g) ?? [];
  let at = 0;
  const alternatives = (): WordingPattern[] => {
    const rows: WordingPattern[][] = [[]];
    while (at < pieces.length) {
      const piece = pieces[at++];
      if (piece === ')' || piece === ']') break;
      if (piece === '|') rows.push([]);
      else if (piece === '(') rows.at(-1)?.push(either(...alternatives()));
      else if (piece === '[') rows.at(-1)?.push(either(...alternatives(), sequencePattern()));
      else rows.at(-1)?.push(/^[A-Z]/.test(piece) ? phrase(piece) : synonymsPattern(piece));
    }
    return rows.map((parts) => sequencePattern(...parts));
  };
  return either(...alternatives());
}

function synonymsPattern(piece: string): WordingPattern {
  const words = piece.startsWith("'")
    ? [piece.slice(1, -1)]
    : piece
        .split('/')
        .flatMap((word) => (word.endsWith('~') ? inflected(word.slice(0, -1)) : word));
  return { kind: 'word', words, standard: words[0] };
}

function inflected(word: string): string[] {
  if (/[^aeiou]y$/.test(word)) return [word, `${word.slice(0, -1)}ies`];
  return [word, /(?:s|sh|ch|x|o)$/.test(word) ? `${word}es` : `${word}s`];
}

/** The words and phrases of a pattern. */
export function leavesOfPattern(pattern: WordingPattern): readonly WordingPattern[] {
  return 'parts' in pattern ? pattern.parts.flatMap(leavesOfPattern) : [pattern];
}

/** The phrase that matches each placeholder of a usage form. Other placeholders match `VALUE`. */
const PHRASE_BY_PLACEHOLDER: Readonly<Record<string, string>> = {
  N: 'TIME',
  T: 'TIME',
  TIME: 'TIME',
  INDEX: 'NUMBER',
  P: 'SHARE',
  'A..B': 'SPAN',
  NODE: 'END',
  NODES: 'GROUP',
  '{NODE …}': 'SET',
  KIND: 'KIND',
  CONDITION: 'CONDITION',
  STATEMENT: 'STATEMENT',
};

/** The most list items that a derived pattern matches, since patterns have no repetition. */
const ITEMS_MAX = 8;

/** Derives a pattern from a statement's usage form, which accepts all wordings of nodes, times and conditions. */
export function patternOfForm(form: UsageForm): WordingPattern {
  if (typeof form === 'string') {
    if (form in PHRASE_BY_PLACEHOLDER) return phrase(PHRASE_BY_PLACEHOLDER[form]);
    return form === '… end'
      ? sequencePattern()
      : sequencePattern(...form.split(' ').filter(Boolean).map(patternOfWord));
  }
  if ('either' in form) return either(...form.either.map(patternOfForm));
  const [item = '', sign] = form;
  if (form.at(-1) !== '…') return sequencePattern(...form.map(patternOfForm));
  if (item === 'NODE') return phrase('NODES');
  const first = patternOfForm(item);
  const between =
    sign === ',' ? either(word(',', 'and'), { kind: 'implied', standard: ',' }) : sequencePattern();
  let rest = sequencePattern();
  for (let items = 1; items < ITEMS_MAX; items += 1)
    rest = either(sequencePattern(between, first, rest), sequencePattern());
  return sequencePattern(first, rest);
}

function patternOfWord(standard: string): WordingPattern {
  if (/[A-Z]/.test(standard)) return phrase(PHRASE_BY_PLACEHOLDER[standard] ?? 'VALUE');
  if (standard === ':') return either(word(':', ',', 'then', 'do'), { kind: 'implied', standard });
  // The preceding `TIME` or `SHARE` phrase has already consumed the unit.
  if (standard === 'ticks' || standard === '%') return { kind: 'implied', standard };
  const isWord = /^[a-z]{3,}$/.test(standard);
  return isWord
    ? word(standard, inflected(standard)[1], standard.replace(/s$/, ''))
    : word(standard);
}

function word(standard: string, ...others: string[]): WordingPattern {
  return { kind: 'word', words: [standard, ...others], standard };
}
