// Standard error and the calls of an adapter, and adapters that log too much or never answer.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STDERR_FILE_HEADING } from '../../apps/system/files/output-mark.ts';
import { AdapterFailure } from '../../sim/protocol/index.ts';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { crashMessageIn } from '../../apps/system/adapter/standard-error.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { fuzzSession, localSetup } from './fuzz/local-workers.ts';
import { folderWith, hostIn, whitewater } from './surroundings.ts';
import { full } from '../setup/tier.ts';
import { lastLines, linesWith } from '../excerpts.ts';

const LOG = 'a line of the log\n'.repeat(200_000);
const PANIC = `panic: no entry 7\n${'a frame\n'.repeat(300)}`;
const ADAPTER = `
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
const hello = { protocol: 5, reports: [], name: 'odd', version: '1', can: [], options: [] };
for await (const line of createInterface({ input: process.stdin })) {
  const { call } = JSON.parse(line);
  if (call === 'start' && process.argv[2] === 'loop') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  if (call === 'tick') {
    const said = readFileSync(new URL('said.txt', import.meta.url));
    await new Promise((done) => process.stderr.write(said, done));
    process.exit(2);
  }
  if (call === 'start' && process.argv[2] === 'kit') {
    console.log(JSON.stringify({ adapterError: 'no field at grpc.go:7', inKit: true }));
    continue;
  }
  console.log(JSON.stringify(call === 'hello' ? hello : {}));
}
`;

function project(said = '', mode = '') {
  const folder = folderWith({
    'odd.mjs': ADAPTER,
    'said.txt': said,
    'a.raft': 'for $n in 1 2 3 4 5\ncluster of 1\ntick $n\n',
  });
  const program = join(folder, 'odd.mjs');
  const adapter = `"${process.execPath}" "${program}" ${mode}`;
  const run = (...words: string[]) =>
    whitewater(folder, ['run', '--no-cause', '--adapter', adapter, ...words]);
  return {
    folder,
    program,
    adapter,
    run,
    read: (name: string) => readFileSync(join(folder, name), 'utf8'),
  };
}

test('a report finds the panic between megabytes and a stack, and the file has everything', async () => {
  const { run, read } = project(LOG + PANIC);
  const { out } = await run('--bail', '--trace', '--verbose', '--stderr-out', 'all.log');
  expect(linesWith(out, /level|panic: no entry 7|--stderr-out/)).toMatchInlineSnapshot(`
    "  level     user-visible failure
      observed  panic: no entry 7
                  (this is a part of its standard error; to keep all of it, add --stderr-out stderr.log)"
  `);
  expect(out.length).toBeLessThan(5_000);
  // A second run has confirmed the failure.
  expect(read('all.log') === STDERR_FILE_HEADING + (LOG + PANIC).repeat(2)).toBe(true);
});

test('`check-adapter` has the option that its reports name', async () => {
  const { folder, adapter, read } = project(PANIC);
  const words = ['check-adapter', adapter, '-g', 'first tick', '--stderr-out', 'all.log'];
  expect((await whitewater(folder, words)).status).toBe(1);
  expect(read('all.log')).toContain(PANIC);
});

test('megabytes that nothing keeps get one warning', () => {
  const warnings: string[] = [];
  const onWarning = (text: string) => warnings.push(text);
  const adapter = new AdapterProcess([process.execPath, project(LOG).program], 60_000, undefined, {
    onWarning,
  });
  expect(() => adapter.call({ call: 'tick', nodes: [1], count: 1 })).toThrow('status 2');
  adapter.end();
  expect(warnings).toMatchInlineSnapshot(`
    [
      "the Raft or its adapter writes megabytes to standard error; lower its log level, or keep them with --stderr-out stderr.log",
    ]
  `);
});

test('megabytes in one answer get a warning, and in a panic they are cut off', () => {
  const warnings: string[] = [];
  const program = `process.stdin.on('data', () => console.log(JSON.stringify({ log: ['x'.repeat(3e6)] })))`;
  const adapter = new AdapterProcess([process.execPath, '-e', program], 60_000, undefined, {
    onWarning: (text) => warnings.push(text),
  });
  adapter.call({ call: 'stop', node: 1 });
  adapter.end();
  expect(warnings).toMatchInlineSnapshot(`
    [
      "an answer of the adapter has more than 1 MB; if it carries a log, lower the log level",
    ]
  `);
  expect(new AdapterFailure('panicked', LOG).message.slice(10_000)).toMatchInlineSnapshot(
    `"… (cut off; write long texts to standard error, and keep them with --stderr-out)"`,
  );
});

test.each([
  ['panic: no entry\n\ngoroutine 1 [running]:', 'no entry'],
  ["thread 'main' panicked at src/log.rs:1:2:\nno entry\nnote: run with", 'no entry'],
  ['Traceback (most recent call last):\n  File "a.py"\nKeyError: 7', 'KeyError: 7'],
  ['Exception in thread "main" java.io.IOException: gone\n\tat A', 'java.io.IOException: gone'],
  ['became leader', ''],
])('the reason in %j', (said, words) => {
  expect(crashMessageIn(said)).toBe(words);
});

test('saved calls are those of one run, and crash the adapter without Whitewater', async () => {
  const { run, read, program } = project(PANIC);
  expect((await run('--bail', '--calls-out', 'calls.jsonl')).err).toContain('< calls.jsonl');
  const input = read('calls.jsonl');
  expect(input.match(/(?<="call":")\w+/g)).toEqual(['hello', 'start', 'tick']);
  expect(spawnSync(process.execPath, [program], { input, encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: PANIC,
  });
});

test.each(['--calls-out', '--stderr-out'])(
  '%s needs an adapter and a place, and spares scenarios',
  async (option) => {
    const { folder, run } = project();
    expect((await whitewater(folder, ['run', option, 'x'])).err).toMatchSnapshot();
    expect((await run(option, 'none/x')).err).toMatchSnapshot();
    expect((await run(option, 'a.raft')).err).toMatchSnapshot();
  },
);

test('a panic in the kit is reported as the kit’s', async () => {
  const { out, status } = await project('', 'kit').run('--bail');
  expect(status).toBe(2);
  expect(out).toContain('Error in the kit');
  expect(out).toContain('no field at grpc.go:7');
});

full.test('run gives up on an adapter that loops', async () => {
  const { out, err, status } = await project('', 'loop').run(
    '--adapter-timeout',
    '0.05',
    '--trace',
  );
  expect(status).toBe(1);
  expect(lastLines(out)).toMatchInlineSnapshot(
    `"0 passed, 3 stalled, 2 not run on odd 1  (1 file, default seed 1, <time>)"`,
  );
  expect(out).toContain('--debugger');
  expect(err).toMatchInlineSnapshot(`
    "stopped early, because the adapter did not answer in 3 runs in a row
    "
  `);
});

full.test('so does a session', async () => {
  const { folder, adapter } = project('', 'loop');
  const setup = { ...localSetup(undefined, true), loadEngine };
  const { out, err, status } = await fuzzSession(
    hostIn(folder),
    { adapter, adapterTimeout: 0.05, jobs: 1, nodes: '1' },
    setup,
  );
  expect(status).toBe(1);
  expect(out).toContain('3 runs on odd 1: 3 without a result because the adapter timed out');
  expect(out).not.toMatch(/\d bug/);
  expect(err).toMatch(/^found in run 1\.0: [^]*\nstopped early, .* in 3 runs in a row\n$/);
});
