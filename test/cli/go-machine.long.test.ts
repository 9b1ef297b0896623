// A raft.FSM in Go, from `init` to its reports. fixtures/go-machines has a queue with legal habits and with bugs.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { loadMachineProgram } from '../../apps/engine/machine-program.ts';
import { runCommandLine } from '../../apps/cli/program.ts';
import { LonePass } from '../../fuzz/index.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { findingOfError } from '../../sim/index.ts';
import { blocksOf } from '../../tools/docs/pages.ts';
import { assertShown, commandsOf } from '../docs/transcripts.ts';
import { hostIn } from './surroundings.ts';

const EXAMPLE = 'examples/go-application';
const PROGRAM = 'whitewater-adapter/bin/machine';
const root = mkdtempSync(join(tmpdir(), 'whitewater-'));
const queue = join(root, 'queue');

async function whitewater(folder: string, ...words: string[]) {
  const host = hostIn(folder, { columns: 100 });
  const status = await runCommandLine(words, host);
  const out = host.out.text();
  return { status, out, text: `${out}${host.err.text()}`.replace(/\s+/g, ' ') };
}

/** Copies a module without its file for Whitewater, and runs `init` there. */
async function initialized(source: string, folder: string, file: string) {
  const filter = (path: string) => !/whitewater(\.go)?$/.test(path.slice(source.length));
  cpSync(source, folder, { recursive: true, filter });
  const { status, out } = await whitewater(folder, 'init');
  expect(status).toBe(0);
  return { output: out, fillIn: () => cpSync(join(source, file), join(folder, file)) };
}

function build(folder: string): void {
  const project = readFileSync(join(folder, 'whitewater.config.json'), 'utf8');
  const [go, ...words] = (JSON.parse(project) as { build: string }).build.split(' ');
  execFileSync(go, words, { cwd: folder });
}

beforeAll(async () => {
  // With this flag, the builds of all folders share Go's cache.
  process.env['GOFLAGS'] = `${process.env['GOFLAGS'] ?? ''} -trimpath`;
  (await initialized('fixtures/go-machines', queue, 'whitewater.go')).fillIn();
  build(queue);
}, 600_000);
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(root, { recursive: true }));

function machineWith(habits: string, folder = queue) {
  vi.stubEnv('HABITS', habits);
  const loaded = loadMachineProgram({ line: 1 }, PROGRAM, {}, folder);
  return { ...loaded, [Symbol.dispose]: () => loaded.process.dispose() };
}

/** The first trials of a session, which have about 300 commands. */
function opening({ name, options }: ReturnType<typeof machineWith>, seed = '1') {
  const spec = { seed: `${seed}.0`, profile: 'everything', overrides: {}, service: name } as const;
  const pass = LonePass.of(spec, options)!;
  for (let trial = 0; trial < 12 && pass.failure === undefined; trial++) pass.advance();
  return pass;
}

test.each([
  ['', 'JSON with private fields in its answers'],
  ['no-state', 'JSON, and no State'],
  ['ticker', 'a goroutine that never ends'],
  ['gob', 'snapshots whose bytes differ for equal states'],
  ['keeps-lock', 'a snapshot that keeps a lock until its release'],
  ['batches', 'ApplyBatch'],
  ['global per-node', 'its state in a package variable'],
  ['own-file', 'a file in its folder'],
])('a correct machine passes (%s): %s', (habits) => {
  using machine = machineWith(habits);
  const pass = opening(machine);
  expect(pass.failure?.error).toBeUndefined();
  const { alone, commands, sometimes } = pass.tally(undefined);
  expect(alone?.commands).toBeGreaterThan(200);
  expect(alone?.damaged).toBe(0);
  expect(commands['pop'].mismatch).toBeGreaterThan(0);
  expect(sometimes).toEqual({ 'three jobs wait': 1 });
});

test.each([
  ['drops-field', 'loses-state', /Pushes is 0 on that copy/],
  ['restores-nothing no-state', 'loses-state', /Waiting.j\d is absent on that copy/],
  ['merges', 'keeps-old-state', /Waiting.j\d is \d on that copy/],
  ['shares-map', 'snapshot-changes', /Waiting.j\d is \d instead of absent/],
  ['shares-map gob', 'snapshot-changes', /Snapshot must copy/],
  ['clock', 'not-deterministic', /reads the clock at main.\(\*queue\).push .*queue.go:\d+/],
  ['random', 'not-deterministic', /draws a random number at main.\(\*queue\).push/],
  ['map-order', 'not-deterministic', /ranges over a map at main.\(\*queue\).pop/],
  ['expires', 'not-deterministic', /Waiting/],
  ['global', 'unequal-start', /a later one starts with/],
  ['panics', 'throws', /it panics at main.\(\*queue\).misbehave/],
  ['exits', 'throws', /it exits at main.\(\*queue\).misbehave/],
  ['no-snapshot', 'throws', /neither a snapshot nor an error/],
  ['deadlocks', 'hangs', /it waits at main.\(\*queue\).misbehave/],
  ['loops', 'hangs', /it was at main.\(\*queue\).misbehave/],
  ['batches skips-repeats', 'batch-differs', /in the batch of \d/],
  ['batches any-type', 'throws', /on the first entry of the log/],
  ['newest', 'invariant', /j\d overtakes j\d/],
])('the bug %s breaks the rule %s', (habits, rule, words) => {
  using machine = machineWith(habits);
  const { error } = opening(machine).failure ?? {};
  expect(findingOfError(error)?.rule).toBe(rule);
  expect(`${(error as Error).message} ${JSON.stringify(error)}`).toMatch(words);
});

