// After which ticks the JavaScript kit reads a server's view.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const KIT = new URL('../../adapters/javascript/kit/server.mjs', import.meta.url).href;

/** For each of four ticks of 30 ms, whether it has a view. A timer fires in the third. */
function viewsWith(expression: string): boolean[] {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-view-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const adapter = `import { connect } from '${KIT}';
    const about = { name: 'idle', electionMilliseconds: 300, heartbeatMilliseconds: 100, reads: 'log' };
    await connect(about, async () => {
      let term = 0;
      setTimeout(() => {}, 70);
      const view = () => ({ role: 'follower', term: ++term, vote: '', log: [], commit: ${expression} });
      return { view, put() {}, get() {} };
    });`;
  writeFileSync(join(folder, 'adapter.mjs'), adapter);
  const options = { electionTimeoutTicksMin: 10 };
  const start = { call: 'start', node: 1, id: 0, seed: 1, term: 0, vote: -1, entries: [] };
  const ticks = Array.from({ length: 4 }, () => ({ call: 'tick', nodes: [1], count: 1 }));
  const calls = [{ ...start, options, members: { voters: [0] } }, ...ticks];
  const input = calls.map((call) => `${JSON.stringify(call)}\n`).join('');
  const { stdout } = spawnSync(process.execPath, ['adapter.mjs'], { cwd: folder, input });
  const [, ...answers] = String(stdout).trim().split('\n');
  return answers.map((answer) => answer.includes('"raft"'));
}

test('a tick in which no timer fires reads no view', () => {
  expect(viewsWith('0')).toEqual([false, false, true, false]);
});

test.each(['Date.now()', 'new Date().getTime()', 'performance.now()', 'process.uptime()'])(
  'a view that reads %s is read after every tick',
  (clock) => {
    expect(viewsWith(`0 * ${clock}`)).toEqual([true, true, true, true]);
  },
);
