// A slow but obvious version of the checker: it tries every order of every choice of unknown
// operations.

import type { HistoryOperation, HistoryValue } from '../../sim/linearizability/index.ts';

/** An operation: its start, its end and its effect. */
export function operation(over: Partial<HistoryOperation>): HistoryOperation {
  return {
    process: 0,
    key: null,
    call: { kind: 'read' },
    invokedAt: 0,
    returnedAt: Number.POSITIVE_INFINITY,
    outcome: 'ok',
    result: null,
    stale: false,
    ...over,
  };
}

/** Whether some order explains every answer, starting from one of the given values. For one key. */
export function hasOrder(
  all: readonly HistoryOperation[],
  starts: readonly HistoryValue[] = [null],
): boolean {
  const judged = all.filter(
    ({ outcome, stale, call }) =>
      outcome !== 'fail' && !stale && !(outcome === 'unknown' && call.kind === 'read'),
  );
  const named = judged.flatMap(({ versions }) => [
    versions?.revision,
    versions?.modRevision,
    versions?.ifModRevision,
  ]);
  const revisionMax = Math.max(0, ...named.map((revision) => revision ?? 0));
  return starts.some((value) => canEnd(judged, { ...MISSING, value }, revisionMax));
}

/** A key, and the revision of its store. */
export interface Key {
  readonly value: HistoryValue;
  readonly version: number;
  readonly modRevision: number;
  readonly revision: number;
}

export const MISSING: Key = { value: null, version: 0, modRevision: 0, revision: 0 };

function canEnd(left: readonly HistoryOperation[], key: Key, revisionMax: number): boolean {
  if (left.every(({ outcome }) => outcome === 'unknown')) return true;
  return left.some((next) => {
    const mustWait = left.some(
      (other) => other !== next && other.outcome !== 'unknown' && other.returnedAt < next.invokedAt,
    );
    if (mustWait || matches(next, key) === (next.outcome === 'mismatch')) return false;
    const rest = left.filter((other) => other !== next);
    // Updates of other keys can raise the revision by any amount first.
    for (let { revision } = key; revision <= Math.max(key.revision, revisionMax); revision++) {
      const after = applied(next, { ...key, revision });
      if (!isAnswer(next, key, after)) continue;
      if (canEnd(rest, after, revisionMax)) return true;
      if (after.modRevision <= key.revision) break;
    }
    return false;
  });
}

/** Whether the conditions of an operation hold. */
export function matches({ call, versions }: HistoryOperation, key: Key): boolean {
  const { ifVersion = key.version, ifModRevision = key.modRevision } = versions ?? {};
  return (
    (call.kind !== 'cas' || call.from === key.value) &&
    ifVersion === key.version &&
    ifModRevision === key.modRevision
  );
}

/** The key after an operation. */
export function applied(next: HistoryOperation, key: Key): Key {
  const { call } = next;
  const revision = key.revision + 1;
  if (call.kind === 'read' || !matches(next, key)) return key;
  if (call.kind === 'delete')
    return { ...MISSING, revision: key.version > 0 ? revision : key.revision };
  let value = call.kind === 'cas' ? call.to : call.value;
  if (call.kind === 'append' && call.to === 'list') {
    value = key.value === null ? `[${call.value}]` : `${key.value.slice(0, -1)} ${call.value}]`;
  } else if (call.kind === 'append') {
    value = `${(key.value ?? '""').slice(0, -1)}${call.value.slice(1)}`;
  }
  return { value, version: key.version + 1, modRevision: revision, revision };
}

function isAnswer(
  { call, result, versions = {} }: HistoryOperation,
  before: Key,
  after: Key,
): boolean {
  return (
    (call.kind !== 'read' || result === after.value) &&
    versions.deleted !== (before.version === 0) &&
    (['version', 'modRevision', 'revision'] as const).every(
      (field) => (versions[field] ?? after[field]) === after[field],
    )
  );
}
