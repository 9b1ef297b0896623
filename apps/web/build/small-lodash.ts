// Takes the place of lodash in the viewer, where only Chevrotain uses it. Chevrotain passes plain arrays and
// objects, and needs none of the general cases that make lodash 10 kB large. The build fails if it imports another name.

type Collection = object | undefined;
type List = readonly unknown[] | undefined;
type Visit = (value: unknown, key: number | string, all: Collection) => unknown;

function entries(all: Collection): [number | string, unknown][] {
  return Array.isArray(all) ? [...all.entries()] : Object.entries(all ?? {});
}

export const keys = (all: Collection): string[] => Object.keys(all ?? {});
export const values = (all: Collection): unknown[] => entries(all).map(([, value]) => value);
export const isEmpty = (all: Collection): boolean =>
  (Array.isArray(all) ? all : keys(all)).length === 0;
export const has = (all: Collection, key: string): boolean => Object.hasOwn(all ?? {}, key);
export const includes = (all: Collection, value: unknown): boolean => values(all).includes(value);

export const map = (all: Collection, visit: Visit): unknown[] =>
  entries(all).map(([key, value]) => visit(value, key, all));
export const flatMap = (all: Collection, visit: Visit): unknown[] => map(all, visit).flat();
export const filter = (all: Collection, holds: Visit): unknown[] =>
  entries(all).flatMap(([key, value]) => (holds(value, key, all) ? [value] : []));
export const reject = (all: Collection, holds: Visit): unknown[] =>
  filter(all, (...item) => !holds(...item));
export const find = (all: Collection, holds: Visit): unknown =>
  entries(all).find(([key, value]) => holds(value, key, all))?.[1];
export const some = (all: Collection, holds: Visit): boolean =>
  entries(all).some(([key, value]) => holds(value, key, all));
export const every = (all: Collection, holds: Visit): boolean =>
  !some(all, (...item) => !holds(...item));
/** Ends early if `visit` returns false. */
export const forEach = (all: Collection, visit: Visit): void =>
  void some(all, (...item) => visit(...item) === false);
export const reduce = (
  all: Collection,
  add: (sum: unknown, value: unknown, key: number | string) => unknown,
  start: unknown,
): unknown => entries(all).reduce((sum, [key, value]) => add(sum, value, key), start);

export function groupBy(all: Collection, keyOf: (value: unknown) => string): object {
  const groups: Partial<Record<string, unknown[]>> = {};
  for (const value of values(all)) (groups[keyOf(value)] ??= []).push(value);
  return groups;
}

export const first = (list: List): unknown => list?.[0];
export const last = (list: List): unknown => list?.at(-1);
export const drop = (list: List = [], count = 1): List => list.slice(count);
export const dropRight = (list: List = []): List => list.slice(0, -1);
export const indexOf = (list: List = [], value: unknown): number => list.indexOf(value);
export const flatten = (list: List = []): List => list.flat();
export const compact = (list: List = []): List => list.filter(Boolean);
export const uniq = (list: List): List => [...new Set(list)];
export const difference = (list: List, others: List): List =>
  reject(list, (value) => others?.includes(value));

export const { assign } = Object;
export const clone = (all: Collection): Collection =>
  Array.isArray(all) ? values(all) : all && { ...all };
export const pickBy = (all: Collection, holds: Visit): object =>
  Object.fromEntries(entries(all).filter(([key, value]) => holds(value, key, all)));
export const defaults = (given: Collection, usual: object): object => ({
  ...usual,
  ...pickBy(given, (value) => value !== undefined),
});

export const { isArray } = Array;
export const isFunction = (value: unknown): boolean => typeof value === 'function';
export const isObject = (value: unknown): boolean => value === Object(value);
export const isRegExp = (value: unknown): boolean => value instanceof RegExp;
export const isString = (value: unknown): boolean => typeof value === 'string';
export const isUndefined = (value: unknown): boolean => value === undefined;
export const identity = (value: unknown): unknown => value;
export const noop = (): void => undefined;
export const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
