// Finds shorter texts for a line: without some words, with lower numbers, with one number instead
// of a range, or with 100% instead of a smaller share. Some of them are invalid or mean something
// else, so the caller has to check.

/** Numbers to try before any others. */
const LOW_NUMBERS = [0, 1, 2, 5];

/**
 * A keyword in the place of a command, a key or a value, or client 0. It is valid, but it looks like a mistake.
 */
const MISLEADING =
  /(?:=|->|\b(?:client|sends|writes|reads|deletes|appends|cas)) (?:to|from|without|redirects|by|lease|index|stale|expecting|sends|writes|reads|deletes|appends|cas|retries|within)\b|^client 0 /;

/** Simpler texts for a line, the shortest first. */
export function simplerTexts(text: string): readonly string[] {
  if (text.includes('\n')) return simplerBlocks(text);
  const words: readonly string[] = text.match(/"(?:\\.|[^"\\])*"|[{[][^}\]]*[}\]]|\S+/g) ?? [];
  const texts = new Set<string>();
  for (let count = words.length - 1; count > 0; count -= 1) {
    for (let at = 1; at + count <= words.length; at += 1) {
      texts.add(lineOf(words.toSpliced(at, count)));
    }
  }
  for (const [at, word] of words.entries()) {
    for (const simpler of simplerWords(word)) {
      texts.add(lineOf(words.with(at, simpler)));
    }
  }
  texts.delete(text);
  return [...texts].filter((simpler) => MISLEADING.test(text) || !MISLEADING.test(simpler));
}

/** The words with blanks between them, but not in `{0 1}.term`. */
function lineOf(words: readonly string[]): string {
  return words.reduce((line, word) => line + (word.startsWith('.') ? '' : ' ') + word);
}

function simplerWords(word: string): readonly string[] {
  const range = /^(\d+)\.\.(\d+)$/.exec(word);
  if (range !== null) {
    const [low, high] = range.slice(1).map(Number);
    return [low ?? 0, high ?? 0, ((low ?? 0) + (high ?? 0)) >> 1].map(String);
  }
  if (/^\d+%$/.test(word)) return ['100%'];
  if (/^\d+$/.test(word)) return lowerNumbers(Number(word)).map(String);
  const list = /^([{[])(.*)([}\]])$/.exec(word);
  if (list === null) return [];
  const [, open = '', inside = '', close = ''] = list;
  const items = inside.split(' ').filter((item) => item !== '');
  if (items.length === 1 && open === '{') return items;
  const rest = items.map((_, gone) => items.filter((_item, at) => at !== gone).join(' '));
  return [...rest.map((some) => `${open}${some}${close}`), ...(open === '{' ? items : [])];
}

function lowerNumbers(value: number): readonly number[] {
  const lower = [...LOW_NUMBERS, value >> 1, value - 1];
  return [...new Set(lower)].filter((number) => number >= 0 && number < value);
}

/** A `repeat` block with fewer rounds, or any block without one of its lines. */
function simplerBlocks(text: string): readonly string[] {
  const lines = text.split('\n');
  const rounds = /^repeat (\d+) times$/.exec(lines[0] ?? '')?.[1];
  const fewer = rounds === undefined ? [] : lowerNumbers(Number(rounds));
  return [
    ...fewer.map((count) => [`repeat ${count} times`, ...lines.slice(1)].join('\n')),
    ...lines.slice(1, -1).map((_, gone) => lines.filter((_line, at) => at !== gone + 1).join('\n')),
  ];
}
