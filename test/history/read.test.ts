// Reading histories: formats, pairs of calls and returns, errors with their positions, and garbage.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type HistoryOperation, readHistory } from '../../sim/linearizability/index.ts';

/** An operation in short: `0 x: cas 1>2 ok 3-4`. */
function short({ process, key, call, outcome, result, stale, ...times }: HistoryOperation): string {
  const value = {
    read: () => (outcome === 'ok' ? `=${result ?? 'nil'}` : ''),
    write: () => (call.kind === 'write' ? (call.value ?? 'nil') : ''),
    cas: () => (call.kind === 'cas' ? `${call.from ?? 'nil'}>${call.to ?? 'nil'}` : ''),
    delete: () => '',
    append: () => (call.kind === 'append' ? call.value : ''),
  }[call.kind]();
  const span = `${times.invokedAt}-${Number.isFinite(times.returnedAt) ? times.returnedAt : ''}`;
  const where = key === null ? '' : ` ${key}:`;
  return `${process}${where} ${call.kind} ${value} ${outcome}${stale ? ' stale' : ''} ${span}`;
}

function read(text: string, keyed = false): string[] {
  const found = readHistory(text, { keyed });
  if (!found.ok) return [`${found.line}:${found.column}: ${found.message}`];
  return found.operations.map(short);
}

const edn = (...rows: string[]): string =>
  rows
    .map((row) => {
      const [process, type, f, ...value] = row.split(' ');
      return `{:process ${process}, :type :${type}, :f :${f}, :value ${value.join(' ')}}\n`;
    })
    .join('');

describe('the history parser', () => {
  test.each([
    [
      'stale-read.jsonl',
      [
        'c1 x: write 4 ok 1-2',
        'c1 x: write 5 ok 3-5',
        'c3 y: write 1 unknown 4-7',
        'c2 x: read =4 ok 6-8',
      ],
    ],
    [
      'register.edn',
      ['0 write 3 unknown 1-5', '1 read =nil ok 2-4', '1 cas 3>4 ok 6-7', '2 read =4 ok 8-9'],
    ],
    [
      'keyed.edn',
      [
        '0 a: write 1 ok 1-3',
        '1 b: cas 1>2 fail 2-4',
        '0 a: read =1 ok 5-8',
        '1 b: read =nil ok 6-7',
      ],
    ],
    [
      'flip-back.log',
      ['0 write 1 ok 1-3', '1 cas 1>2 unknown 2-4', '0 read =2 ok 5-6', '0 read =1 ok 7-8'],
    ],
  ])('reads the operations of the fixture %s', (name, operations) => {
    expect(read(readFileSync(`fixtures/histories/${name}`, 'utf8'))).toEqual(operations);
  });

  test.each([
    ['an empty list', '[]', []],
    [
      'several events on one line',
      edn('0 invoke write 1', '0 ok write 1').replace('\n', ' '),
      ['0 write 1 ok 1-2'],
    ],
    [
      'a JSON list',
      '[{"process":0,"type":"invoke","f":"read","value":null}]',
      ['0 read  unknown 1-'],
    ],
    [
      'tags, comments, discarded data',
      '; a\n#_(x y) #h.Op{:process 0 :type :invoke :f :read :error #object["x" 0x1]}',
      ['0 read  unknown 2-'],
    ],
    [
      'a byte order mark',
      '\uFEFF{"process":0,"type":"invoke","f":"write","value":1}',
      ['0 write 1 unknown 1-'],
    ],
    [
      'lines that end as on Windows',
      '{:process 0 :type :invoke :f :write :value 1}\r\n{:process 0 :type :ok :f :write}\r\n',
      ['0 write 1 ok 1-2'],
    ],
    [
      'lines of history.txt',
      '0\t:invoke\t:write\t1\n:nemesis\t:info\t:start\tnil\n0\t:info\t:write\t1\t:timed-out\n',
      ['0 write 1 unknown 1-3'],
    ],
    [
      'a newer log, with other lines',
      '2024-01-02 INFO [main] jepsen.core - hello\n2024-01-02 10:00:00,1{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:read\tnil\n',
      ['0 read  unknown 2-'],
    ],
    [
      'stale reads',
      '{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","f":"read","value":1,"stale":true}',
      ['0 read =1 ok stale 1-2'],
    ],
    [
      'events of a second nemesis, which it skips',
      '{:process :nemesis-2 :type :info :f :kill}\n{:process 0 :type :invoke :f :read}',
      ['0 read  unknown 2-'],
    ],
  ])('reads this variant of a format: %s', (_, text, operations) => {
    expect(read(text)).toEqual(operations);
  });
});

