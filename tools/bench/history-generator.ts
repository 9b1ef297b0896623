// Histories with a fixed seed, similar to those that Jepsen recorded of etcd: five processes read
// and update one key, and a tenth of the operations get no answer. The store
// is atomic: an operation takes effect at one moment between its call and its return, so a history
// is linearizable by construction.

import seedrandom from 'seedrandom';

/** How to generate a history. */
export interface HistoryShape {
  /** What processes call, each equally often. `cas` compares the first reported field, if any. */
  readonly functions: readonly HistoryEvent['f'][];
  /** What responses report besides values. */
  readonly reported: readonly ('version' | 'mod_revision' | 'revision')[];
  readonly operations: number;
  readonly processes: number;
  /** Values are below this number; with `unique`, every write has its own value. */
  readonly values: number | 'unique';
  /** The percentage of operations that get no answer. */
  readonly unknownPercent: number;
  /** The percentage of reads answered from an old copy. These cause the violations. */
  readonly stalePercent: number;
}

/** Similar to the histories of etcd. */
export const ETCD_LIKE: HistoryShape = {
  functions: ['read', 'write', 'cas'],
  reported: [],
  operations: 170,
  processes: 5,
  values: 5,
  unknownPercent: 10,
  stalePercent: 0,
};

const WITH_DELETE = ['read', 'read', 'write', 'write', 'cas', 'cas', 'delete'] as const;

/** The kinds of histories, by how they differ from `ETCD_LIKE`. */
export const WORKLOADS: Readonly<Record<string, Partial<HistoryShape>>> = {
  registers: {},
  deletes: { functions: WITH_DELETE },
  lists: { functions: ['read', 'append', 'append'], values: 'unique' },
  'lists, deletes': {
    functions: ['read', 'read', 'append', 'append', 'append', 'delete'],
    values: 'unique',
  },
  versions: { reported: ['version'] },
  'versions, deletes': { functions: WITH_DELETE, reported: ['version'] },
  revisions: { reported: ['mod_revision', 'revision'] },
  'all of etcd': { functions: WITH_DELETE, reported: ['mod_revision', 'revision', 'version'] },
};

/** An event, as in a line of a history. */
export interface HistoryEvent {
  readonly process: number;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: 'read' | 'write' | 'cas' | 'delete' | 'append';
  readonly value: number | null | readonly number[];
  readonly [condition: `if_${string}`]: number;
}

interface Key {
  readonly value: HistoryEvent['value'];
  readonly version: number;
  readonly mod_revision: number;
  readonly revision: number;
}

interface Running {
  readonly call: HistoryEvent;
  /** The answer, once the operation has taken effect. */
  answer: HistoryEvent | undefined;
}

/** The events of one history. */
export function generateHistory(seed: string, shape: HistoryShape): HistoryEvent[] {
  const random = seedrandom.alea(seed);
  const below = (count: number): number => (random.int32() >>> 0) % count;
  const events: HistoryEvent[] = [];
  const running = new Map<number, Running>();
  const processes = Array.from({ length: shape.processes }, (_, process) => process);
  const compared = shape.reported.at(0);
  let key: Key = { value: null, version: 0, mod_revision: 0, revision: 1 };
  let copy = key;
  let called = 0;
  let lastValue = 0;
  const newValue = (): number => (shape.values === 'unique' ? ++lastValue : below(shape.values));

  const newCall = (process: number): HistoryEvent => {
    const f = shape.functions[below(shape.functions.length)];
    // With many values, a cas that expects a random one would almost never succeed.
    const expected = shape.values === 'unique' ? Number(key.value) : below(shape.values);
    if (f === 'read' || f === 'delete') return { process, type: 'invoke', f, value: null };
    const call = { process, type: 'invoke', f, value: newValue() } as const;
    if (f !== 'cas') return call;
    if (compared === undefined) return { ...call, value: [expected, call.value] };
    return { ...call, [`if_${compared}`]: key[compared] };
  };
  const start = (process: number): void => {
    const call = newCall(process);
    events.push(call);
    running.set(process, { call, answer: undefined });
    called += 1;
  };
  /** The key after an update. Undefined if its condition does not hold. */
  const updated = (call: HistoryEvent): Key | undefined => {
    const revision = key.revision + 1;
    if (call.f === 'delete')
      return key.version === 0 ? key : { value: null, version: 0, mod_revision: 0, revision };
    const given = [call.value ?? []].flat();
    const matches =
      compared === undefined ? given[0] === key.value : call[`if_${compared}`] === key[compared];
    if (call.f === 'cas' && !matches) return undefined;
    const value = call.f === 'append' ? [key.value ?? [], given].flat() : given[given.length - 1];
    return { value, version: key.version + 1, mod_revision: revision, revision };
  };
  const success = (call: HistoryEvent, seen: Key): HistoryEvent => ({
    ...call,
    type: 'ok',
    value: call.f === 'read' ? seen.value : call.value,
    ...Object.fromEntries(shape.reported.map((field) => [field, seen[field]])),
  });
  const takeEffect = (call: HistoryEvent): HistoryEvent => {
    if (call.f === 'read') return success(call, below(100) < shape.stalePercent ? copy : key);
    const next = updated(call);
    if (next === undefined) return { ...call, type: 'fail' };
    // The copy receives every third change.
    if (next.value !== key.value && below(3) === 0) copy = key;
    key = next;
    return success(call, key);
  };
  const crash = (slot: number, process: number, { call, answer }: Running): void => {
    if (answer === undefined && below(2) === 0) takeEffect(call);
    events.push({ ...call, type: 'info' });
    running.delete(process);
    processes[slot] = Math.max(...processes) + 1;
  };

  while (called < shape.operations || running.size > 0) {
    const slot = below(shape.processes);
    const process = processes[slot];
    const own = running.get(process);
    if (own === undefined) {
      if (called < shape.operations) start(process);
    } else if (own.answer === undefined) {
      if (below(100) < shape.unknownPercent) crash(slot, process, own);
      else own.answer = takeEffect(own.call);
    } else {
      events.push(own.answer);
      running.delete(process);
    }
  }
  return events;
}

/** Events as JSON lines. */
export function jsonLines(events: readonly HistoryEvent[]): string {
  return events.map((event, index) => `${JSON.stringify({ ...event, index })}\n`).join('');
}
