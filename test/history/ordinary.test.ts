// `whitewater history` reads histories as other tools write them.

import { describe, expect, test } from 'vitest';
import { folderWith, whitewater } from '../cli/surroundings.ts';

type Files = Record<string, string | Uint8Array>;
const history = (files: Files, ...words: string[]) =>
  whitewater(folderWith(files), ['history', ...(words.length > 0 ? words : Object.keys(files))]);
const lines = (...objects: object[]) => objects.map((each) => `${JSON.stringify(each)}\n`).join('');
const done = (f: string, value: unknown, more = {}) => [
  { process: 1, type: 'invoke', f, value: f === 'read' ? null : value, ...more },
  { process: 1, type: 'ok', f, value, ...more },
];
const WRITE = '0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n';
const LOG = WRITE.replace(/^0/gm, 'INFO  jepsen.util - 0');
const EDN = '{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write}\n';

test.each(['Key', 'KEY', 'k', 'key_name'])(
  'a field named %s is recognized as the operation’s key',
  async (name) => {
    const x = { [name]: 'x' };
    const y = { [name]: 'y' };
    const text = lines(...done('write', 1, x), ...done('write', 2, y), ...done('read', 2, x));
    expect((await history({ h: text })).out).toMatchSnapshot();
  },
);

test.each<[string, string | Uint8Array]>([
  ['a foreign byte', Buffer.from(`${LOG}All done ©c\n`, 'latin1')],
  ['a last line without its end', `${LOG}All done`],
  ['times in brackets', LOG.replace(/^INFO/gm, '[2024-01-02 10:00:00] INFO')],
  [
    'an error of several lines',
    '0\t:invoke\t:write\t1\n0\t:info\t:write\t1\tbad:\n\n{:key 0}\n  at a.b\n',
  ],
  ['no-break spaces in a log', LOG.replace(/[ \t]/g, '\u00a0')],
  ['no-break spaces in EDN', EDN.replaceAll(' ', '\u00a0')],
  ['no-break spaces in JSON', lines(...done('write', 1)).replaceAll(':', ':\u00a0')],
  ['CR', WRITE.replaceAll('\n', '\r')],
  ['UTF-16', Buffer.from(`\uFEFF${EDN}`, 'utf16le')],
  ['capitals', lines(...done('write', 1)).toUpperCase()],
])('a history with %s is read', async (_, text) => {
  expect((await history({ h: text })).out).toMatchSnapshot();
});

test.each([
  '0\t:invoke\t:write\t1\n0\t:info\t:write\t1\tbad\n1\t:inv\n',
  `${WRITE}garbage\n`,
  '{“process”: 1}',
  lines({ Input: { Op: 1 }, Call: 1, Return: 2 }),
  lines({ Input: { Op: 'get' }, Call: 3, Return: 2 }),
])('the malformed history %j is rejected with an error', async (text) => {
  expect((await history({ h: text })).out).toMatchSnapshot();
});

test('the folder of a Jepsen run is one history', async () => {
  const run = { 'history.edn': EDN, 'history.txt': WRITE, 'results.edn': '{:valid? true}' };
  const more = {
    'n1/db.log': 'up',
    'independent/0/history.edn': EDN,
    'independent/0/results.edn': '{}',
  };
  const files = Object.entries({ ...run, ...more }).map(([name, text]) => [
    `store/1/${name}`,
    text,
  ]);
  const { status, out } = await history(
    { ...(Object.fromEntries(files) as Files), 'store/own.edn': EDN },
    'store',
  );
  expect([status, out.match(/store\S+(?=:)/g)]).toEqual([
    0,
    ['store/1/history.edn', 'store/own.edn'],
  ]);
});

test.each([
  [[...done('read', 0), ...done('write', 1)], '--initial 0'],
  [done('read', 'a'), '--initial a'],
  [[...done('write', 1), ...done('read', null)], '--ignore-nil-reads'],
  [[...done('read', 0), ...done('read', null)], '--initial 0 --ignore-nil-reads'],
])(
  'a violation’s report suggests --initial or --ignore-nil-reads if that makes the history pass: %#',
  async (events, words) => {
    const files = { h: lines(...events) };
    expect((await history(files)).out).toMatchSnapshot();
    const { status, out } = await history(files, 'h', ...words.split(' '));
    expect(out).toContain(`${words.replace(' --', ', --')})`);
    expect(status).toBe(0);
  },
);

test('reading the initial value after a write is a violation, and --initial is not suggested', async () => {
  const files = { h: lines(...done('write', 1), ...done('read', 0)) };
  expect((await history(files)).out).not.toContain('hint');
  expect((await history(files, 'h', '--initial', '0')).out).toMatchSnapshot();
});

