// What a line may mean that is not written in the usual way.

import { NODE_PROPERTIES } from '../../conditions/properties.ts';
import { firstWords, kinds } from '../../statements/kinds.ts';
import { nearestOf } from '../diagnostics.ts';
import type { Form } from '../forms.ts';
import { COUNTED_PLURALS, EVENTS, MESSAGES, STATES } from '../vocabulary.ts';
import { CONDITION_PHRASES } from './condition-phrases.ts';
import { LINE_PHRASES } from './line-phrases.ts';
import {
  type Context,
  Matcher,
  type Phrase,
  phrasesOf,
  type Reading,
  type Word,
  wordsOf,
} from './matcher.ts';
import { NODE_PHRASES } from './node-phrases.ts';
import { leavesOfPattern, type Pattern } from './pattern.ts';
import { REQUEST_PHRASES } from './request-phrases.ts';
import { VALUE_PHRASES } from './value-phrases.ts';

/** Longer lines are not read again. */
const WORDS_MAX = 48;

let built: ReadonlyMap<string, Phrase> | undefined;

/** Every phrase. Most files need none, so they are built late. */
export function allPhrases(): ReadonlyMap<string, Phrase> {
  return (built ??= phrasesOf({
    ...VALUE_PHRASES,
    ...NODE_PHRASES,
    ...REQUEST_PHRASES,
    ...CONDITION_PHRASES,
    ...LINE_PHRASES,
  }));
}

/** `n0 eventually becomes leader`: the adverb is the statement. */
const ADVERB =
  /^(?:(?:then|and|but|check|assert|expect|verify|ensure) )?(?:that )?([^"]+?) (eventually|always|never)\b([^"]*)$/i;

/** `check client 1 did not read 5`. Of several nodes, `not` would only deny it of one. */
const DENIAL =
  /^([a-z ]+? )((?:client |node )?[cn]?\d+|leader)(\S* (?:write |read )?)(?:(?:did|does|should|must|will|can|could)(?: ?not|n't)|(is|was|has)(?: not|n't))(?: yet)? ((?:(?! and | or | within | for ).)+)$/i;

/** What a whole line may mean. */
export interface LineReading extends Reading {
  /** The words that its parts refer to. */
  readonly words: readonly Word[];
  /** What was moved to the front before it could be read. */
  readonly moved?: 'adverb' | 'denial' | undefined;
}

/** The readings of a whole line. If some are free of doubt, only those. */
export function readingsOf(text: string, context: Context): readonly LineReading[] {
  let readings = readingsOfText(text, context);
  for (const [moved, variant] of [
    ['adverb', text.replace(ADVERB, '$2 $1$3')],
    ['denial', text.replace(DENIAL, '$1not ($2$3$4 $5)')],
  ] as const)
    if (readings.length === 0 && variant !== text)
      readings = readingsOfText(variant, context).map((reading) => ({ ...reading, moved }));
  const sure = readings.filter(({ doubt }) => doubt === undefined);
  return sure.length > 0 ? sure : readings;
}

function readingsOfText(text: string, context: Context): readonly LineReading[] {
  const words = wordsOf(text);
  if (words.length > WORDS_MAX) return [];
  return new Matcher({ ...context, text, words }, allPhrases())
    .read('LINE', 0)
    .filter(({ end, text }) => end === words.length && context.usual(text) !== undefined)
    .map((reading) => ({ ...reading, words }));
}

/** The forms of the statements that can begin with a word in one of their other wordings. */
export function formsBeginning(word: string): readonly Form[] {
  const begins = (pattern: Pattern): boolean => {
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
  return [...kinds.values()]
    .filter((_, at) => groups[at].some(({ pattern }) => begins(pattern)))
    .map(({ syntax }) => syntax.form);
}

/** A word that is probably misspelt. */
export interface Correction {
  /** Its offsets in the line. */
  readonly start: number;
  readonly end: number;
  readonly meant: string;
}

/** Each one costs a reading of the line. */
const CORRECTIONS_MAX = 6;

let vocabulary: ReadonlyMap<string, string> | undefined;

/** The words of a line that the language does not know, each with the nearest ones that it knows. */
export function correctionsOf(text: string, context: Context): readonly Correction[] {
  const known = (vocabulary ??= knownWords());
  const words = wordsOf(text);
  if (words.length > WORDS_MAX) return [];
  return words
    .filter(({ text, lower }) => /^[a-z-]{2,}$/.test(lower) && !context.isKey(text))
    .filter(({ lower }) => !known.has(lower))
    .slice(0, CORRECTIONS_MAX)
    .flatMap(({ lower, start, end }) =>
      nearestOf(lower, known.values()).map((meant) => ({ start, end, meant })),
    )
    .slice(0, CORRECTIONS_MAX);
}

/** Adverbs that the language does not know, unless they begin the line or may deny something. */
export function strangeWordsOf(text: string, context: Context): readonly Word[] {
  const known = (vocabulary ??= knownWords());
  const isStrange = ({ text, lower, start }: Word): boolean =>
    start > 0 &&
    /^(?!un|non|hardly|barely|rarely|nearly|part)[a-z]{3,}ly$/.test(lower) &&
    !known.has(lower) &&
    !context.isKey(text);
  const words = wordsOf(text);
  return words.length > WORDS_MAX ? [] : words.filter(isStrange).slice(0, CORRECTIONS_MAX);
}

/** Whether a word means something in some wording. */
export function isKnownWord(word: string): boolean {
  return (vocabulary ??= knownWords()).has(word);
}

function knownWords(): ReadonlyMap<string, string> {
  const rules = [...allPhrases().values()].flatMap(({ groups = [] }) => groups.flat());
  const leaves = rules.flatMap(({ pattern }) => leavesOfPattern(pattern));
  // Of words that are equally near, the first ones are tried.
  const words = [
    ...firstWords,
    ...leaves.flatMap((leaf) => (leaf.kind === 'word' ? leaf.words : [])),
    ...NODE_PROPERTIES.map(({ name }) => name),
    ...[...STATES, ...COUNTED_PLURALS, ...EVENTS, ...MESSAGES, 'stateMachine'],
  ];
  return new Map(words.map((word) => [word.toLowerCase(), word]));
}
