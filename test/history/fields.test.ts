// In every format, the history parser either uses a field or reports it as ignored or not checked.

import { describe, expect, test } from 'vitest';
import {
  checkHistory,
  readHistory,
  windowLines,
  windowSentence,
} from '../../sim/linearizability/index.ts';

const lines = (...objects: object[]) => objects.map((each) => `${JSON.stringify(each)}\n`).join('');

/** The verdict of the check alone, the outcomes, and the remarks. An error is its line and message. */
function resultOf(text: string) {
  const read = readHistory(text);
  if (!read.ok) return { error: `${read.line}: ${read.message}` };
  const { verdict, window } = checkHistory(read.operations);
  return {
    verdict,
    outcomes: read.operations.map(({ outcome }) => outcome).join(' '),
    unchecked: read.unchecked.map(({ what }) => what),
    ignored: read.ignored?.map(({ what, line }) => `${line}: ${what}`),
    leftOut: read.readsLeftOut,
    shown: window && [windowSentence(window), ...windowLines(window)].join('\n'),
  };
}
const CLEAN = { verdict: 'linearizable', unchecked: [], ignored: [] };
const naming = (name: string) => [expect.stringContaining(name) as string];

describe('in a history of Jepsen events', () => {
  const write = (call: object, end: object = {}) =>
    lines(
      { process: 0, type: 'invoke', f: 'write', value: 1, ...call },
      { process: 0, type: 'ok', f: 'write', ...end },
    );

  test.each([
    ['1: the field `table`', write({ table: 'a' })],
    ['2: the field `applied`', write({}, { applied: false })],
    ['2: the field `error`', write({}, { error: 'timeout' })],
    ['2: the field `committed`', write({}, { type: 'fail', committed: true })],
    ['1: the field `register`', write({ key: 'x', register: 2 })],
    ['1: the field `ns`', write({ value: { value: 1, ns: 'a' } })],
    ['1: one of two fields `value`', write({ Value: 2 })],
    ['2: the field `time`, which goes back', write({ time: 10 }, { time: 9 })],
    ['2: the field `error`', '0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\t:timeout\n'],
    ['1: the events of `:admin`', '{:process :admin :type :invoke :f :wipe}'],
  ])('unused input is reported as ignored, at line %s', (name, text) =>
    expect(resultOf(text).ignored).toEqual(naming(name)),
  );

  const written =
    '{:type :invoke :process 0 :f :write :value 1}\n{:type :ok :process 0 :f :write}\n';
  test.each([
    write({ time: 9, index: 0, node: 'n1' }, { time: 10, index: 1, error: null }),
    write({}) + write({}, { type: 'info', error: 'timeout' }),
    `${written}{:type :invoke :process 0 :f :write :value 3}\n{:type :info :process 0 :f :write :error ##Inf}`,
    `${written}{:type :invoke :process 0 :f :read}\n{:type :fail :process 0 :error [##NaN #'a/b] :f :read}`,
    write({ latency: 7 }).replace('7', 'Infinity'),
    '{:process 0 :type :invoke :value [[:append 1 1]]}\n{:process 0 :type :ok :value [[:append 1 1]]}',
  ])('%j is linearizable, with nothing reported as ignored or not checked', (text) =>
    expect(resultOf(text)).toMatchObject(CLEAN),
  );

  test('a process may be an EDN keyword, and its operations are checked', () => {
    const text = '{:process :a :type :invoke :f :read}\n{:process :a :type :ok :f :read :value 1}';
    expect(resultOf(text).verdict).toBe('violated');
  });

  test.each([
    '2026-01-05 10:00:01,001{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ',
    'INFO [2026-01-05 10:00:01,001] jepsen worker 0 - jepsen.util ',
    'INFO my.test - ',
  ])('log lines with the prefix %j are parsed', (lead) => {
    const said = ['Waiting for n1', '0\t:invoke\t:read\tnil', '0\t:ok\t:read\t4'];
    const text = `# A comment\n${said.map((each) => `${lead}${each}\n`).join('')}`;
    expect(resultOf(text)).toMatchObject({ verdict: 'violated', outcomes: 'ok' });
  });

  test('reads marked as stale and scans are counted as left out of the check', () => {
    const done = (f: string, more: object) =>
      ['invoke', 'ok'].map((type) => ({ process: 0, type, f, value: 1, ...more }));
    expect(resultOf(lines(...done('read', { stale: true }), ...done('scan', {}))).leftOut).toBe(2);
  });
});

