// Adapters work alike on named pipes, and where there is no mkfifo.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { runProcess } from './built-command.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { type Ended, folderWith, whitewater } from './surroundings.ts';
import { long } from '../setup/tier.ts';

const TICK = { call: 'tick' as const, nodes: [0], count: 1 };
const NEVER = 1e9;

/** An adapter that runs `onLine` for each call. */
function started(onLine: string): AdapterProcess {
  const code = `require('readline').createInterface({ input: process.stdin })
    .on('line', (line) => { ${onLine} })`;
  return new AdapterProcess([process.execPath, '-e', code], NEVER);
}

describe.each(['with', 'without'])('%s mkfifo', (way) => {
  beforeEach(() => void (way === 'without' && vi.stubEnv('PATH', '')));
  afterEach(() => vi.unstubAllEnvs());

  test('answers come in order, also if they are long', () => {
    const adapter = started(
      'const { count } = JSON.parse(line); console.log(`{"ticks":${count}${" ".repeat(1e5)}}`)',
    );
    const calls = Array.from({ length: 10 }, (_, at) => ({ ...TICK, count: at + 1 }));
    expect(adapter.callAll(calls)).toEqual(calls.map(({ count }) => ({ ticks: count })));
    adapter.end();
  });

  test('an adapter that ignores the end of its input is ended', () => {
    const file = join(folderWith({}), 'pid');
    const adapter = started(
      `require('fs').writeFileSync(${JSON.stringify(file)}, String(process.pid));
       console.error('still here'); console.log('{"ticks":1}'); setInterval(() => {}, 1000)`,
    );
    adapter.call(TICK);
    expect(adapter.end()).toBe('still here');
    expect(() => process.kill(Number(readFileSync(file, 'utf8')), 0)).toThrow('ESRCH');
  });

  test.each(['process.exit(3)', 'for (;;) require("fs").writeSync(1, "x".repeat(4096))'])(
    '`%s` is reported',
    (onLine) => {
      const adapter = started(onLine);
      expect(() => adapter.call(TICK)).toThrowErrorMatchingSnapshot();
      adapter.end();
    },
  );

  test('a missing program is named', () => {
    const adapter = new AdapterProcess(['./none'], NEVER);
    expect(() => adapter.call(TICK)).toThrowErrorMatchingInlineSnapshot(
      `[Error: there is no program ./none]`,
    );
    adapter.end();
  });
});

long.test('the threads of a session make the same runs without mkfifo', async () => {
  const adapter = `"${process.execPath}" "${join(process.cwd(), 'adapters/javascript/main.mjs')}"`;
  const words = [
    ...'fuzz --runs 1 --ticks 10 --nodes 2 --jobs 1 --json --adapter'.split(' '),
    adapter,
  ];
  const hashOf = ({ out, err, status }: Ended): string => {
    expect(status, out + err).toBe(0);
    return /"hash":"\w+"/.exec(out)![0];
  };
  const relayed = await runProcess(folderWith({}), words, { PATH: '' });
  withoutThreads();
  expect(hashOf(relayed)).toBe(hashOf(await whitewater(folderWith({}), words)));
});
