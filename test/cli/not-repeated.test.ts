// A failure that does not repeat is still a failure, with both results and the likely reason.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { BuiltLabAdapter } from '../../apps/cli/lab/build.ts';
import { LabSearch } from '../../apps/cli/lab/search.ts';
import { describeFinding } from '../../apps/cli/lab/story.ts';
import { ADAPTER_LAUNCHER, loadEngine } from '../../apps/engine/load.ts';
import { Attempt, parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { raftFile } from '../../integrations/vitest/runtime.ts';
import type { RaftFactory } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { reported } from '../lab/examples.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { objectsOf } from './odd-library.ts';
import { failureOf, folderWith, hostIn, resultOf, whitewater } from './surroundings.ts';

const TEXT = 'cluster of 3\ntick until one leader\ntick 5\n';
const BOTH_RESULTS = /the first run ended as violated .* the second ended as passed/s;
const REASON = /keeps\s+state\s+from\s+one\s+run/;
const SETTINGS = { seed: '1', trace: false };
const [TEST] = parseFile('a.raft', TEXT).tests;

/** The built-in Raft as a library whose term falls once in its life, as a static variable might cause. */
function slippingOnce(): () => RaftFactory {
  let hasSlipped = false;
  const slip = (_key: string, value: unknown): unknown => {
    if (hasSlipped || (value as { role?: string } | null)?.role !== 'leader') return value;
    hasSlipped = true;
    return { ...(value as object), term: 0 };
  };
  return () =>
    new Adapter(() =>
      connectionTo(() => {
        const answer = answerer();
        return (call) => JSON.parse(JSON.stringify(answer(call), slip)) as unknown;
      }),
    );
}

/** A folder with a test. For the rest of this test, every `--adapter` is that library. */
function folderOnSlippingLibrary(): string {
  const open = slippingOnce();
  const spy = vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(async () => open());
  onTestFinished(() => spy.mockRestore());
  withoutThreads();
  return folderWith({ 'a.raft': TEXT });
}

const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');

describe('a failure that does not repeat', () => {
  test.each([
    'run a.raft',
    'run a.raft --trace',
    'run a.raft --reporter junit',
    'run a.raft --reporter tap',
    'run a.raft --reporter markdown',
    'replay 1.0',
    'fuzz --runs 1',
    'fuzz --runs 1 --no-shrink --json',
    'fuzz --runs 1 --reporter markdown',
  ])('fails `%s`', async (line) => {
    const words = [...line.split(' '), '--adapter', 'slips'];
    const { status, out } = await whitewater(folderOnSlippingLibrary(), words);
    expect(status).toBe(1);
    expect(inOneLine(out)).toMatch(BOTH_RESULTS);
    expect(out).toMatch(REASON);
  });

  test('is a difference for --check-determinism', async () => {
    const words = ['run', 'a.raft', '--check-determinism', '--json', '--adapter', 'slips'];
    const ended = await whitewater(folderOnSlippingLibrary(), words);
    expect(objectsOf(ended).at(-1)).toMatchObject({ different: 1, status: 3 });
  });

  test('is a bug with both results in `lab`', async () => {
    const [raft, host] = [slippingOnce()(), hostIn('/')];
    const progress = { update: () => undefined, hide: () => undefined };
    const search = new LabSearch({ engine: await loadEngine(), raft, host, progress });
    await search.repeat(TEST, TEXT, 'old-term-obeyed', 0);
    const finding = await reported(search.found[0], raft);
    const built = { timing: { timeoutMs: 300 } } as BuiltLabAdapter;
    const said = describeFinding(finding, built, 5).happened.join(' ');
    expect([finding.level, finding.scenario]).toEqual(['bug', undefined]);
    expect(said).toMatch(BOTH_RESULTS);
    expect(said).toMatch(REASON);
  });

  test('fails in vitest', async () => {
    const folder = folderOnSlippingLibrary();
    const sources = [['a.raft', TEXT]] as const;
    const setup = { path: 'a.raft', sources, folder, seed: '1', limits: {}, adapter: 'slips' };
    const error = await raftFile(setup)
      .run(0, { meta: {} })
      .then(String, (thrown: Error) => inOneLine(thrown.message));
    expect(error).toMatch(BOTH_RESULTS);
    expect(error).toMatch(REASON);
  });

  test.each([false, true])('fails in the API, with trace %s, and cannot be listed', (trace) => {
    const { verdict, hash, failure } = runTest(TEST, { raft: slippingOnce()(), trace });
    expect(verdict).toBe('violated');
    expect(failure?.secondRun).toMatchObject({ verdict: 'passed' });
    expect(failure?.secondRun?.hash).not.toBe(hash);
    expect(failure?.observed).toMatch(BOTH_RESULTS);
    expect(failure?.finding).toBeUndefined();
  });
});

describe('the second run', () => {
  const raft = slippingOnce()();
  const attempt = (trace = false) => new Attempt((options) => options, { raft, trace });
  const failed = (more: Partial<TestResult> = {}): TestResult =>
    resultOf(TEST, SETTINGS, { verdict: 'failed', failure: failureOf(TEST), ...more });

  test('has a trace only if the first has none, and is short enough', () => {
    expect(attempt().repeat(failed())?.trace).toBe(true);
    expect(attempt(true).repeat(failed())?.trace).toBe(false);
    expect(attempt().repeat(failed({ ticks: 50_001 }))?.trace).toBe(false);
    expect(attempt().repeat(resultOf(TEST, SETTINGS))).toBeUndefined();
  });

  test('changes nothing if it is interrupted', () => {
    const second = resultOf(TEST, SETTINGS, { verdict: 'interrupted', hash: 'other' });
    expect(attempt().resultOf(failed(), second)).toEqual(failed());
  });

  test('blames the timeout if the adapter did not answer once', () => {
    const result = attempt().resultOf(failed({ verdict: 'stalled' }), resultOf(TEST, SETTINGS));
    expect(result.verdict).toBe('stalled');
    expect(result.failure?.why.join()).toContain('--adapter-timeout');
  });
});