describe('in a history with inconsistent or malformed values', () => {
  const done = (f: string, call: string, end = call) =>
    `{:process 0 :type :invoke :f :${f} :value ${call}}\n{:process 0 :type :ok :f :${f} :value ${end}}\n`;
  const keyed = done('write', '[7 1]');
  const versioned = done('write', '[7 [nil 1]]', '[7 [1 1]]');
  const list = done('append', '1') + done('read', 'nil', '[1]');
  const json = '{"process":0,"type":"invoke","f":"read"}\n';

  test.each([
    [3, '[key [from to]]', keyed + done('cas', '[7 1 2 3]')],
    [5, '[key [from to]]', keyed + keyed + done('cas', '[1 2]')],
    [5, '[key value]', keyed + keyed + done('write', '1')],
    [3, '[key value]', keyed + done('read', 'nil', '[7 1]')],
    [4, 'no field `key`', keyed + done('write', '[7 1]', '[7 1] :key 7')],
    [1, 'must be a number', keyed + done('write', '1').repeat(2)],
    [4, '[version value]', versioned + done('write', '[7 [nil 1]]', '[7 1]')],
    [6, 'only lists', list + done('read', 'nil', '1')],
    [10, 'only lists', list + list + done('read', 'nil', '"a"')],
    [3, 'text does not end on its line', keyed + done('write', '"a', '"a"') + done('write', '"b"')],
    [1, 'map does not end on its line', keyed.replace('}', '')],
    [2, 'object does not end on its line', json + json.replace('}', '') + json],
    [2, 'expected a comma', `[\n${json}${json}]`],
    [
      1,
      'needs `Call`',
      lines({ Input: {} }, ...[1, 2].map((Call) => ({ Input: { Op: 'get' }, Call, Return: 3 }))),
    ],
  ])('the parse error points at line %i, and says "%s"', (line, words, text) => {
    const { error } = resultOf(text);
    expect([parseInt(error ?? ''), error]).toEqual([line, ...naming(words)]);
  });

  test('the [from to] of a cas with `:if-version` is not mistaken for [key value]', () => {
    const text = done('write', '1') + done('cas', '[1 1] :if-version 1').repeat(3);
    expect(resultOf(text).error).toBeUndefined();
  });
});

/** Operations one after the other. */
const records = (...all: (readonly [object, unknown])[]) =>
  lines(
    ...all.map(([Input, Output], at) => ({
      ClientId: at,
      Input,
      Call: 10 * at,
      Output,
      Return: 10 * at + 5,
    })),
  );

describe("Porcupine's outputs", () => {
  /** Writes a and b, and then reads a. That is a violation if the second write is known to have succeeded. */
  const overwritten = (second: unknown, others: object = {}) =>
    resultOf(
      records(
        [{ Op: 'put', Key: 'x', Value: 'a' }, others],
        [{ Op: 'put', Key: 'x', Value: 'b' }, second],
        [
          { Op: 'get', Key: 'x', Value: '' },
          { ...others, Value: 'a' },
        ],
      ),
    );
  const ETCD = { Ok: false, Exists: true, Value: 0, Unknown: false };

  test.each([{ Error: 'OK' }, { Err: '' }, { err: null }, { Errors: [] }, { Ok: true }, ETCD])(
    '%j is parsed as a success',
    (output) => {
      const { verdict, outcomes, unchecked } = overwritten(output, output);
      expect([verdict, outcomes, unchecked]).toEqual(['violated', 'ok ok ok', []]);
    },
  );

  test.each([
    { Err: 'timeout' },
    { Error: {} },
    { ErrorCode: 7 },
    { TimedOut: true },
    { Ok: false },
  ])('%j is parsed as an indeterminate result', (output) =>
    expect(overwritten(output, { Ok: true })).toMatchObject({
      ...CLEAN,
      outcomes: 'ok unknown ok',
    }),
  );

  test.each([
    ['`Status`', { Status: 'timeout' }],
    ['the value that an update returns', { Value: 'c' }],
    ['the value that an update returns', 'timeout'],
  ])('%s is reported as ignored', (name, output) =>
    expect(overwritten(output).ignored).toEqual(naming(name)),
  );

  test('an output that may mean success or failure is reported as not checked', () => {
    expect(overwritten({ Ok: false }).unchecked).toEqual(naming('`Ok` is false'));
    expect(overwritten({ Err: 'Fine' }, { Err: 'Fine' }).unchecked).toEqual(
      naming('every `Output`'),
    );
  });

  test.each([{ Err: 'ErrNoKey' }, { Found: false }, { ...ETCD, Exists: false }])(
    '%j is parsed as a read of a missing key',
    (output) => {
      const get = [{ Op: 'get' }, { Value: '', ...output }] as const;
      expect(resultOf(records(get))).toMatchObject({ ...CLEAN, outcomes: 'ok' });
      expect(resultOf(records([{ Op: 'put', Value: '' }, {}], get)).verdict).toBe('violated');
    },
  );

  test.each([{ Ok: false }, { Swapped: false }, false])(
    '%j is parsed as a cas whose comparison failed',
    (output) => {
      expect(resultOf(records([{ Op: 'cas', Value: [1, 2] }, output])).outcomes).toBe('mismatch');
    },
  );

  test('unknown fields beside and inside `Input` are reported as ignored', () => {
    const text = lines({
      Input: { Op: 'get', Mode: 'local' },
      Call: 1,
      Return: 2,
      Lost: true,
      Metadata: 1,
    });
    expect(resultOf(text).ignored).toEqual([...naming('`Mode`'), ...naming('`Lost`')]);
  });
});

