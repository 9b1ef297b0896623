// Files as other systems save and name them: other encodings, other line ends, capitals and brackets.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { decodeFileText, decodeForeignText } from '../../apps/system/files/read.ts';
import { readTrace } from '../../apps/page-data/index.ts';
import { fuzz, newProgress, released, VERSION } from '../stored/samples.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { long } from '../setup/tier.ts';

const GOOD = 'test "größer 🌊"\ncluster of 1\n';
const little = (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le');
const ENCODINGS: [string, (text: string) => Buffer][] = [
  ['UTF-16LE', little],
  ['UTF-16BE', (text) => little(text).swap16()],
  ['UTF-8 with a mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['CRLF', (text) => Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['CR', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
];

describe.each(ENCODINGS)('in %s', (_, encode) => {
  test('a scenario and the file that it uses run', async () => {
    const folder = folderWith({
      'a.raft': encode(`use "lib.txt"\n${GOOD}pause-a-bit\n`),
      'lib.txt': encode('define pause-a-bit\n  tick 3\nend\n'),
    });
    const { status, out } = await whitewater(folder, ['run', 'a.raft']);
    expect([status, out]).toEqual([0, expect.stringContaining('größer 🌊')]);
  });

  test('a trace has the same events', async () => {
    const text = released('failing.trace.jsonl');
    const read = (bytes: Buffer) =>
      readTrace(new Blob([Uint8Array.from(bytes)]).stream(), '', VERSION);
    expect(await read(encode(text))).toEqual(await read(Buffer.from(text)));
  });
});

long.test('a session goes on from a progress file in UTF-16', async () => {
  const { name, text } = await newProgress();
  expect((await fuzz(folderWith({ [name]: little(text) }), { runs: 32 })).status).toBe(0);
});

test.each([
  Buffer.from(GOOD, 'utf16le'),
  little(GOOD).subarray(0, 9),
  Buffer.from('# a\n# größer\n', 'latin1'),
])('other bytes are refused with their cause: %#', (bytes) => {
  const read = decodeFileText(bytes, 'a');
  expect(read.ok).toBe(false);
  expect(read).toMatchSnapshot();
});

test('a foreign byte does not change the characters around it', () => {
  const bytes = Buffer.concat([Buffer.from('ä🌊'), Buffer.from('©\xff', 'latin1')]);
  expect(decodeForeignText(bytes, 'a')).toEqual({ ok: true, text: 'ä🌊\uFFFD\uFFFD' });
});

test('a search finds endings in capitals', async () => {
  const folder = folderWith({ 'a.raft': GOOD, 'sub/U.RAFT': GOOD, 'V.Raft': GOOD });
  expect((await whitewater(folder, ['run'])).out).toMatchInlineSnapshot(`
    "✓     20 ticks  seed 1   92336f06bab734c8  V.Raft  größer 🌊
    ✓     20 ticks  seed 1   92336f06bab734c8  a.raft  größer 🌊
    ✓     20 ticks  seed 1   92336f06bab734c8  sub/U.RAFT  größer 🌊

    3 passed on the built-in Raft  (3 files, default seed 1, <time>)
    "
  `);
});

test.each([
  ['my [a] (1)/*.raft', 'my [a] (1)/t.raft'],
  ['./my [a] (1)/**/*.raft', 'my [a] (1)/t.raft'],
  ['*/copy (2)/*.raft', 'b/copy (2)/t.raft'],
  ['[bc]/u*.raft', 'b/u [x].raft'],
  ['b/* [x].raft', 'b/u [x].raft'],
  ['{x}/*.raft', '{x}/t.raft'],
])('the glob %s finds %s', async (glob, file) => {
  const names = ['my [a] (1)/t', 'my a 1/t', 'b/copy (2)/t', 'b/u [x]', '{x}/t'];
  const folder = folderWith(
    Object.fromEntries(names.map((name) => [`${name}.raft`, 'cluster  of 1\n'])),
  );
  for (const typed of [glob, join(folder, glob)])
    expect((await whitewater(folder, ['fmt', '--check', typed])).out).toBe(`${file}\n`);
});

test('fmt accepts CRLF, and keeps it', async () => {
  const folder = folderWith({ 'a.raft': 'cluster of 1\r\ntick 3\r\n' });
  const path = join(folder, 'a.raft');
  expect((await whitewater(folder, ['fmt', '--check', 'a.raft'])).status).toBe(0);
  writeFileSync(path, 'cluster  of 1\r\ntick 3\n');
  await whitewater(folder, ['fmt', 'a.raft']);
  expect(readFileSync(path, 'utf8')).toBe('cluster of 1\r\ntick 3\r\n');
});
