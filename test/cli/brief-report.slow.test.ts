// The default report of a failure has only what leads to the bug, and `--verbose` has the rest.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { folderWith, hostIn } from './surroundings.ts';

async function reportOf(lines: string, ...words: string[]): Promise<string> {
  const text = `edition 1.2\ncluster of 3\nelect 0\n${lines.replaceAll('; ', '\n')}\n`;
  const host = hostIn(folderWith({ 'a.raft': text }));
  expect(await runCommandLine(['run', 'a.raft', ...words], host)).toBe(1);
  return host.out.text();
}

const CUT = 'cut 0 -> 2; client foo; eventually 2 has committed foo within 5';

test('the report ends with its two commands, and then the cause', async () => {
  const report = await reportOf(CUT);
  expect(report).toMatch(/\n {2}view .*\n {2}reproduce .*\n {2}line 4 +cut 0 -> 2 {2}← cause\n/);
  expect(report).not.toMatch(/^ {2}(?:also|diverges|debug|failed) /m);
  expect(await reportOf(CUT, '--verbose')).toMatch(/ diverges [^]* debug /);
});

test('equal nodes share a row', async () => {
  expect(await reportOf('tick 9; check no leader')).toMatch(/^ {2}n1 n2 +follower /m);
});

test.each([
  ['chaos leader dies every 30 ticks; always one leader; tick 200', /kills itself \(line 4\)/],
  ['isolate 3; add 3 then promote; eventually 3 in voters within 200', /n3 is cut.*\(line 4\)/],
])('the timeline of `%s` gives a fault its own line', async (lines, step) => {
  expect(await reportOf(lines, '--verbose')).toMatch(step);
});

test('the README shows all of its replay, in 24 lines of 100 columns', () => {
  const [, shown] = /^\$ .* replay 4\.13 .*\n([^]*?)\n```/m.exec(
    readFileSync('README.md', 'utf8'),
  )!;
  const lines = shown.split('\n');
  expect(shown).not.toContain('…');
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});