describe('in a report of etcd’s robustness tests', () => {
  const put = (Revision: number, keys = ['k1'], more = {}) => {
    const steps = keys.map((Key) => ({
      Type: 'put-operation',
      Put: { Key, Value: { Value: 'v' } },
    }));
    const response = { Txn: { Results: keys.map(() => ({})) }, Revision, MemberID: 7, ...more };
    return [{ Type: 'txn', Txn: { OperationsOnSuccess: steps } }, response] as const;
  };
  const range = (Revision: number, request = {}, more = {}) =>
    [
      { Type: 'range', Range: { Start: 'k', End: 'l', Limit: 0, Revision: 0, ...request } },
      { Range: { KVs: [], Count: 0 }, Revision, Error: '', ...more },
    ] as const;

  test('a range read with an older revision than an acknowledged write is explained as a violation', () => {
    expect(resultOf(records(put(2), put(3), range(3), range(2))).shown).toMatchInlineSnapshot(`
      "process 3 got revision 2 for its range from "k" to "l" after process 1 wrote k1 = v (revision 3), but the store had already reached revision 3
      from whatever the store held before:
        process 1  k1: write v            ok (revision 3)  line 2, time 10-15
      > process 3  range from "k" to "l"  ok (revision 2)  line 4, time 30-35"
    `);
  });

  test.each([
    ['a write in a transaction with several steps', records(put(3, ['a', 'b']), range(2))],
    ['another range', records(range(3), range(2))],
    ['a write, although it asks for a past revision', records(put(4), range(3, { Revision: 2 }))],
    ['a write, although it asks only for keys', records(put(3), range(2, { KeysOnly: true }))],
  ])('a range read is a violation if its revision is older than that of %s', (_, text) =>
    expect(resultOf(text).verdict).toBe('violated'),
  );

  test.each([
    ['is current', records(put(3), range(3)), 1],
    ['is serializable', records(put(3), range(2, { Serializable: true })), 1],
    [
      'is serializable, of one key',
      records(put(3), range(2, { Start: 'k1', End: '', Serializable: true })),
      1,
    ],
    ['asks for a past revision', records(put(3), range(3, { Revision: 2 })), 1],
    ['repeats a past revision', records(put(3), range(2, { Revision: 2 })), 1],
    ['has an option that we do not know', records(put(3), range(2, { Local: true })), 1],
    ['has no revision', records(put(3), range(-1)), 1],
    ['failed', records(put(3), range(2, {}, { Error: 'timeout' })), 0],
    ['follows a failed write', records(put(3, ['k1'], { Error: 'timeout' }), range(2)), 1],
    ['overlaps the write', records(put(3), range(2)).replace('"Call":10', '"Call":5'), 1],
  ])('a range that %s raises no alarm', (_, text, leftOut) =>
    expect(resultOf(text)).toMatchObject({ verdict: 'linearizable', leftOut }),
  );

  test('a keys-only read is checked by its revisions', () => {
    const found = (ModRevision: number) =>
      range(
        3,
        { Start: 'k1', End: '', KeysOnly: true },
        { Range: { KVs: [{ Key: 'k1', Value: {}, ModRevision }], Count: 1 } },
      );
    expect(resultOf(records(put(2), put(3), found(3)))).toMatchObject({ ...CLEAN, leftOut: 0 });
    expect(resultOf(records(put(2), put(3), found(2))).shown).toMatchInlineSnapshot(`
      "process 2 found the key k1 (mod_revision 2, revision 3) after process 1 wrote k1 = v (revision 3), but the key had already changed in revision 3
      from whatever k1 held before:
        process 1  write v  ok (revision 3)                  line 2, time 10-15
      > process 2  read     ok (mod_revision 2, revision 3)  line 3, time 20-25"
    `);
    expect(resultOf(records(found(2))).verdict).toBe('violated');
  });

  test('unsupported fields and unrequested keys of a range read are reported as ignored or not checked', () => {
    const get = (more: object) => resultOf(records(range(1, { End: '' }, more)));
    expect(resultOf(records(range(1, { CountOnly: true }))).unchecked).toEqual(
      naming('`CountOnly`'),
    );
    expect(get({ Range: { KVs: [], More: true } }).ignored).toEqual(naming('`More`'));
    expect(get({ Range: { KVs: [], Count: 1 } }).unchecked).toEqual(naming('`Count`'));
    expect(get({ Range: { KVs: [{ Key: 'z' }] } }).unchecked).toEqual(naming('other keys'));
  });
});