test.each([
  ['gob no-state', 'give onraft.Machine a State'],
  ['counts-draws', 'Command is not deterministic'],
])('with %s, the report blames no rule, and says: %s', (habits, words) => {
  using machine = machineWith(habits);
  const { error } = opening(machine).failure ?? {};
  expect((error as Error).message).toContain(words);
  expect(findingOfError(error)).toBeUndefined();
});

test.each(['no-snapshot', 'batches any-type'])(
  '%s shows in an empty machine, and fails a test',
  (habits) => {
    const [written] = parseFile('a.raft', `cluster of 1\nclient 1 sends '{"Op":"pop"}'\n`).tests;
    using machine = machineWith(habits);
    const { failure } = runTest(written, machine.options);
    expect(failure).toMatchObject({ finding: { rule: 'throws' }, span: { line: 2 } });
  },
);

test('the hash of a run that passes follows from its answers', () => {
  using machine = machineWith('');
  const [one, again, other] = ['1', '1', '2'].map((seed) => opening(machine, seed).hash);
  expect(one).toMatch(/^[0-9a-f]{16}$/);
  expect(again).toBe(one);
  expect(other).not.toBe(one);
});

test('a machine that writes to a real path leaves the real file alone', () => {
  const file = join(root, 'precious');
  writeFileSync(file, 'mine');
  vi.stubEnv('REAL_FILE', file);
  using machine = machineWith('real-file');
  expect(opening(machine).tally(undefined).commands['push'].done).toBeGreaterThan(0);
  expect(readFileSync(file, 'utf8')).toBe('mine');
});

test('a written test runs on a cluster, with a snapshot for a node that was down', () => {
  const push = (job: string) => `client 1 sends '{"Op":"push","Job":"${job}"}'`;
  const lines = ['cluster of 3', 'elect 0', 'crash 2', push('a'), push('b'), 'settle', 'compact 0'];
  const ending = ['restart 2', `client 1 sends '{"Op":"pop"}'`, 'tick 40'];
  const check = `check client 1 got '{"job":"a","err":null}'`;
  const [written] = parseFile('a.raft', [...lines, ...ending, check, ''].join('\n')).tests;
  using machine = machineWith('gob');
  const result = runTest(written, machine.options);
  expect(result.failure?.message).toBeUndefined();
  expect(result.gaps?.map(({ code }) => code)).toContain('service/application');
});

test('the saved test of a bug in the order of a map fails with every seed, and passes after the fix', async () => {
  vi.stubEnv('HABITS', 'map-order');
  const found = await whitewater(queue, 'fuzz', '--jobs', '1');
  expect(found.text).toContain('not deterministic');
  expect(found.status).toBe(1);
  const saved = readdirSync(join(queue, 'whitewater-out')).filter((name) =>
    /[^n]\.raft$/.test(name),
  );
  const text = readFileSync(join(queue, 'whitewater-out', saved[0]), 'utf8');
  const [written] = parseFile('saved.raft', text).tests;
  const verdicts = (habits: string) => {
    using machine = machineWith(habits);
    const seeds = ['1', '2', '3', '4', '5', '6', '7', '8'];
    return new Set(seeds.map((seed) => runTest(written, { ...machine.options, seed }).verdict));
  };
  expect(verdicts('map-order')).toEqual(new Set(['violated']));
  expect(verdicts('')).toEqual(new Set(['passed']));
});

test('the guide leads from `init` to a bug, and its code is that of the example', async () => {
  const blocks = blocksOf('docs/testing-your-application.md');
  const [init, fuzz] = blocks.flatMap(({ language, text }) =>
    language === 'console' ? commandsOf(text) : [],
  );
  const example = readFileSync(`${EXAMPLE}/locks/whitewater.go`, 'utf8');
  for (const { text } of blocks.filter(({ language }) => language === 'go'))
    for (const line of text.split('\n')) expect(example).toContain(line.trim());
  const folder = join(root, 'locks');
  const { output, fillIn } = await initialized(EXAMPLE, folder, 'locks/whitewater.go');
  assertShown(init.shown, output);
  const unfilled = await whitewater(folder, 'fuzz');
  expect(unfilled.status).toBe(2);
  expect(unfilled.text).toMatch(/New panics: return a new machine here, at .*whitewater.go:\d+/);

  fillIn();
  build(folder);
  {
    using machine = machineWith('', folder);
    const pass = opening(machine);
    expect(pass.failure?.error).toBeUndefined();
    expect(pass.tally(undefined).commands['release'].done).toBeGreaterThan(0);
  }
  // The user's own build sees nothing of the kit.
  execFileSync('go', ['vet', './...'], { cwd: folder });

  const diff = blocks.find(({ language }) => language === 'diff')!;
  const [right, wrong] = diff.text.split('\n').map((line) => line.slice(1));
  const file = join(folder, diff.word);
  writeFileSync(file, readFileSync(file, 'utf8').replace(right, wrong));
  const found = await whitewater(folder, 'fuzz', '--jobs', '1');
  assertShown(fuzz.shown, found.out);
  expect(found.status).toBe(1);
}, 600_000);
