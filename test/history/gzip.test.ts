// Histories that are compressed, by themselves, in the folders of runs, and on standard input.

import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import type { CommandHost } from '../../apps/system/common/host.ts';
import { folderWith, hostIn, whitewater } from '../cli/surroundings.ts';

const history = (files: Record<string, string | Uint8Array>, ...words: string[]) =>
  whitewater(folderWith(files), ['history', ...words]);
const EDN = '{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 1}\n';
const record = (ClientId: number, Op: string, Output: object) =>
  JSON.stringify({ ClientId, Input: { Op, Value: 1 }, Call: ClientId, Output, Return: ClientId });
const PUT = record(1, 'put', { Err: 'timeout' });
const GET = record(2, 'get', { Value: 1 });
const WHOLE = gzipSync(EDN);
const MEGABYTE = gzipSync(Buffer.alloc(1_000_000, ' '));

async function fromInput(bytes: Buffer) {
  const captured = hostIn(folderWith({}));
  const host: CommandHost = {
    ...captured,
    readInput: async (_, decode) => decode!(bytes, 'standard input'),
  };
  return { status: await runCommandLine(['history', '-'], host), out: captured.out.text() };
}

test('gzip is detected by its magic bytes, not by the file name, and concatenated members are read as one', async () => {
  const parts = Buffer.concat([gzipSync(EDN.slice(0, 50)), gzipSync(EDN.slice(50))]);
  const { out } = await history({ a: WHOLE, 'b.gz': EDN, c: parts }, 'a', 'b.gz', 'c');
  expect(out).toContain('0 linearizable, 3 not linearizable');
  expect((await fromInput(WHOLE)).status).toBe(1);
});

test('a Jepsen run with compressed files is one history', async () => {
  const run = { 'r/history.edn.gz': WHOLE, 'r/jepsen.log.gz': gzipSync('up'), 'r/n1/db.log': 'up' };
  expect((await history(run, 'r')).out).toContain('1 not linearizable  (1 file)');
});

test('an etcd report may mix plain and compressed files, and a file that exists in both forms counts once', async () => {
  const report = {
    'r/client-1/operations.json.gz': gzipSync(PUT),
    'r/client-2/operations.json': GET,
    'r/client-2/operations.json.gz': gzipSync(GET),
    'r/client-3/watch.json.gz': gzipSync('{}'),
  };
  expect((await history(report, 'r')).out).toMatchInlineSnapshot(`
    "✓ r: linearizable  (2 files, 2 operations, 1 unknown result, 1 key, 3 steps)
        ignored: files with watches (r/client-3/watch.json.gz:1)
    1 linearizable  (2 files)
    "
  `);
  expect(JSON.parse((await history(report, 'r', '--json')).out.split('\n')[0])).toMatchObject({
    operations: 2,
    unknownResults: 1,
    readsLeftOut: 0,
    ignored: [{ count: 1, file: 'r/client-3/watch.json.gz' }],
  });
});

test.each([
  ['cut off', WHOLE.subarray(0, 30)],
  ['cut off', WHOLE.subarray(0, -1)],
  ['damaged', Buffer.concat([WHOLE.subarray(0, -8), Buffer.alloc(8, 1)])],
  ['more than 10 MB', Buffer.concat(Array.from({ length: 5000 }, () => MEGABYTE))],
  ['tar archive', gzipSync(`${'\0'.repeat(257)}ustar`)],
])(
  'a bad gzip file is rejected with "%s": alone, in a folder and on standard input',
  async (words, bytes) => {
    const report = { 'r/client-1/operations.json.gz': bytes, 'r/client-2/operations.json': GET };
    const alone = await history({ 'h.gz': bytes }, 'h.gz');
    for (const { status, out } of [alone, await history(report, 'r'), await fromInput(bytes)]) {
      expect(out).toContain(words);
      expect(status).toBe(2);
      expect(out).not.toContain('not linearizable');
    }
    expect(alone.out).toMatchSnapshot();
  },
);

test('a .gz file of zero bytes is reported as cut off, not read as an empty history', async () => {
  const report = { 'r/client-1/operations.json.gz': '', 'r/client-2/operations.json': GET };
  expect((await history(report, 'r')).out).toContain('cut off');
});
