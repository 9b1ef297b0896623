// `npm run planted-libraries` with Go: a bug that cannot be planted is an error, and the others are still searched for.
// A lost catch is red.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const GOOD = readFileSync('fixtures/mutants/first/etcd-vote-not-loaded.json', 'utf8');

function mutants(
  bugs: Record<string, string>,
  options = ['--judge', 'runs', '--runs', '5', '--json'],
) {
  const folder = mkdtempSync(join(tmpdir(), 'mutants-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [id, text] of Object.entries(bugs)) writeFileSync(join(folder, `${id}.json`), text);
  const words = ['--bugs', folder, ...options];
  return spawnSync('npm', ['run', '-s', 'planted-libraries', '--', ...words], { encoding: 'utf8' });
}

const hasGo = spawnSync('go', ['version']).status === 0;

test.runIf(hasGo)('a broken bug is never found', () => {
  const { status, stdout } = mutants({
    good: GOOD,
    misplaced: GOOD.replace('GetVote', 'GetBallot'),
    mistyped: GOOD.replace('None', 'Nobody'),
  });
  const lines = stdout.trim().split('\n');
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { type: 'error', message: expect.stringMatching(/misplaced: .* occurs 0 times/) as string },
    { type: 'error', message: expect.stringMatching(/mistyped: .* undefined: Nobody/) as string },
    { type: 'verdict', id: 'good', found: { property: 'term-and-vote-monotone' } },
    { type: 'summary', bugs: 1, found: 1 },
  ]);
  expect(status).toBe(2);
});

test.runIf(hasGo)('a lost catch names the bug, its scenario and a command that shows it', () => {
  const { caught, ...bare } = JSON.parse(GOOD) as { caught: { scenario: string } };
  const bugs = {
    good: GOOD,
    harmless: GOOD.replace('None', 'state.GetVote()'),
    forgotten: JSON.stringify(bare),
    declared: JSON.stringify({ ...bare, neverCaught: 'A reason.' }),
  };
  const { status, stdout } = mutants(bugs, ['--replay']);
  expect(stdout.match(/(?<=^lost )\w+/gm)).toEqual(['forgotten', 'harmless']);
  expect(stdout).toContain('1 caught, 2 lost, 1 never caught');
  expect(status).toBe(1);
  const shown = spawnSync(/node bin.*/.exec(stdout)![0], { shell: true, encoding: 'utf8' });
  expect(shown.stdout).toContain(caught.scenario);
  expect(shown.status).toBe(0);
});
