// Finds shorter texts for a line: without some words, with lower numbers, with one number instead
// of a range, or with 100% instead of a smaller share. Some of these texts are invalid or mean
// something else, so the caller has to check.

import { tokensIn } from '../../dsl/index.ts';
import { actionOf, type ScenarioLine, numberIn } from '../scenario/index.ts';

/** Numbers to try before any others. */
const LOW_NUMBERS = [0, 1, 2, 5];

const REQUEST_VERBS = ['sends', 'writes', 'reads', 'deletes', 'appends', 'cas'];
/** The words that a command, a key or a value follows. */
const WORDS_BEFORE_VALUES = ['=', '==', '!=', '>=', '<=', '->', '<->', 'client', ...REQUEST_VERBS];
const KEYWORDS = [
  'to',
  'from',
  'without',
  'redirects',
  'by',
  'lease',
  'index',
  'stale',
  'expecting',
  'retries',
  'within',
  ...REQUEST_VERBS,
];

/** Simpler texts for a line, the shortest first. */
export function simplerTexts(line: ScenarioLine): readonly string[] {
  if (line.text.includes('\n')) return simplerBlocks(line);
  const words = wordsIn(line.text);
  const simpler: string[][] = [];
  for (let count = words.length - 1; count > 0; count -= 1)
    for (let at = 1; at + count <= words.length; at += 1) simpler.push(words.toSpliced(at, count));
  for (const [at, word] of words.entries())
    simpler.push(...simplerWords(word).map((other) => words.with(at, other)));
  const clear = isMisleading(words) ? simpler : simpler.filter((some) => !isMisleading(some));
  return [...new Set(clear.map(lineOf))].filter((text) => text !== line.text);
}

/** The tokens of a text, joined where no blank separates them. A list or a set is one word. */
export function wordsIn(text: string): string[] {
  const words: string[] = [];
  let end = -1;
  let isInList = false;
  for (const { image, startOffset } of tokensIn(text)) {
    if (isInList || startOffset === end)
      words[words.length - 1] += text.slice(end, startOffset) + image;
    else words.push(image);
    const closes = image === '}' || image === ']';
    isInList = image === '{' || image === '[' || (isInList && !closes);
    end = closes ? -1 : startOffset + image.length;
  }
  return words;
}

/** Whether a line is valid but looks like a mistake: it names client 0, or has a keyword as a value. */
function isMisleading(words: readonly string[]): boolean {
  if (words[0] === 'client' && words[1] === '0' && words.length > 2) return true;
  return words.some(
    (word, at) => WORDS_BEFORE_VALUES.includes(word) && KEYWORDS.includes(words[at + 1]),
  );
}

/** Joins words with spaces, except before a property, as in `{0 1}.term`. */
function lineOf(words: readonly string[]): string {
  return words.reduce((line, word) => line + (word.startsWith('.') ? '' : ' ') + word);
}

function simplerWords(word: string): readonly string[] {
  const [first, ...rest] = tokensIn(word).map(({ image }) => image);
  if (first === '{' || first === '[') {
    const items = wordsIn(word.slice(1, -1));
    const fewer = items.map((_, at) => first + items.toSpliced(at, 1).join(' ') + word.slice(-1));
    if (first === '[') return fewer;
    return items.length === 1 ? items : [...fewer, ...items];
  }
  const low = Number(first);
  const high = Number(rest.at(-1));
  if (rest.length === 0) return lowerNumbers(low).map(String);
  if (rest.at(-1) === '%') return ['100%'];
  return rest[0] === '..' && low <= high ? [low, high, (low + high) >> 1].map(String) : [];
}

function lowerNumbers(value: number): readonly number[] {
  const lower = [...LOW_NUMBERS, value >> 1, value - 1];
  return [...new Set(lower)].filter((number) => number >= 0 && number < value);
}

/** A `repeat` block with fewer rounds, or any block without one of its lines. */
function simplerBlocks(block: ScenarioLine): readonly string[] {
  const lines = block.text.split('\n');
  const fewer = lowerNumbers(numberIn(actionOf(block, 'repeat')?.count) ?? 0);
  return [
    ...fewer.map((count) => lines.with(0, `repeat ${count} times`)),
    ...lines.slice(1, -1).map((_, gone) => lines.toSpliced(gone + 1, 1)),
  ].map((some) => some.join('\n'));
}
