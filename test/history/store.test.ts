// Histories with deletes, appends, versions and revisions, from their text to the explanation.

import { describe, expect, test } from 'vitest';
import { checkHistory, readHistory, windowSentence } from '../../sim/linearizability/index.ts';

/** A history's parse error, its violation, what is not checked, or else `ok`. */
function resultOf(text: string): string {
  const read = readHistory(text);
  if (!read.ok) return `line ${read.line}: ${read.message}`;
  const { window } = checkHistory(read.operations);
  if (window !== undefined) return windowSentence(window);
  return read.unchecked.map(({ what, line }) => `line ${line}, unchecked: ${what}`).join() || 'ok';
}

/** A call on x, and its return. */
function done(f: string, call: object, response: object = {}): string {
  const event = { process: 'c', f, key: 'x' };
  return [
    { ...event, type: 'invoke', ...call },
    { ...event, key: undefined, type: 'ok', ...response },
  ]
    .map((each) => `${JSON.stringify(each)}\n`)
    .join('');
}
const put = (value: unknown, response = {}, call = {}): string =>
  done('put', { value, ...call }, response);
const get = (value: unknown, response = {}, call = {}): string =>
  done('get', call, { value, ...response });
const append = (value: unknown, response = {}): string => done('append', { value }, response);
const del = (response = {}): string => done('delete', {}, response);
const edn = (f: string, call: string, response = call): string =>
  `{:process 0 :type :invoke :f :${f} :value ${call}}\n{:process 0 :type :ok :f :${f} :value ${response}}\n`;
const LOST = { type: 'info' };
const Y = { key: 'y' };

describe('a correct history of a key-value store', () => {
  test.each([
    ['a delete', put(1) + del({ deleted: 1 }) + get(null) + del({ deleted: 0 })],
    [
      'a list',
      get([]) + append(1) + append('a b') + get([1, 'a b']) + del() + append(3) + get([3]),
    ],
    ['a late append', append(1, LOST) + append(2) + get([2]) + get([2, 1])],
    [
      'a text',
      get('') + append('a') + get('a') + put('b') + append(' c') + get('b c') + get('', {}, Y),
    ],
    ['a version that starts again', put(1, { version: 1 }) + del() + put(2, { version: '1' })],
    ['a version that counts a lost write', put(1, LOST) + put(2, { version: 2 })],
    ['a version inside the value', put(1) + get({ value: 1, version: 1 })],
    [
      'a cas on a version',
      put(1) + done('cas', { value: 2, ifVersion: 1 }, { version: 2 }) + get(2),
    ],
    ['a false condition', put(1) + put(2, { succeeded: false }, { if_version: 0 }) + get(1)],
    [
      'revisions with gaps',
      put(1, { revision: 4 }) +
        put(1, { revision: 9 }, Y) +
        get(1, { revision: 9, mod_revision: 4 }),
    ],
    ['a delete that creates no revision', put(1, { revision: 4 }, Y) + del({ revision: 4 })],
    [
      'a stale revision',
      put(1, { revision: 4 }) + get(null, { revision: 3 }, { serializable: true }),
    ],
    [
      'lists in pairs',
      edn('append', '[7 1]') + edn('append', '[7 2]') + edn('read', '[7 nil]', '[7 [1 2]]'),
    ],
    [
      "Jepsen's etcd test",
      edn('read', '[7 [nil nil]]') +
        edn('write', '[7 [nil 3]]', '[7 [1 3]]') +
        edn('cas', '[7 [nil [3 4]]]', '[7 [2 [3 4]]]'),
    ],
    ['one key of that test', edn('write', '[nil 3]', '[1 3]') + edn('read', '[nil nil]', '[1 3]')],
  ])('passes with %s', (_, text) => expect(resultOf(text)).toBe('ok'));
});

