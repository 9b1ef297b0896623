// The kit for C, with the programs in adapters/c/tests. test/install/ builds the project of `init`.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { AdapterOutput } from '../../sim/protocol/messages.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';

const CAN_BUILD =
  existsSync('/usr/include/jansson.h') && spawnSync('cmake', ['--version']).status === 0;

let build = '';

type Answer = AdapterOutput & { ticks?: number; outputs?: Answer[] };

const start = (node: number, more = {}) => {
  return { call: 'start', node, id: node, seed: node, term: 0, vote: -1, verbose: true, ...more };
};
const script = (data: string, node = 0) => ({ call: 'propose', node, data });
const tick = (count: number) => ({ call: 'tick', nodes: [0], count });
const WRITTEN = { call: 'written', node: 0 };

/** The toy's answers to these calls, after the nodes 0 and 1 have started. */
function answersTo(...calls: object[]): Answer[] {
  const input = [start(0), start(1), ...calls].map((call) => `${JSON.stringify(call)}\n`).join('');
  const { stdout, stderr, status } = spawnSync(join(build, 'toy'), { input, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  const lines = stdout.trimEnd().split('\n');
  return lines.slice(2).map((line) => JSON.parse(line) as Answer);
}

const logOf = (answer: Answer) => answer.outputs?.at(0)?.log ?? answer.log ?? [];
const bodyOf = (answer: Answer) => answer.messages?.[0].body;

describe.runIf(CAN_BUILD)('the kit for C', () => {
  beforeAll(() => {
    build = mkdtempSync(join(tmpdir(), 'whitewater-c-'));
    execFileSync('cmake', ['-S', 'adapters/c/tests', '-B', build]);
    execFileSync('cmake', ['--build', build]);
  }, 600_000);
  afterAll(() => rmSync(build, { recursive: true, force: true }));

  test('its types hold every field and word of the protocol', () => {
    const { stderr, status } = spawnSync(join(build, 'samples'), ['adapters/samples.jsonl']);
    expect(String(stderr)).toMatch(/^\d{2,} samples\n$/);
    expect(status).toBe(0);
  });

  test('output and calls wait for a blocking write', () => {
    const [first, queued, second, last] = answersTo(
      script('store:1 store:2 send'),
      script('refuse'),
      WRITTEN,
      WRITTEN,
    );
    expect(first).toMatchObject({ write: { term: 1, vote: -1 }, status: { term: 2 } });
    expect(queued).toEqual({});
    expect(second).toEqual({ write: { term: 2, vote: -1, state: 'store:2' } });
    expect(last.messages).toHaveLength(1);
    expect(last.failed).toEqual([{ call: 'propose', request: 'refuse', why: 'not now ?' }]);
  });

  test('a node goes on during an asynchronous write, and both kinds end in order', () => {
    const [first, refused, blocking, earlier, later] = answersTo(
      script('async send'),
      script('refuse'),
      script('store:1 send'),
      WRITTEN,
      WRITTEN,
    );
    expect(Object.keys(first)).toEqual(['write', 'messages']);
    expect(refused).toEqual({ refused: 'not now ?' });
    expect(Object.keys(blocking)).toEqual(['write', 'status']);
    expect(earlier).toEqual({});
    expect(later).toMatchObject({ messages: [{ to: 1 }], log: ['durable at 0'] });
  });

  test('an operation returns after its writes, or later if it is deferred', () => {
    const operate = (name: string) => ({ call: 'operate', node: 0, name, value: 0, request: name });
    const calls = [operate('store refuse'), operate('cancel'), WRITTEN, operate('defer')];
    expect(answersTo(...calls, script('return')).map(({ returned }) => returned)).toEqual([
      undefined,
      undefined,
      [{ request: 'store refuse', error: 'not now ?' }, { request: 'cancel' }],
      undefined,
      [{ request: 'defer' }],
    ]);
  });

  test('a violation has the frames of the adapter', () => {
    const frames = [{ function: 'run_word' }, { function: 'on_call' }];
    expect(answersTo(script('violate:3'))[0].violations).toMatchObject([
      { rule: 'in-order', message: 'got 3', frames },
    ]);
  });

  test('a second asynchronous write takes the next answer', () => {
    const answers = answersTo(script('async:1 async:2'), tick(5), WRITTEN, WRITTEN, WRITTEN);
    expect(answers[0].write?.term).toBe(1);
    expect(answers[1]).toMatchObject({ ticks: 1, outputs: [{ write: { term: 2 } }] });
    expect(answers.slice(2).map(logOf)).toEqual([['durable at 100'], ['durable at 100'], []]);
  });

  test('timers run in order at their own times, unless they are cancelled', () => {
    const answers = answersTo(script('after:270 after:210 after:0 after:50 cancel'), tick(9));
    expect(answers.map(logOf)).toEqual([
      ['cancelled at 0', 'timer at 0'],
      ['timer at 210', 'timer at 270'],
    ]);
    expect(answers[1].ticks).toBe(3);
  });

  test('the clock runs during a blocking write, and timers wait', () => {
    const answers = answersTo(script('after:100 store:1'), tick(4), WRITTEN);
    expect(answers.map(logOf)).toEqual([[], [], ['timer at 400']]);
  });

  test('a request is served once, and ends once: by its response, its timeout or its loss', () => {
    const ask = script('request:250');
    const request = bodyOf(answersTo(ask)[0]);
    const deliver = { call: 'step', node: 1, body: request };
    const [served, repeated] = answersTo(deliver, deliver);
    expect([served.log, repeated]).toEqual([['AP8= from 0'], {}]);
    const respond = { call: 'step', node: 0, body: bodyOf(served) };
    const logsAfter = (...calls: object[]) => answersTo(ask, ...calls).flatMap(logOf);
    expect(logsAfter(respond, respond, tick(9))).toEqual([`${btoa('pong')} at 0`]);
    expect(logsAfter(tick(9), respond)).toEqual(['no response at 250']);
    expect(logsAfter({ call: 'lost', node: 0, body: request }, tick(9))).toEqual([
      'no response at 0',
    ]);
    const afterRestart = [start(2, { id: 0 }), script('request', 2), { ...respond, node: 2 }];
    expect(logsAfter({ call: 'stop', node: 0 }, ...afterRestart)).toEqual([]);
  });

  test('each node has its own clocks and random numbers, which follow from its seed', () => {
    const [zero, one, , again] = answersTo(
      script('draw'),
      script('draw', 1),
      start(2, { seed: 0 }),
      script('draw', 2),
    ).map((answer) => logOf(answer).join().split(' '));
    expect(again).toEqual(zero);
    expect(zero.filter((value, at) => value !== one[at])).toHaveLength(3);
    expect(answersTo(tick(2), script('clock'), script('clock', 1)).flatMap(logOf)).toEqual([
      '1000200000000',
      '1000000000000',
    ]);
  });

  test.each([
    ['assert', 'assertion failed: deed != "assert"', 'library::act'],
    ['abort', 'SIGABRT (abort)', 'library::act'],
    ['exit', 'exit(3) was called', 'library::act'],
    ['segfault', 'SIGSEGV (segmentation fault)', 'library::act'],
    ['overflow', 'SIGSEGV (segmentation fault)', 'library::recurse'],
    ['throw', 'uncaught exception: no such entry', 'library::act'],
    ['use-after-free', 'AddressSanitizer: heap-use-after-free', 'library::act'],
  ])('%s is a panic with the library’s stack', (deed, message, site) => {
    const [{ panic, stacks = [] }] = answersTo(script(deed));
    const [{ at, frames }] = stacks;
    expect(panic).toBe(`${message} at library.cpp:${frames[0].line}`);
    expect([at, frames[0].function]).toEqual(['panic', site]);
    expect(new Set(frames.map(({ file }) => file))).toEqual(
      new Set([resolve('adapters/c/tests/library.cpp')]),
    );
  });

  test.each(sampleOf(['segfault', 'exit', 'use-after-free'], 1))(
    'a run that ends in %s shrinks',
    async (deed) => {
      const folder = folderWith({});
      const adapter = ['--adapter', `env DEED=${deed} ${build}/faulty`, '--no-cause'];
      const limits = '--seed 1 --runs 1 --jobs 1 --shrink-runs 3'.split(' ');
      expect((await whitewater(folder, ['fuzz', ...adapter, ...limits])).status).toBe(1);
      const saved = readdirSync(join(folder, 'whitewater-out'), { recursive: true }).map(String);
      const shrunk = saved.find((file) => /(?<!\.plan)\.raft$/.test(file)) ?? '';
      const { out } = await whitewater(folder, [
        'run',
        `whitewater-out/${shrunk}`,
        ...adapter,
        '--json',
      ]);
      expect(out).toContain('"site":"library::act"');
      expect(out).toMatch(/n\d panics/);
    },
  );

  test.each([
    ['mistake', /^SIGABRT \(abort\) at toy\.cpp:\d+$/],
    ['inline-mistake', /^SIGABRT \(abort\) at toy\.cpp:\d+$/],
    ['thread', /^the kit does not control threads, .* at library\.cpp:\d+$/],
    ['socket', /^the kit does not control sockets, .* at library\.cpp:\d+$/],
  ])('%s is an error of the adapter', (deed, message) => {
    expect(answersTo(script(deed))[0].adapterError).toMatch(message);
  });

  test('a library may give up at a storage error, but neither later nor by a segfault', () => {
    const fail = { call: 'failStorage', node: 0, access: 'write' };
    const [, stopped, other] = answersTo(fail, script('access exit'), script('access', 1));
    expect([stopped.stopped, other.log]).toEqual([expect.stringMatching(/^exit/), ['works at 0']]);
    expect(answersTo(fail, script('access'), script('exit'))[2].panic).toMatch(/^exit/);
    expect(answersTo(fail, script('access segfault'))[1].panic).toMatch(/^SIGSEGV/);
  });

  test('an error of a start fails one access of its kind, and is reported', () => {
    const failing = [{ access: 'load' }];
    const [, { log, raised }] = answersTo(start(2, { failing }), script('access load load', 2));
    expect([log, raised]).toEqual([['works at 0', 'fails at 0', 'works at 0'], failing]);
  });

  test('a late error is raised once its write has ended', () => {
    const fail = { call: 'failStorage', node: 0, access: 'write', when: 'stored' };
    const [, early, late] = answersTo(fail, script('access late'), WRITTEN);
    expect([early.log, early.raised]).toEqual([['works at 0'], undefined]);
    expect(late.raised).toEqual([{ access: 'write' }]);
  });

  test('a library may print or refuse to start, but not run timers for ever', () => {
    expect(answersTo(script('print'), start(2, { joins: true }), script('spin'))).toEqual([
      {},
      { refused: 'it cannot join' },
      { panic: 'the node runs 100000 timers within one tick, and never waits' },
    ]);
  });
});
