// A service's snapshot as lines, in which a change touches few.

/** A part of a JSON value that is at most this long stays on one line. */
const INLINE_MAX = 44;
const DEPTH_MAX = 8;

export interface SnapshotLine {
  readonly text: string;
  readonly isChanged: boolean;
}

/** The lines of `text`. Those that the snapshot `before` lacks are changed. */
export function snapshotLines(text: string, before = text): SnapshotLine[] {
  const earlier = new Set(linesOf(before).map(identityOf));
  return linesOf(text).map((line) => ({
    text: line.text,
    isChanged: !earlier.has(identityOf(line)),
  }));
}

/** `parent` names the value that the line is a part of, because two values can have equal lines. */
interface Line {
  readonly parent: string;
  readonly text: string;
}

function identityOf({ parent, text }: Line): string {
  return `${parent}\n${text}`;
}

function linesOf(snapshot: string): Line[] {
  try {
    return linesOfValue('', JSON.parse(snapshot), '', -1);
  } catch {
    return snapshot.split('\n').map((text) => ({ parent: '', text }));
  }
}

function linesOfValue(name: string, value: unknown, parent: string, depth: number): Line[] {
  const line = (rest: string): Line => ({
    parent,
    text: `${'  '.repeat(Math.max(0, depth))}${name}${rest}`.trimEnd(),
  });
  const json = JSON.stringify(value);
  const parts = partsOf(value);
  const isShort = depth >= 0 && json.length <= INLINE_MAX && !isMap(value);
  if (parts.length === 0 || isShort || depth >= DEPTH_MAX) return [line(json)];
  const inner = parts.flatMap(([key, part]) => linesOfValue(key, part, parent + name, depth + 1));
  return depth < 0 ? inner : [line(''), ...inner];
}

function partsOf(value: unknown): (readonly [name: string, part: unknown])[] {
  if (typeof value !== 'object' || value === null) return [];
  if (isMap(value)) return value.map(([key, part]) => [`${key}: `, part]);
  if (Array.isArray(value)) return value.map((part: unknown) => ['- ', part]);
  return Object.entries(value).map(([key, part]) => [`${key}: `, part]);
}

/** Whether this is how a snapshot writes a `Map`. */
function isMap(value: unknown): value is [string | number, unknown][] {
  const isEntry = (item: unknown): boolean =>
    Array.isArray(item) && item.length === 2 && ['string', 'number'].includes(typeof item[0]);
  return Array.isArray(value) && value.every(isEntry);
}