describe('a value in a history', () => {
  const written = (value: string): string =>
    read(`{"process":0,"type":"invoke","f":"write","value":${value}}`)[0];
  test.each([
    ['5', '5'],
    ['-0', '0'],
    ['4.0', '4'],
    ['12345678901234567890123', '12345678901234567890123'],
    ['"foo"', 'foo'],
    ['"5"', '"5"'],
    ['"null"', '"null"'],
    ['"a b"', '"a b"'],
    ['"\\u0041"', 'A'],
    ['true', 'true'],
    ['null', 'nil'],
  ])('in JSON, %s, is normalized to %s', (value, shown) => {
    expect(written(value)).toBe(`0 write ${shown} unknown 1-`);
  });

  test.each([
    ['5N', '5'],
    ['+5', '5'],
    [':a', ':a'],
    ['"5"', '"5"'],
    ['\\a', 'a'],
    ['"a\\"b"', '"a\\"b"'],
  ])('in EDN, %s, is normalized to %s', (value, shown) => {
    expect(read(edn(`0 invoke write ${value}`))).toEqual([`0 write ${shown} unknown 1-`]);
  });
});

describe('[key value] pairs in a history', () => {
  test('are detected if every operation’s value is a pair', () => {
    expect(
      read(edn('0 invoke write [1 2]', '1 invoke cas [1 [2 3]]', '2 invoke read [1 nil]')),
    ).toEqual(['0 1: write 2 unknown 1-', '1 1: cas 2>3 unknown 2-', '2 1: read  unknown 3-']);
  });

  test('are not assumed for a cas of [from to], which the option `keyed` rejects', () => {
    expect(read(edn('0 invoke cas [1 2]'))).toEqual(['0 cas 1>2 unknown 1-']);
    expect(read(edn('0 invoke cas [1 2]'), true)).toMatchInlineSnapshot(`
      [
        "1:48: the value of a cas must be a list of two: from and to",
      ]
    `);
  });

  test('are rejected if they are mixed with plain values', () => {
    expect(read(edn('0 invoke write [1 2]', '1 invoke write 2'))[0]).toMatchInlineSnapshot(
      `"1:47: the value of a write must be a number, a text, a keyword or nil; if values are pairs of a key and a value, all must be"`,
    );
    expect(read(edn('0 invoke write 2'), true)).toMatchInlineSnapshot(`
      [
        "1:47: expected a value of the form [key value]",
      ]
    `);
  });
});

describe('a malformed history is rejected with its line and column', () => {
  const json = (over: object): string =>
    JSON.stringify({ process: 0, type: 'invoke', f: 'read', ...over });
  test.each([
    '',
    ' \n',
    '{"process":0,"type":"inv',
    '{"process":0,\n"type":"invoke"',
    '{"process":0 "type":"invoke"}',
    '{"process" 0}',
    '{"process":01}',
    '{"process":0}}',
    '{:process 0, :type :invoke\n',
    '[{:process 0, :type :invoke, :f :read}',
    '{:process 0 :type]',
    '{:process}',
    `${'['.repeat(100)}`,
    '[] []',
    '5',
    'hello\nworld\n',
    '[5]',
    json({ process: 1.5 }),
    json({ type: 'begin' }),
    json({ f: 'add' }),
    json({ f: 'write' }),
    json({ f: 'cas', value: [1] }),
    json({ f: 'cas', value: [1, {}] }),
    `${json({})}\n${json({})}`,
    json({ type: 'ok' }),
    edn('0 invoke write 1', '0 ok read 1'),
    edn('0 invoke write 1', '0 ok write 2'),
    `${json({})}\n${json({ type: 'ok' })}`,
    `${json({ key: 'a' })}\n${json({ type: 'ok', key: 'b', value: 1 })}`,
    'INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok',
    'INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jep',
    'INFO  jepsen.util - 0\t:invoke\t:cas\t[1',
    'INFO  jepsen.util - 0\t:invoke\t:cas\n',
  ])('%j', (text) => {
    const [found] = read(text);
    expect(found).toMatchSnapshot();
  });
});
