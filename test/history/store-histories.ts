// Small histories of a store that sometimes works on an old state or gives a wrong number. Random
// responses would almost never be linearizable, and so would test only one verdict.

import seedrandom from 'seedrandom';
import type { HistoryCall, HistoryOperation } from '../../sim/linearizability/index.ts';
import { applied, matches, MISSING, operation } from './brute-force.ts';

/** Up to seven operations on one key. Each feature is absent from some histories. */
export function storeHistory(seed: number): HistoryOperation[] {
  const random = seedrandom.alea(`${seed}`);
  const below = (count: number): number => (random.int32() >>> 0) % count;
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)];
  const to = pick(['list', 'text'] as const);
  const kinds = (['write', 'cas', 'delete', 'append', 'append'] as const).filter(
    () => below(2) > 0,
  );
  const fields = (['version', 'modRevision', 'revision'] as const).filter(() => below(5) < 2);
  const states = [MISSING];
  return Array.from({ length: 3 + below(5) }, (_, process) => {
    const base = below(4) === 0 ? pick(states) : states[states.length - 1];
    const before = { ...base, revision: base.revision + Number(below(5) === 0) };
    const item = pick(['1', '2', '12']);
    const value = to === 'list' ? `[${item}]` : `"${item}"`;
    const calls: Record<HistoryCall['kind'], HistoryCall> = {
      read: { kind: 'read' },
      delete: { kind: 'delete' },
      write: { kind: 'write', value },
      cas: { kind: 'cas', from: pick(states).value, to: value },
      append: { kind: 'append', value: to === 'list' ? item : value, to },
    };
    const call = calls[pick(['read', ...kinds] as const)];
    const versions: Record<string, number | boolean> = {};
    if (call.kind !== 'read' && fields.length > 0 && below(3) === 0) {
      if (pick(fields) === 'version') versions.ifVersion = pick(states).version;
      else versions.ifModRevision = pick(states).modRevision;
    }
    const called = operation({ process, call, versions });
    const after = applied(called, before);
    states.push(after);
    const outcome = below(4) === 0 ? 'unknown' : matches(called, before) ? 'ok' : 'mismatch';
    if (outcome !== 'unknown') {
      for (const field of fields)
        if (below(4) > 0) versions[field] = (below(20) === 0 ? pick(states) : after)[field];
      // See "What is not checked" in docs/reference/histories.md.
      if (outcome === 'mismatch' && 'ifModRevision' in versions)
        versions.modRevision = after.modRevision;
      if (call.kind === 'delete' && outcome === 'ok' && below(3) === 0)
        versions.deleted = before.version > 0;
    }
    return {
      ...called,
      invokedAt: 2 * process - below(pick([2, 6])),
      returnedAt: 2 * process + below(pick([2, 6])),
      outcome,
      result: call.kind === 'read' ? after.value : null,
      versions: Object.keys(versions).length === 0 ? undefined : versions,
    };
  });
}
