// `whitewater history` for people and programs: verdicts, windows, errors and exit statuses.

import { cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { folderWith, hostIn } from './surroundings.ts';

interface Ended {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

/** Runs the command in a folder with the histories in `fixtures` and some other files. */
async function history(
  line: string,
  files: Readonly<Record<string, string | Uint8Array>> = {},
): Promise<Ended> {
  const folder = folderWith(files);
  mkdirSync(join(folder, 'given'), { recursive: true });
  cpSync('fixtures/histories', join(folder, 'given'), { recursive: true });
  const host = hostIn(folder);
  const status = await runCommandLine(['history', ...line.split(' ')], host);
  return { status, out: host.out.text(), err: host.err.text() };
}

describe('verdicts', () => {
  test('prints a line for each history in a folder, and the window of a violation', async () => {
    const { status, out } = await history('given');
    expect(status).toBe(1);
    expect(out).toMatchSnapshot();
  });

  test('checks each file once, even if it matches several arguments', async () => {
    const { status, out } = await history('given/*.edn given/keyed.edn');
    expect(status).toBe(0);
    expect(out).toMatchInlineSnapshot(`
      "✓ given/keyed.edn: linearizable  (4 operations, 2 keys, 3 steps)
      ✓ given/register.edn: linearizable  (4 operations, 1 unknown result, 1 key, 5 steps)
      2 linearizable  (2 files)
      "
    `);
  });

  test('an exhausted budget gives the verdict unknown, which is not a success', async () => {
    const { status, out } = await history('given/register.edn --budget 1');
    expect(status).toBe(1);
    expect(out).toMatchInlineSnapshot(`
      "? given/register.edn: unknown: the budget of 1 step ended  (4 operations, 1 unknown result, 1 key, 1 step)
      0 linearizable, 1 unknown  (1 file)
      "
    `);
  });

  test('--keyed reads every value as a pair', async () => {
    const line = '{"process":0,"type":"invoke","f":"cas","value":["k",["1","2"]]}\n';
    const read = '{"process":1,"type":"invoke","f":"read","value":null}\n';
    expect((await history('a.jsonl', { 'a.jsonl': line + read })).status).toBe(2);
    const keyed = await history('a.jsonl --keyed', { 'a.jsonl': line });
    expect(keyed.out).toContain('1 unknown result, 1 key');
  });
});

describe('mistakes', () => {
  const OPEN = '{:process 0 :type :invoke :f :read}\n';
  test.each([
    ['a file that is cut off', 'a.edn', `${OPEN}{:process 0`],
    ['a process that calls twice', 'a.edn', OPEN + OPEN],
    ['no text', 'a.edn', new Uint8Array([0, 1])],
    ['an empty file', 'a.log', ''],
  ])('%s is reported with its position and status 2', async (_, name, text) => {
    const { status, out } = await history(`${name} given/register.edn`, { [name]: text });
    expect(out).toMatchSnapshot();
    expect(status).toBe(2);
  });

  test.each(['', 'none.edn', 'empty', 'given --budget 0', 'given --budget many'])(
    '`%s` says what is wrong, and the status is 2',
    async (line) => {
      const folder = folderWith({ 'empty/a.raft': '' });
      mkdirSync(join(folder, 'given'));
      const host = hostIn(folder);
      const words = line === '' ? [] : line.split(' ');
      expect(await runCommandLine(['history', ...words], host)).toBe(2);
      expect(host.err.text()).toMatchSnapshot();
    },
  );

  test('invalid input determines the status, even with a violation in another file', async () => {
    const { status } = await history('given a.edn', { 'a.edn': '{' });
    expect(status).toBe(2);
  });

  test('an interruption ends the command with 130', async () => {
    const host = hostIn(folderWith({ 'a.edn': OPEN }));
    host.interrupt();
    expect(await runCommandLine(['history', 'a.edn'], host)).toBe(130);
  });
});

test('--json prints an object for each file, and a summary', async () => {
  const { out, status } = await history('given a.edn --json', { 'a.edn': '{' });
  const objects = out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
  expect(status).toBe(2);
  expect(objects.map(({ type, file, verdict }) => [type, file, verdict])).toEqual([
    ['history', 'given/flip-back.log', 'violated'],
    ['history', 'given/keyed.edn', 'linearizable'],
    ['history', 'given/register.edn', 'linearizable'],
    ['history', 'given/stale-read.jsonl', 'violated'],
    ['unreadable', 'a.edn', undefined],
    ['summary', undefined, undefined],
  ]);
  expect(objects[1]).toEqual({
    ...{ type: 'history', file: 'given/keyed.edn', verdict: 'linearizable' },
    ...{ operations: 4, keys: 2, steps: 3, unknownResults: 0, readsLeftOut: 0 },
  });
  expect(objects[3]).toMatchObject({
    window: {
      ...{ key: 'x', start: 'any', culprit: 1, minimal: true, unit: 'lines' },
      operations: [
        { process: 'c1', call: { kind: 'write', value: '5' }, invokedAt: 3, returnedAt: 5 },
        { process: 'c2', call: { kind: 'read' }, result: '4', invokedAt: 6, returnedAt: 8 },
      ],
    },
  });
  expect(objects[4]).toMatchObject({ line: 1, column: 1 });
  expect(objects[5]).toEqual({
    ...{ type: 'summary', files: 5, linearizable: 2, violated: 2, unknown: 0, unreadable: 1 },
    status: 2,
  });
});