describe('histories with call and return timestamps', () => {
  const put = {
    ClientId: 1,
    Input: { Op: 'put', Key: 'x', Value: 'a' },
    Call: 10,
    Output: { Value: '' },
    Return: 20,
  };
  const get = (Value: string, Call = 30) => ({
    ClientId: 2,
    Input: { Op: 'get', Key: 'x', Value: '' },
    Call,
    Output: { Value },
    Return: 40,
  });

  test('operations with equal timestamps are concurrent, and nanosecond timestamps lose no precision', async () => {
    const missing = (call: number) => ({ ...get('', call), Output: null });
    const late = (text: string) => text.replace(/(?<="(?:Call|Return)":)/g, '17000000000000000');
    expect((await history({ h: late(lines(missing(20), put)) })).status).toBe(0);
    expect((await history({ h: late(lines(missing(21), put)) })).status).toBe(1);
  });

  test('files of different clients are one history, and those of the same clients are not', async () => {
    const parts = await history({ 'r/a.json': lines(put), 'r/b.json': lines(get('a')) }, 'r');
    expect(parts.out).toMatchInlineSnapshot(`
      "✓ r: linearizable  (2 files, 2 operations, 1 key, 2 steps)
      1 linearizable  (2 files)
      "
    `);
    const runs = await history({ 'r/a.json': lines(put), 'r/b.json': lines(put) }, 'r');
    expect(runs.out).toMatchInlineSnapshot(`
      "✓ r/a.json: linearizable  (1 operation, 1 key, 1 step)
      ✓ r/b.json: linearizable  (1 operation, 1 key, 1 step)
      2 linearizable  (2 files)
      "
    `);
  });

  const etcd = (ClientId: number, Call: number, Input: object, Output: object) => ({
    ClientId,
    Input,
    Call,
    Output,
    Return: Call + 5,
  });
  const etcdPut = (
    at: number,
    Value: string,
    Revision: number,
    LeaseID = 0,
    Conditions: object[] = [],
    Failure = false,
  ) =>
    etcd(
      1,
      at,
      {
        Type: 'txn',
        Txn: {
          Conditions,
          OperationsOnSuccess: [
            { Type: 'put-operation', Put: { Key: 'k', Value: { Value }, LeaseID } },
          ],
        },
      },
      { Txn: { Failure, Results: Failure ? [] : [{}] }, Revision, Error: '' },
    );
  const etcdGet = (at: number, Revision: number, Value?: object, ModRevision?: number) =>
    etcd(
      2,
      at,
      { Type: 'range', Range: { Start: 'k', End: '' } },
      { Range: { KVs: Value ? [{ Key: 'k', Value, ModRevision }] : [] }, Revision },
    );
  const report = (first: object[], second: object[] | string) =>
    history(
      {
        'r/client-1/operations.json': lines(...first),
        'r/client-2/operations.json': typeof second === 'string' ? second : lines(...second),
        'r/client-3/watch.json': '{"Request":{}}',
      },
      'r',
    );

  test('a stale read in a report of etcd names its file, line and time', async () => {
    const { status, out } = await report(
      [etcdPut(0, 'a', 2), etcdPut(10, 'b', 3)],
      [etcdGet(20, 2, { Value: 'a' }, 2)],
    );
    expect(out).toMatch(/> process 2 .*r\/client-2\/operations.json:1, time 20-25/);
    expect(status).toBe(1);
  });

  test('the revision condition of an etcd transaction is checked, whether it succeeded or failed', async () => {
    const statusOf = async (ExpectedRevision: number, failed: boolean) =>
      (
        await report(
          [
            etcdPut(0, 'a', 2),
            etcdPut(10, 'b', failed ? 2 : 3, 0, [{ Key: 'k', ExpectedRevision }], failed),
          ],
          '',
        )
      ).status;
    expect([
      await statusOf(2, false),
      await statusOf(0, true),
      await statusOf(0, false),
      await statusOf(2, true),
    ]).toEqual([0, 0, 1, 1]);
  });

  test('a read that reports only a hash matches the write of the value with that hash', async () => {
    const text = 'The quick brown fox jumps over the lazy dog';
    expect(
      (await report([etcdPut(0, text, 2)], [etcdGet(10, 2, { Hash: 0x048fff90 }, 2)])).status,
    ).toBe(0);
  });

  test('leases and watches are listed as not checked or ignored, and the verdict is `unknown`', async () => {
    const grant = etcd(1, 0, { Type: 'leaseGrant', LeaseGrant: { LeaseID: 7 } }, { Revision: 1 });
    const { out } = await report([grant, etcdPut(10, 'a', 2, 7)], [etcdGet(20, 3)]);
    expect(out).toMatchInlineSnapshot(`
      "? r: unknown: no violation in the parts that can be checked  (2 files, 2 operations, 1 key, 5 steps)
          not checked: \`leaseGrant\` operations (r/client-1/operations.json:1)
          not checked: when a lease deletes its keys (r/client-1/operations.json:2)
          ignored: files with watches (r/client-3/watch.json:1)
      0 linearizable, 1 unknown  (2 files)
      "
    `);
  });

  test('one client’s truncated file makes the whole report an input error', async () => {
    const { status, out } = await report([etcdPut(0, 'a', 2)], '{"ClientId":2,"Inp');
    expect(out).toMatch(/client-2\/operations.json:1:15.*\n0 linearizable/);
    expect(status).toBe(2);
  });
});

test('two values that differ only in a foreign byte are not taken for equal', async () => {
  const text = lines(...done('write', 'café'), ...done('read', 'cafè'));
  const { status, out } = await history({ h: Buffer.from(text, 'latin1') });
  expect([status, out]).toEqual([1, expect.stringMatching(/unknown[^]*not `UTF-8`/)]);
});
