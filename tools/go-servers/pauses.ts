// Tests pauses of goroutines. Each bug of pause-bugs.ts must fail its scenario, and random runs
// must find one of them, or with `whole` all, and shrink it to a scenario that names its place.
// The variant with a lock for each field must pass random runs.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { FIELD_LOCKS } from './field-locks.ts';
import { PAUSE_BUGS, WITH_PAUSE_BUGS } from './pause-bugs.ts';
import { buildProject, whitewater } from './project.ts';

const SAMPLED_BUG = 'leader-counts-unsynced';
const PAUSE = /pause (?:next )?goroutines? at /;
const SUITE_TEST = 'suite snapshots/restored-by-a-late-goroutine.raft --no-cause';

export function checkPauses(isWhole: boolean): void {
  const folder = resolve('.whitewater/go-servers/pause-bugs');
  buildProject(folder, WITH_PAUSE_BUGS);
  const files = PAUSE_BUGS.map(({ name, scenario }) => {
    const text = `cluster of 3; elect 0; tick 5; ${scenario}; tick 12\n`;
    writeFileSync(join(folder, `${name}.raft`), text.replaceAll('; ', '\n'));
    assert.match(whitewater(folder, `run ${name}.raft --no-cause`, name), /1 violated/);
    return `${name}.raft`;
  });
  whitewater(folder, `run ${files.join(' ')} --jobs 1`);
  assert.match(whitewater(folder, SUITE_TEST, 'snapshot-restored-later'), /Store differs/);
  whitewater(folder, SUITE_TEST);

  for (const { name, places, mayNeedNoPause = false } of PAUSE_BUGS) {
    if (!isWhole && name !== SAMPLED_BUG) continue;
    const line = `fuzz --seed 1 --runs 500 --bail --jobs 1 --no-cause --shrink-runs ${isWhole ? 1000 : 150}`;
    const report = whitewater(folder, `${line} --out out/${name}`, name);
    if (mayNeedNoPause && !PAUSE.test(report)) {
      // Without a place to go by, the saved test must pass once the bug is off.
      const saved = /out\/\S+\.raft/.exec(report)?.[0];
      assert(saved, report);
      whitewater(folder, `run ${saved}`);
    } else assert.match(report, new RegExp(PAUSE.source + places.source));
    console.log(`${name}: ${summaryOf(report)}`);
  }

  const correct = resolve('.whitewater/go-servers/field-locks');
  buildProject(correct, FIELD_LOCKS);
  const report = whitewater(correct, `fuzz --seed 1 --runs ${isWhole ? 500 : 10} --jobs 1`);
  console.log(`field-locks: ${summaryOf(report)}`);
}

function summaryOf(report: string): string {
  return /^.* runs? on server\.go.*/m.exec(report)?.[0] ?? '';
}
