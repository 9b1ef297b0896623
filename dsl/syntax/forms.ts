// Usage forms of statements for help and hints, such as `crash NODE for N`. Capitals are placeholders.

import type { IToken } from 'chevrotain';

/** A usage pattern: a text, a sequence, or alternatives. An empty alternative makes the others optional. */
export type UsageForm = string | readonly UsageForm[] | { readonly either: readonly UsageForm[] };

/**
 * The usage lines that help shows: the shortest, one with all optional parts, and one for each further
 * alternative. `allForms` would list too many combinations.
 */
export function formsForHelp(form: UsageForm): readonly string[] {
  const places = flattenForm(form).map((place) =>
    typeof place === 'string' ? [place] : place.either.flatMap(formsForHelp),
  );
  const plain = places.map(([first = '']) => first);
  const full = places.map(([first = '', second = '']) => (first === '' ? second : first));
  const others = places.flatMap((choices, at) =>
    choices.slice(choices[0] === '' ? 2 : 1).map((choice) => plain.with(at, choice)),
  );
  return [...new Set([plain, full, ...others].map(joinWithSpacing))];
}

function flattenForm(form: UsageForm): readonly Exclude<UsageForm, readonly UsageForm[]>[] {
  return typeof form === 'string' || 'either' in form ? [form] : form.flatMap(flattenForm);
}

/** Expands a usage pattern into every combination of its alternatives. */
export function allForms(form: UsageForm): readonly string[] {
  if (typeof form === 'string') return [form];
  if ('either' in form) return form.either.flatMap(allForms);
  return form.reduce<readonly string[]>(
    (begun, next) =>
      begun.flatMap((text) => allForms(next).map((more) => joinWithSpacing([text, more]))),
    [''],
  );
}

/** Joins texts with spaces, except around punctuation that takes none, as in `0.term` or `10%`. */
export function joinWithSpacing(texts: readonly string[]): string {
  return texts.reduce((line, text) => {
    const isTight = text === '' || line === '' || /^[.:,%)]/.test(text) || /[.(]$/.test(line);
    return isTight ? `${line}${text}` : `${line} ${text}`;
  }, '');
}

/**
 * The hint for a syntax error: "write it like …" with the usage forms closest to the line. `isUnfinished`
 * means that the line ended too early.
 */
export function usageHint(
  forms: readonly UsageForm[],
  tokens: readonly IToken[],
  isUnfinished: boolean,
): string {
  const shown = tokens.length > 1 ? nearestForms(forms, tokens, isUnfinished) : [];
  const chosen = shown.length > 0 && shown.length < 4 ? shown : forms.flatMap(formsForHelp);
  // In `never one leader for ever`, the condition is not what is wrong.
  const lacksTicks =
    chosen.every((form) => form.endsWith('CONDITION for N')) &&
    tokens.slice(-2).some(({ image }) => /^for$/i.test(image)) &&
    !/^\d/.test(tokens[tokens.length - 1].image);
  if (!lacksTicks && chosen.every((form) => form.includes('CONDITION') && !form.includes(':')))
    return `${CONDITION_HINT} ${conditionExamplesFor(tokens)}`;
  const all = chosen.map((form) => `\`${form}\``);
  return `write it like ${[all.slice(0, -1).join(', '), ...all.slice(-1)].filter(Boolean).join(' or ')}`;
}

const CONDITION_HINT = 'a condition reads like';

/** Whether a result of `usageHint` gives examples of conditions, and so names no statement. */
export function isConditionHint(hint: string): boolean {
  return hint.startsWith(CONDITION_HINT);
}

/** Example conditions for hints, each with a pattern for the invalid lines that it suits. */
const CONDITION_EXAMPLES: readonly (readonly [RegExp, string])[] = [
  [/\bevent\b/i, '`event elected on 1` or `event vote-refused on 1 to 2 because log-behind`'],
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

function conditionExamplesFor(tokens: readonly IToken[]): string {
  const line = tokens.map(({ image }) => image).join(' ');
  return (
    CONDITION_EXAMPLES.find(([words]) => words.test(line))?.[1] ??
    '`0.state is leader`, `one leader` or `0 has committed foo`'
  );
}

/** The usage forms closest to a line, ranked by shared and missing keywords, and then by length. */
function nearestForms(
  forms: readonly UsageForm[],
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
