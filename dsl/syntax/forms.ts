// How statements look, for help and hints: fixed words, and capitals for what the author fills in.

import type { IToken } from 'chevrotain';

/** A text, several forms in a row, or one of several. An empty text is what may be left out. */
export type Form = string | readonly Form[] | { readonly either: readonly Form[] };

/**
 * The forms that help shows: the plainest, the one with everything that may be left out, and those with another choice in
 * one place.
 */
export function formsOf(form: Form): readonly string[] {
  const places = flat(form).map((place) =>
    typeof place === 'string' ? [place] : place.either.flatMap(formsOf),
  );
  const plain = places.map(([first = '']) => first);
  const full = places.map(([first = '', second = '']) => (first === '' ? second : first));
  const others = places.flatMap((choices, at) =>
    choices.slice(choices[0] === '' ? 2 : 1).map((choice) => plain.with(at, choice)),
  );
  return [...new Set([plain, full, ...others].map(joined))];
}

function flat(form: Form): readonly Exclude<Form, readonly Form[]>[] {
  return typeof form === 'string' || 'either' in form ? [form] : form.flatMap(flat);
}

/** Every form there is. */
export function allForms(form: Form): readonly string[] {
  if (typeof form === 'string') return [form];
  if ('either' in form) return form.either.flatMap(allForms);
  return form.reduce<readonly string[]>(
    (begun, next) => begun.flatMap((text) => allForms(next).map((more) => joined([text, more]))),
    [''],
  );
}

/** Texts with blanks between them, except where the language has none. */
export function joined(texts: readonly string[]): string {
  return texts.reduce((line, text) => {
    const isTight = text === '' || line === '' || /^[.:,%)]/.test(text) || /[.(]$/.test(line);
    return isTight ? `${line}${text}` : `${line} ${text}`;
  }, '');
}

/** How to write what a line was meant to be. `isUnfinished`: whether more must follow. */
export function writeItLike(
  forms: readonly Form[],
  tokens: readonly IToken[],
  isUnfinished: boolean,
): string {
  const shown = tokens.length > 1 ? nearestForms(forms, tokens, isUnfinished) : [];
  const chosen = shown.length > 0 && shown.length < 4 ? shown : forms.flatMap(formsOf);
  if (chosen.every((form) => form.includes('CONDITION') && !form.includes(':')))
    return `a condition reads like ${conditionsLike(tokens)}`;
  const all = chosen.map((form) => `\`${form}\``);
  return `write it like ${[all.slice(0, -1).join(', '), ...all.slice(-1)].filter(Boolean).join(' or ')}`;
}

/** Examples of conditions, after the words that show which kind is meant. */
const CONDITIONS: readonly (readonly [RegExp, string])[] = [
  [/\bclient\b/i, '`client 1 is answered`, `client 1 is waiting` or `client 1 got not-leader`'],
  [/\bhears?\b/i, '`leader hears a quorum` or `leader hears no quorum`'],
  [/->|\blink\b/i, '`0 -> 1 is cut` or `0 <-> 1 was not cut`'],
  [
    /\b(?:least|most|than|exactly|nodes)\b/i,
    '`2 followers`, `at most 2 nodes are down` or `at least 3 nodes have committed foo`',
  ],
  [/\bin\b/i, '`leader in {3 4 5}` or `0.state in {follower candidate}`'],
  [
    /\blog\b/i,
    '`0.log is [1 1 2]` for terms, `0.lastIndex >= 3` for indexes or `0 has foo` for commands',
  ],
];

function conditionsLike(tokens: readonly IToken[]): string {
  const line = tokens.map(({ image }) => image).join(' ');
  return (
    CONDITIONS.find(([words]) => words.test(line))?.[1] ??
    '`0.state is leader`, `one leader` or `0 has committed foo`'
  );
}

/** The forms with the most of the line's words and the fewest that it lacks; of those the ones of its length. */
function nearestForms(
  forms: readonly Form[],
  tokens: readonly IToken[],
  isUnfinished: boolean,
): readonly string[] {
  const written = new Set(tokens.map((token) => token.image.toLowerCase()));
  const length = tokens.length + (isUnfinished ? 1 : 0);
  const all = [...new Set(forms.flatMap(allForms))];
  const distances = all.map((form) => {
    const parts = form.match(/[^\s.:,%]+|[:,%]/g) ?? [];
    const words = parts.filter((part) => /^[a-z]+$/.test(part));
    const shared = words.filter((word) => written.has(word)).length;
    return 100 * (words.length - 4 * shared) + Math.abs(parts.length - length);
  });
  const least = Math.min(...distances);
  return all.filter((_, at) => distances[at] === least);
}
