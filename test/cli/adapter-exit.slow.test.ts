// An adapter can write its files before it ends, however the command ends. One that is killed is replaced.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, AdapterFailure, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import { long } from '../setup/tier.ts';
import { start } from './built-command.ts';
import { folderWith } from './surroundings.ts';

describe.runIf(existsSync('/bin/sh'))('an adapter that needs a second to exit', () => {
  const WORKS = `"${process.execPath}" "${resolve('adapters/javascript/main.mjs')}"`;
  const NEVER_ANSWERS = 'cat >/dev/null';

  function started(line: string, program = WORKS) {
    const script = `echo $PPID >>guards\n${program}\nsleep 1\necho $PPID >>written\n`;
    const folder = folderWith({ 'slow.sh': script, guards: '', written: '' });
    const read = (file: string) => () =>
      (readFileSync(join(folder, file), 'utf8').match(/\d+/g) ?? [])
        .map(Number)
        .sort((a, b) => a - b);
    const command = start(folder, [...line.split(' '), '--adapter', '/bin/sh slow.sh']);
    return { ...command, guards: read('guards'), written: read('written') };
  }

  const until = (holds: () => boolean) => vi.waitUntil(holds, { timeout: 120_000 });

  test('has done so in each thread when the command ends', async () => {
    const { ended, guards, written } = started('suite commit/figure-8.raft -j 2');
    await ended;
    expect(guards().length).toBeGreaterThan(1);
    expect(written()).toEqual(guards());
  });

  long.test.each([
    ['SIGTERM', 'fuzz -j 1', WORKS, 2],
    ['SIGINT', 'fuzz -j 1', WORKS, 2],
    ['SIGTERM', 'suite -j 1', NEVER_ANSWERS, 1],
    ['SIGINT', 'suite -j 1', NEVER_ANSWERS, 1],
  ] as const)('has done so after %s to the group of `%s`', async (signal, line, program, count) => {
    const { child, ended, guards, written } = started(line, program);
    await until(() => guards().length >= count);
    child.kill(signal);
    for (const pid of guards()) if (!written().includes(pid)) process.kill(pid, signal);
    expect((await ended).status).toBe(130);
    expect(written()).toEqual(guards());
  });

  test('does so after the command was killed', async () => {
    const { child, guards, written } = started('suite -j 1', NEVER_ANSWERS);
    await until(() => guards().length > 0);
    child.kill('SIGKILL');
    await until(() => written().length > 0);
    expect(written()).toEqual(guards());
  });
});

describe('a killed adapter', () => {
  const [TEST] = parseFile('a.raft', 'cluster of 3\nelect 0\ncrash 1\nclient a\ntick 5\n').tests;

  function runWith(kills: number, at: Call['call'], isStopped = false) {
    let left = kills;
    const strike = (calls: readonly Call[]): void => {
      if (calls.some(({ call }) => call === at) && left-- > 0)
        throw Object.assign(new AdapterFailure('exited', 'killed'), { isKilled: true, isStopped });
    };
    const raft = new Adapter(() => {
      const inner = connectionTo(createAdapter);
      return {
        ...inner,
        call: (call) => (strike([call]), inner.call(call)),
        callAll: (calls) => (strike(calls), inner.callAll(calls)),
      };
    });
    return runTest(TEST, { raft });
  }

  test.each(['hello', 'start', 'step', 'tick', 'propose', 'stop'] as const)(
    'changes nothing in a run, at `%s`',
    (at) => expect(runWith(2, at)).toMatchObject({ verdict: 'passed', hash: runWith(0, at).hash }),
  );

  test('fails a run that kills it each time, and is not replaced after Ctrl-C', () => {
    for (const { failure } of [runWith(Infinity, 'propose'), runWith(2, 'propose', true)])
      expect([failure?.message, failure?.finding]).toEqual(['killed', undefined]);
  });
});
