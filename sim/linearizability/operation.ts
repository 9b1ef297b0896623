// The operations in a client's history: calls on keys, their times and their outcomes.

/**
 * A value as text: `5`, `"a b"`, or `[1 2]` for a list. Null is nil, the value of a missing key and
 * of an empty list.
 */
export type HistoryValue = string | null;

/**
 * Appends an item to a list, or characters to a string. All values of a key that holds a string are in quotes.
 */
export interface AppendCall {
  readonly kind: 'append';
  readonly value: string;
  readonly to: 'list' | 'text';
}

/** etcd-style metadata: an update's preconditions, and the versions and revisions that its response reports. */
export interface Versions {
  /** The update takes effect only if the key has this version, and this revision. */
  readonly ifVersion?: number | undefined;
  readonly ifModRevision?: number | undefined;
  /** The number of updates since the key was last missing. */
  readonly version?: number | undefined;
  /** The store's revision at the last update of the key. 0 for a missing key. */
  readonly modRevision?: number | undefined;
  /** The store's revision, which grows with every update of any key. */
  readonly revision?: number | undefined;
  /** Whether a delete found the key. */
  readonly deleted?: boolean | undefined;
}

/**
 * Empty metadata. It lists every field, so that all objects spread from it have one shape, which V8 reads
 * faster.
 */
export const NO_VERSIONS: Versions = {
  ifVersion: undefined,
  ifModRevision: undefined,
  version: undefined,
  modRevision: undefined,
  revision: undefined,
  deleted: undefined,
};

/** What a process requested. */
export type HistoryCall =
  | { readonly kind: 'read' }
  | { readonly kind: 'delete' }
  | AppendCall
  | { readonly kind: 'write'; readonly value: HistoryValue }
  | { readonly kind: 'cas'; readonly from: HistoryValue; readonly to: HistoryValue };

/**
 * How an operation ended.
 * - `ok`: it took effect between its call and its return.
 * - `fail`: it never took effect, which says nothing about the register.
 * - `mismatch`: it found that its condition, such as the `from` of a cas, did not hold.
 * - `unknown`: it took effect at some time after its call, or never.
 *
 * Source: Jepsen's `:ok`, `:fail` and `:info`; github.com/jepsen-io/jepsen, `jepsen.history`.
 */
export type HistoryOutcome = 'ok' | 'fail' | 'mismatch' | 'unknown';

/**
 * One operation of one process. Only the order of times matters, so event numbers are enough. If
 * one operation returns at the same time as another is called, neither comes first.
 */
export interface HistoryOperation {
  /** The caller: a number, or a name such as `c1`. */
  readonly process: number | string;
  /** The name of the register. Null in a history of one unnamed register. */
  readonly key: string | null;
  readonly call: HistoryCall;
  readonly invokedAt: number;
  /**
   * Infinity if the operation has not returned. One with an unknown outcome may take effect even after its
   * return.
   */
  readonly returnedAt: number;
  readonly outcome: HistoryOutcome;
  /** The value that a successful read returned, otherwise null. */
  readonly result: HistoryValue;
  /** Whether a read was allowed to return old data. Such reads are shown but not checked. */
  readonly stale: boolean;
  readonly versions?: Versions | undefined;
  /**
   * The operation's place in the input file, such as `line 3, time 10-20`. Absent if its times already show
   * that.
   */
  readonly origin?: string;
  /**
   * Describes a request of which only the response's revision is checked, such as `range from a to b`. Such a
   * request is represented as a stale read without a key.
   */
  readonly request?: string;
  /** Whether a read found its key, but did not ask for the value. */
  readonly keysOnly?: true;
  /**
   * Set if no client sent this operation, and the reader derived it from a request, as with the expiry of a
   * lease.
   */
  readonly implied?: true;
  /** @internal Set if the file says `fail`, but with a reason such as a timeout, which leaves the outcome open. */
  readonly doubtfulFailure?: { readonly reason: string; readonly line: number };
}

/**
 * Whether an operation matters for the check: it shows something about the register, or may have
 * changed it.
 */
export function affectsLinearizability({ call, outcome, stale }: HistoryOperation): boolean {
  if (stale || outcome === 'fail') return false;
  return outcome !== 'unknown' || call.kind !== 'read';
}

/** Whether an operation updates its key if it takes effect, even if to the same value. */
export function isUpdate({ call, outcome }: HistoryOperation): boolean {
  return call.kind !== 'read' && outcome !== 'mismatch';
}

/** The value that an operation writes. Undefined if it does not replace the value. */
export function valueWritten({ call, outcome }: HistoryOperation): HistoryValue | undefined {
  if (outcome === 'mismatch') return undefined;
  if (call.kind === 'write') return call.value;
  if (call.kind === 'delete') return null;
  return call.kind === 'cas' && call.from !== call.to ? call.to : undefined;
}

/** The value that an operation must have found. Undefined if any value is possible. */
export function valueFound(operation: HistoryOperation): HistoryValue | undefined {
  const { call, outcome, result } = operation;
  if (call.kind === 'read')
    return operation.keysOnly || operation.request !== undefined ? undefined : result;
  return call.kind === 'cas' && outcome !== 'mismatch' ? call.from : undefined;
}

/** The values that operations read or compare with. */
export function valuesObserved(operations: readonly HistoryOperation[]): Set<HistoryValue> {
  const named = new Set<HistoryValue>();
  for (const { call, result } of operations) {
    if (call.kind === 'read') named.add(result);
    if (call.kind === 'cas') named.add(call.from);
  }
  return named;
}

/** The version that an operation must have found, if that is known. */
export function versionFound(operation: HistoryOperation): number | undefined {
  const { version, ifVersion } = operation.versions ?? NO_VERSIONS;
  if (!isUpdate(operation)) return version;
  if (version === undefined || operation.call.kind === 'delete') return ifVersion;
  return ifVersion ?? version - 1;
}

/** The version after an operation other than a delete, if that is known. */
export function versionAfter(operation: HistoryOperation): number | undefined {
  const found = versionFound(operation);
  return found !== undefined && isUpdate(operation) ? found + 1 : found;
}

/** The revision that an operation created, if that is known. Deleting a missing key creates none. */
export function revisionCreated(operation: HistoryOperation): number | undefined {
  const { call, versions } = operation;
  if (!isUpdate(operation)) return undefined;
  if (call.kind === 'delete') return versions?.deleted === true ? versions.revision : undefined;
  return versions?.revision ?? versions?.modRevision;
}

/** The items of a list value. Empty if the value is not a list. */
export function itemsOf(value: HistoryValue | undefined): readonly string[] {
  if (value?.startsWith('[') !== true) return [];
  return value.slice(1, -1).match(/"[^"\\]*(?:\\.[^"\\]*)*"|[^ ]+/g) ?? [];
}
