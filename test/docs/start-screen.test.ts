// The report of `npm start`. test/install/readme.ts types that command in a fresh clone.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { folderWith, hostIn, whitewater } from '../cli/surroundings.ts';

const PASSES = 'cluster of 1\ntick until one leader\n';
const FAILS = 'cluster of 3\ncrash 0 1\neventually one leader within 30\n';

function cloneWith(readsScenario: string): string {
  return folderWith({
    'scenarios/elections/a.raft': PASSES + PASSES,
    'scenarios/elections/b.raft': PASSES,
    'scenarios/reads/a.raft': readsScenario,
    'scenarios/storage/a.raft': PASSES,
  });
}

async function npmStart(folder: string): Promise<{ status: number; out: string }> {
  const host = { ...hostIn(folder), isNpmStart: true };
  const status = await runCommandLine(['run', 'scenarios', '--edition', NEWEST_EDITION], host);
  return { status, out: host.out.text() };
}

test('prints a line for each topic, the total, and what to try next', async () => {
  const { status, out } = await npmStart(cloneWith(PASSES));
  expect(out).toMatchInlineSnapshot(`
    "✓ elections          3 passed
    ✓ reads              1 passed
    ✓ storage            1 passed
    5 passed on the built-in Raft  (4 files, default seed 1, <time>)

    Next, list the tests of a topic, find a planted bug, or open the playground:
      whitewater run scenarios/reconfiguration
      whitewater fuzz --bail --seed 4 --bug fixtures/bugs/joint-commit-single-config
      whitewater play
    "
  `);
  expect(status).toBe(0);
});

test('shows a failure as fully as `run` does, and exits with 1', async () => {
  const folder = cloneWith(FAILS);
  const { status, out } = await npmStart(folder);
  const usual = await whitewater(folder, ['run', 'scenarios', '--edition', NEWEST_EDITION]);
  const [report] = /^✗ [^]*^ +reproduce .*$/m.exec(usual.out)!;
  expect(out).toContain(report);
  expect(out).toMatch(/^✗ reads +0 passed, 1 failed$/m);
  expect(out).toMatch(/^4 passed, 1 failed /m);
  expect(out).not.toContain('Next');
  expect(status).toBe(1);
});

test('shows a syntax error, marks its topic, and exits with 2', async () => {
  const { status, out } = await npmStart(cloneWith('cluster of 1\nnonsense\n'));
  expect(out).toContain('a.raft:2:1: error');
  expect(out).toMatch(/^✗ reads +0 passed, 1 invalid$/m);
  expect(status).toBe(2);
});

test('passes on the arguments of its user', () => {
  const cwd = folderWith({
    'start.js': readFileSync('bin/start.js', 'utf8'),
    'whitewater.js': "console.log(process.argv.slice(2).join(' '))",
  });
  const { stdout } = spawnSync(process.execPath, ['start.js', '--json'], { cwd, encoding: 'utf8' });
  expect(stdout.trim()).toBe(`run scenarios --json`);
});
