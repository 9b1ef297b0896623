// Translates a whole line from an alternative wording into standard form, and finds misspelt words.

import { NODE_PROPERTIES } from '../../words/properties.ts';
import { firstWords, statementKinds } from '../../kinds/kinds.ts';
import { allNearestSpellings } from '../../syntax/diagnostics.ts';
import type { UsageForm } from '../../syntax/forms.ts';
import { COUNTED_PLURALS, EVENTS, MESSAGE_KIND_WORDS, STATES } from '../../words/vocabulary.ts';
import { CONDITION_PHRASES } from './condition-phrases.ts';
import { LINE_PHRASES } from './line-phrases.ts';
import {
  type WordingContext,
  WordingMatcher,
  type Phrase,
  compilePhrases,
  type PhraseReading,
  type Word,
  wordsOf,
} from './matcher.ts';
import { NODE_PHRASES } from './node-phrases.ts';
import { leavesOfPattern, type WordingPattern } from './pattern.ts';
import { REQUEST_PHRASES } from './request-phrases.ts';
import { VALUE_PHRASES } from './value-phrases.ts';

/** Lines with more words are not matched against alternative wordings. */
const WORDS_MAX = 48;

let cachedPhrases: ReadonlyMap<string, Phrase> | undefined;

/** All phrases by name. They are compiled on first use, because most files need none. */
export function allPhrases(): ReadonlyMap<string, Phrase> {
  return (cachedPhrases ??= compilePhrases({
    ...VALUE_PHRASES,
    ...NODE_PHRASES,
    ...REQUEST_PHRASES,
    ...CONDITION_PHRASES,
    ...LINE_PHRASES,
  }));
}

/**
 * Matches `n0 eventually becomes leader`, so that the adverb can move to the front as the statement's
 * keyword.
 */
const ADVERB =
  /^(?:(?:then|and|but|check|assert|expect|verify|ensure) )?(?:that )?([^"]+?) (eventually|always|never)\b([^"]*)$/i;

/**
 * Matches `check client 1 did not read 5`, so that the negation can move to the front. The subject must be
 * one node or client: for a group, a leading `not` would mean "not all" instead of "none".
 */
const NEGATED_VERB =
  /^([a-z ]+? )((?:client |node )?[cn]?\d+|leader)(\S* (?:write |read )?)(?:(?:did|does|should|must|will|can|could)(?: ?not|n't)|(is|was|has)(?: not|n't))(?: yet)? ((?:(?! and | or | within | for ).)+)$/i;

/** One possible translation of a whole line into standard form. */
export interface LineReading extends PhraseReading {
  /** The words of the line, to which the indexes in `parts` refer. */
  readonly words: readonly Word[];
  /** Set if the line only matched after an adverb or a negation was moved to its front. */
  readonly moved?: 'adverb' | 'denial' | undefined;
}

/** All translations of a line into standard form. Mere suggestions are only returned if none is certain. */
export function readingsOf(text: string, context: WordingContext): readonly LineReading[] {
  let readings = readingsOfText(text, context);
  for (const [moved, variant] of [
    ['adverb', text.replace(ADVERB, '$2 $1$3')],
    ['denial', text.replace(NEGATED_VERB, '$1not ($2$3$4 $5)')],
  ] as const)
    if (readings.length === 0 && variant !== text)
      readings = readingsOfText(variant, context).map((reading) => ({ ...reading, moved }));
  if (readings.length === 0 && context.isLastResort !== true)
    return readingsOf(text, { ...context, isLastResort: true });
  const sure = readings.filter(({ doubt }) => doubt === undefined);
  return sure.length > 0 ? sure : readings;
}

function readingsOfText(text: string, context: WordingContext): readonly LineReading[] {
  const words = wordsOf(text);
  if (words.length > WORDS_MAX) return [];
  return new WordingMatcher({ ...context, text, words }, allPhrases())
    .read('LINE', 0)
    .filter(({ end, text }) => end === words.length && context.standard(text) !== undefined)
    .map((reading) => ({ ...reading, words }));
}

/** The usage forms of the statements that have a wording that starts with `word`. */
export function formsStartingWith(word: string): readonly UsageForm[] {
  const begins = (pattern: WordingPattern): boolean => {
    if (pattern.kind === 'word') return pattern.words.includes(word);
    if (pattern.kind === 'phrase' && ['CHECK', 'WAIT'].includes(pattern.phrase))
      return (
        allPhrases()
          .get(pattern.phrase)
          ?.groups?.[0].some((rule) => begins(rule.pattern)) ?? false
      );
    if (!('parts' in pattern)) return false;
    return pattern.parts.slice(0, pattern.kind === 'row' ? 1 : undefined).some(begins);
  };
  const groups = allPhrases().get('STATEMENT')?.groups ?? [];
  return [...statementKinds.values()]
    .filter((_, at) => groups[at].some(({ pattern }) => begins(pattern)))
    .map(({ syntax }) => syntax.form);
}

/** A word that is probably misspelt. */
export interface SpellingCorrection {
  /** The character offset at which the word starts in the line. `end` is exclusive. */
  readonly start: number;
  readonly end: number;
  readonly meant: string;
}

/** The most corrections that are tried for a line, since each one matches the whole line again. */
const CORRECTIONS_MAX = 6;

let vocabulary: ReadonlyMap<string, string> | undefined;

/** Spelling corrections for the unknown words of a line. */
export function correctionsOf(
  text: string,
  context: WordingContext,
): readonly SpellingCorrection[] {
  const known = (vocabulary ??= knownWords());
  const words = wordsOf(text);
  if (words.length > WORDS_MAX) return [];
  return words
    .filter(({ text, lower }) => /^[a-z-]{2,}$/.test(lower) && !context.isKey(text))
    .filter(({ lower }) => !known.has(lower))
    .slice(0, CORRECTIONS_MAX)
    .flatMap(({ lower, start, end }) =>
      allNearestSpellings(lower, known.values()).map((meant) => ({ start, end, meant })),
    )
    .slice(0, CORRECTIONS_MAX);
}

/** Unknown adverbs that a hint may suggest deleting. Skips the first word, and negating ones such as `hardly`. */
export function unknownAdverbsOf(text: string, context: WordingContext): readonly Word[] {
  const known = (vocabulary ??= knownWords());
  const isStrange = ({ text, lower, start }: Word): boolean =>
    start > 0 &&
    /^(?!un|non|hardly|barely|rarely|nearly|part)[a-z]{3,}ly$/.test(lower) &&
    !known.has(lower) &&
    !context.isKey(text);
  const words = wordsOf(text);
  return words.length > WORDS_MAX ? [] : words.filter(isStrange).slice(0, CORRECTIONS_MAX);
}

/** Whether a lower-case word is a built-in name, or occurs in any wording pattern. */
export function isKnownWord(word: string): boolean {
  return (vocabulary ??= knownWords()).has(word);
}

function knownWords(): ReadonlyMap<string, string> {
  const rules = [...allPhrases().values()].flatMap(({ groups = [] }) => groups.flat());
  const leaves = rules.flatMap(({ pattern }) => leavesOfPattern(pattern));
  // The order matters: of equally close spellings, earlier words are suggested first.
  const words = [
    ...firstWords,
    ...leaves.flatMap((leaf) => (leaf.kind === 'word' ? leaf.words : [])),
    ...NODE_PROPERTIES.map(({ name }) => name),
    ...STATES,
    ...COUNTED_PLURALS,
    ...EVENTS,
    ...MESSAGE_KIND_WORDS,
    'stateMachine',
  ];
  return new Map(words.map((word) => [word.toLowerCase(), word]));
}
