// How two states of a service differ, field by field.

/** A field that two states do not share. A side that lacks the field has undefined. */
export interface FieldDifference {
  /** The way to the field, as in `accounts["ann"].sum`. Empty if the states differ as a whole. */
  readonly path: string;
  readonly one: string | undefined;
  readonly other: string | undefined;
}

const DEPTH_MAX = 12;
const VALUE_SHOWN_MAX = 100;

/** The differences of two snapshots. Those that are no JSON differ as a whole. */
export function snapshotDifferences(one: string, other: string): FieldDifference[] {
  if (one === other) return [];
  try {
    const found = fieldDifferences(JSON.parse(one), JSON.parse(other));
    if (found.length > 0) return found;
  } catch {
    // A snapshot may have any format.
  }
  return [{ path: '', one, other }];
}

/** The differences of two values, such as two machines. No getter runs, and private fields are not seen. */
export function fieldDifferences(one: unknown, other: unknown): FieldDifference[] {
  const found: FieldDifference[] = [];
  const visited = new Set<unknown>();
  const compare = (left: unknown, right: unknown, path: string, depth: number): void => {
    if (Object.is(left, right) || visited.has(left)) return;
    const parts = depth < DEPTH_MAX ? comparableParts(left, right) : undefined;
    if (parts === undefined) {
      if (valueText(left) !== valueText(right) || (typeof left === 'string' && left !== right))
        found.push({ path, one: valueText(left), other: valueText(right) });
      return;
    }
    visited.add(left);
    const [ones, others] = parts;
    for (const key of new Set([...ones.keys(), ...others.keys()])) {
      const inner = `${path}${key}`.replace(/^\./, '');
      const side = (map: Parts) => (map.has(key) ? valueText(map.get(key)) : undefined);
      if (ones.has(key) && others.has(key))
        compare(ones.get(key), others.get(key), inner, depth + 1);
      else if ((ones.get(key) ?? others.get(key)) !== undefined || !key.startsWith('.'))
        found.push({ path: inner, one: side(ones), other: side(others) });
    }
    const order = (map: Parts): string => cut([...map.keys()].join(' '));
    const isReordered =
      ones.size === others.size && [...ones.keys()].every((key) => others.has(key));
    if (isReordered && [...ones.keys()].join() !== [...others.keys()].join())
      found.push({
        path: `the order in ${path || 'the state'}`,
        one: order(ones),
        other: order(others),
      });
  };
  compare(one, other, '', 0);
  return found;
}

const DIFFERENCES_SHOWN_MAX = 6;

/** The first differences as lines of a report. */
export function differenceLines(
  differences: readonly FieldDifference[],
  lineOf: (difference: FieldDifference) => string,
): string[] {
  const lines = differences.slice(0, DIFFERENCES_SHOWN_MAX).map(lineOf);
  const more = differences.length - lines.length;
  return more > 0 ? [...lines, `and ${more} more`] : lines;
}

/** What a call has changed, as lines of a report. Empty unless the snapshots have fields. */
export function changeLines(before: string, after: string): string[] {
  return differenceLines(
    snapshotDifferences(before, after).filter(({ path }) => path !== ''),
    ({ path, one = 'absent', other = 'absent' }) => `changed: ${path} from ${one} to ${other}`,
  );
}

/** The parts of a value, each by the text that leads to it, such as `.sum` or `[0]`. */
type Parts = ReadonlyMap<string, unknown>;

function comparableParts(one: unknown, other: unknown): [Parts, Parts] | undefined {
  if (!isObject(one) || !isObject(other) || classOf(one) !== classOf(other)) return undefined;
  if (isDate(one)) return undefined;
  const isKeyed = isListOfEntries(one) && isListOfEntries(other);
  return [partsOf(one, isKeyed), partsOf(other, isKeyed)];
}

function partsOf(value: object, isKeyed: boolean): Parts {
  const indexed = (entries: Iterable<readonly [unknown, unknown]>): Parts =>
    new Map(Array.from(entries, ([key, part]) => [`[${valueText(key)}]`, part]));
  if (value instanceof Map || isKeyed) return indexed(value as Map<unknown, unknown>);
  if (value instanceof Set) return indexed(value.entries());
  if (Array.isArray(value)) return indexed(value.entries());
  const fields = Object.entries(Object.getOwnPropertyDescriptors(value)).filter(
    ([, field]) => 'value' in field && typeof field.value !== 'function',
  );
  const step = (name: string): string =>
    /^[a-z_$][\w$]*$/i.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`;
  return new Map(fields.map(([name, field]) => [step(name), field.value]));
}

/** Whether this is how a snapshot writes a `Map`. Its entries are compared by key, since a deletion moves them. */
function isListOfEntries(value: object): boolean {
  if (!Array.isArray(value)) return false;
  const isEntry = (item: unknown): item is unknown[] =>
    Array.isArray(item) && item.length === 2 && !isObject(item[0]);
  return value.every(isEntry) && new Set(value.map(([key]) => key)).size === value.length;
}

/** A value on one line, with its class if JSON would hide that. */
function valueText(value: unknown, depth = 0): string {
  if (typeof value === 'string') return cut(JSON.stringify(value));
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return 'a function';
  if (!isObject(value)) return String(value);
  if (isDate(value)) return `Date ${JSON.stringify(value).replace('null', '(invalid)')}`;
  if (depth > 3) return '…';
  const isList = Array.isArray(value) || value instanceof Set;
  const items = [...partsOf(value, false)].slice(0, VALUE_SHOWN_MAX).map(([key, part]) => {
    const text = valueText(part, depth + 1);
    return isList ? text : `${key.replace(/^\.|^\[|\]$/g, '')}: ${text}`;
  });
  const name = classOf(value);
  const body = isList ? `[${items.join(', ')}]` : `{${items.join(', ')}}`;
  return cut(name === 'Object' || name === 'Array' ? body : `${name} ${body}`);
}

function cut(text: string): string {
  return text.length <= VALUE_SHOWN_MAX ? text : `${text.slice(0, VALUE_SHOWN_MAX)}…`;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function isDate(value: object): boolean {
  return classOf(value) === 'Date';
}

function classOf(value: object): string {
  const prototype = Object.getPrototypeOf(value) as { constructor?: { name?: string } } | null;
  return prototype?.constructor?.name ?? 'Object';
}
