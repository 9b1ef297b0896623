// Damaged commands, as a client with a bug or of another version sends them. A node takes any text,
// and a command that makes `apply` throw stops every node, again after each restart.

/** Draws a whole number from 0 up to `limit`. */
export type Below = (limit: number) => number;

/** Texts that other code takes for something special. JSON has no Infinity, and every object has a `constructor`. */
const ODD_WORDS = ['1e999', '-1', '0.5', 'NaN', 'x', '__proto__', 'constructor'];
/** The same for JSON, as text, because `JSON.stringify` cannot write 1e999. */
const ODD_VALUES = ['null', 'true', '[]', '{}', '""', '"x"', '"__proto__"', '"constructor"'].concat(
  ['"1"', '1e999', '-1', '0.5'],
);
/** What a home-made format must escape. */
const SEPARATORS = ',;:|=/"\'\\\t\n';
const EMPTY_VALUES = ['', 'null', '{}', '[]'];
const HOLE = '\u0000hole';
const KINDS = ['empty', 'cut', 'missing', 'missing', 'odd', 'odd', 'odd', 'odd', 'split', 'split'];

/** A command that is empty, is cut, or has a word or a field that is missing, of another type, or split by a separator. */
export function damaged(command: string, below: Below): string {
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)];
  const kind = pick(KINDS);
  // All at once find most, and a single one gets past a parser that refuses another.
  const split = (word: string): string =>
    `${word}${pick([SEPARATORS, pick(`${SEPARATORS} `.split(''))])}x`;
  const json = structureOf(command);
  if (kind === 'empty') return json === undefined ? '' : pick(EMPTY_VALUES);
  if (kind === 'cut') return command.slice(0, below(command.length)).toWellFormed();
  if (json === undefined) {
    const parts = command.split(/([\s,:;=|/]+)/);
    const at = 2 * below((parts.length + 1) / 2);
    if (kind === 'odd') return parts.with(at, pick(ODD_WORDS)).join('');
    if (kind === 'split') return parts.with(at, split(parts[at])).join('');
    return parts.toSpliced(Math.max(0, at - 1), 2).join('');
  }
  const fields = fieldsIn(json);
  if (fields.length === 0) return '';
  const [owner, key] = pick(fields);
  if (kind === 'odd') Reflect.set(owner, key, HOLE);
  else if (kind === 'split') Reflect.set(owner, key, split(String(Reflect.get(owner, key))));
  else if (Array.isArray(owner)) owner.splice(Number(key), 1);
  else Reflect.deleteProperty(owner, key);
  return JSON.stringify(json).replace(JSON.stringify(HOLE), pick(ODD_VALUES));
}

/** Undefined unless the text is an object or an array in JSON. */
function structureOf(text: string): object | undefined {
  try {
    return /^\s*[[{]/.test(text) ? (JSON.parse(text) as object) : undefined;
  } catch {
    return undefined;
  }
}

function fieldsIn(owner: unknown): (readonly [object, string])[] {
  if (typeof owner !== 'object' || owner === null) return [];
  return Object.entries(owner).flatMap(([key, value]) => [[owner, key], ...fieldsIn(value)]);
}