describe('a non-linearizable history of a key-value store', () => {
  const many = Array.from({ length: 40 }, (_, item) => item);
  test.each([
    ["c read x = 1 after c's delete had returned", put(1) + del() + get(1)],
    ['c deleted x (it was missing) after c wrote x = 1', put(1) + del({ deleted: 0 })],
    ['nothing could have removed 1 in between', append(1) + append(12) + get([12])],
    ['nothing could have removed "a" in between', append('a') + append('b') + get('b')],
    ['1 is in it more often than it was appended', append(1) + get([1, 1])],
    ['no append of 1 can have taken effect', append(1, { type: 'fail' }) + get([1])],
    ['no order of these 3 operations', append(1) + append(2) + get([2, 1])],
    [
      'the first item of that list was only added earlier',
      append(1) + del() + append(2) + get([1, 2]),
    ],
    ['nothing could have shortened it', append(1, LOST) + get([1]) + get([])],
    [
      'c read x = [… 16 17 18 19 21 22 23 24 … 36 37 38 39] after',
      many.map((item) => append(item)).join('') + get(many) + get(many.toSpliced(20, 1)),
    ],
    ['the version had already reached 2', put(1) + put(1, { version: 2 }) + get(1, { version: 1 })],
    [
      'version 1 can have only one value',
      put(1, LOST) + put(2, { version: 1 }) + get(1, { version: 1 }),
    ],
    ['c wrote x = 2 (version 2) after c deleted x', put(1) + del() + put(2, { version: 2 })],
    [
      "c's `write 2 if version 1` did not match x",
      put(1) + put(2, { succeeded: false }, { if_version: 1 }),
    ],
    [
      'only one update can find mod_revision 5',
      put(1) + put(2, {}, { if_mod_revision: 5 }).repeat(2),
    ],
    [
      'the store had already reached revision 5',
      put(1, { revision: 5 }) + get(null, { revision: 4 }, Y),
    ],
    ['only one update can create revision 5', put(1, { revision: 5 }) + put(1, { revision: 5 }, Y)],
    ['only one update can create version 1', edn('write', '[7 [nil 3]]', '[7 [1 3]]').repeat(2)],
    [
      'nothing could have removed 2',
      edn('txn', '[[:append 7 1] [:append 8 2]]') + edn('txn', '[[:r 8 nil]]'),
    ],
  ])('is explained with: %s', (_sentence, text) => expect(resultOf(text)).toMatchSnapshot());
});

describe('an unsupported or invalid operation in a history', () => {
  test.each([
    ['line 1, unchecked: the atomicity of transactions', edn('txn', '[[:w 1 1] [:r 2 nil]]')],
    ['line 3, unchecked: `range` operations', put(1) + done('range', {}, { value: [['x', 1]] })],
    ['line 1, unchecked: reads of several keys', get([{ x: 1 }], {}, { range_end: 'z' })],
    ['line 3, unchecked: reads of a past', put(1) + get(null, {}, { revision: 1 })],
    ['line 2, unchecked: the field `create_revision`', put(1, { create_revision: 2 })],
    ['line 2, unchecked: the value that a delete returns', del({ value: 5 })],
    ['line 1: cannot check an update of several keys', done('delete', { prefix: true })],
    ['line 1: cannot check a key with a lease', put(1, {}, { lease: 77 })],
    ['line 1: cannot check this transaction', edn('txn', '{:compare []}')],
    [
      'line 1: `version` belongs to a response; for a condition, write `if_version`',
      put(1, {}, { version: 1 }),
    ],
    ['line 2: a version or revision must be a whole number', put(1, { version: -1 })],
    ['line 2: the condition is not that of the call', put(1, { if_version: 1 })],
    ['line 2: `succeeded` is false, but the call', put(1, { succeeded: false })],
    ['line 2: the steps are not those of the call', edn('txn', '[[:w 1 1]]', '[[:r 1 1]]')],
    ['line 2: a deleted key has version 0', del({ version: 3 })],
    ['line 1: a delete has no value', edn('delete', ':x')],
    ['line 1: a key with appends must hold only lists, or only texts', put(1) + append(2)],
  ])('is reported as: %s', (_message, text) => expect(resultOf(text)).toMatchSnapshot());
});
