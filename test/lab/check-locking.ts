// Runs the default `whitewater lab` on each locking bug alone: check-locking.ts FOLDER [BUG | FILE.patch]…
// Without names, it takes all of locking-bugs.ts. A patch is for fixtures/lab/course, with -p1.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FindingReportItem, LabReportItem } from '../../apps/cli/lab/report.ts';
import { type Change, CHANGES } from './changes.ts';
import { layOut } from './course.ts';
import { LOCKING_BUGS } from './locking-bugs.ts';

const LINES_MAX = 15;
const COMMAND = fileURLToPath(new URL('../../bin/whitewater.js', import.meta.url));

function findingsOf(bug: string, folder: string): FindingReportItem[] {
  const isPatch = !(bug in CHANGES);
  const patch = isPatch ? readFileSync(bug) : undefined;
  for (const made of ['src', 'whitewater-out'])
    rmSync(join(folder, made), { recursive: true, force: true });
  layOut(folder, '2025', isPatch ? [] : [bug as Change]);
  if (isPatch) execFileSync('patch', ['-p1'], { cwd: folder, input: patch });
  const words = [COMMAND, 'lab', folder, '--json'];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' });
  if (status !== 0 && status !== 1) throw new Error(`lab could not test ${bug}:\n${stderr}`);
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as LabReportItem)
    .filter((item): item is FindingReportItem => item.type === 'finding' && item.level === 'bug');
}

/** Whether the first finding, which a student reads first, has a short scenario. */
function check(bug: string, home: string): boolean {
  const findings = findingsOf(bug, join(home, basename(bug)));
  const lines = findings.at(0)?.scenario.length ?? 0;
  const isFound = lines > 0 && lines <= LINES_MAX;
  const details = findings.map(
    ({ id, runs, scenario }) => `${id} (${runs} runs, ${scenario.length} lines)`,
  );
  console.log(`${isFound ? '✓' : '✗'} ${bug}: ${details.join(', ') || 'not found'}`);
  return isFound;
}

if (process.argv.length < 3) {
  console.error('usage: check-locking.ts FOLDER [BUG | FILE.patch]…');
  process.exitCode = 2;
} else {
  const [home, ...named] = process.argv.slice(2);
  const bugs = named.length > 0 ? named : Object.keys(LOCKING_BUGS);
  const found = bugs.filter((bug) => check(bug, home)).length;
  console.log(`Found ${found} of ${bugs.length}, each in at most ${LINES_MAX} lines.`);
  process.exitCode = found === bugs.length ? 0 : 1;
}
