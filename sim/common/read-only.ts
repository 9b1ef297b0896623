// The type through which observers see a run: it lets them read everything, and change nothing.

/**
 * The names of the methods that change nothing. An observer can call no other method, so a new one is hidden
 * until its name is here.
 */
type Query =
  // A log.
  | 'entryAt'
  | 'termAt'
  | 'checksumAt'
  | 'holds'
  | 'entriesFrom'
  | 'lastIndexWithTermAtMost'
  | 'firstCorruptIndex'
  // The network.
  | 'isCut'
  | 'cutSince'
  | 'everCut'
  | 'chanceOn'
  | 'latencyOf'
  | 'lastLoss'
  | 'untilOf'
  | 'dueNext'
  | 'list'
  // A node and its disk.
  | 'isHealthySince'
  | 'read'
  | 'writtenAt'
  | 'lostEntryAt'
  // A client.
  | 'outcomeOf'
  // Collections.
  | 'get'
  | 'has'
  | 'values'
  | typeof Symbol.iterator;

type Method = (...values: never[]) => unknown;

/** A deeply read-only `Value`. It is only a type, so it costs nothing, and shows the live object. */
export type ReadOnly<Value> = Value extends string | number | boolean | null | undefined
  ? Value
  : Value extends (...values: infer Values) => infer Result
    ? (...values: Values) => ReadOnly<Result>
    : Value extends readonly [infer First, infer Second]
      ? readonly [ReadOnly<First>, ReadOnly<Second>]
      : Value extends readonly (infer Item)[]
        ? readonly ReadOnly<Item>[]
        : Value extends ReadonlyMap<infer Key, infer Item>
          ? ReadonlyMap<Key, ReadOnly<Item>>
          : Value extends ReadonlySet<infer Item>
            ? ReadonlySet<ReadOnly<Item>>
            : Value extends Iterator<infer Item>
              ? Value extends Iterable<unknown>
                ? IteratorObject<ReadOnly<Item>, undefined>
                : Iterator<ReadOnly<Item>>
              : Value extends object
                ? ReadOnlyFields<Value>
                : Value;

type ReadOnlyFields<Value> = {
  readonly [Name in keyof Value as Value[Name] extends Method ? Name & Query : Name]: ReadOnly<
    Value[Name]
  >;
};
