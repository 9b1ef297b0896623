// Tests the Go kit's RPCs on one correct Raft with each transport:
//
//   npm run go-servers -- [--whole] [--runs N] [VARIANT... | pauses | habits | calm | posix]
//
// Each variant must pass a few tests, or with --whole the suite, and some random runs. A new process must
// give the same hashes, and its planted bugs must be red. The projects stay in .whitewater/go-servers.
// `pauses`, `habits`, `calm` and `posix` are no variants: see pauses.ts, habits.ts, calm-bugs.ts and posix.ts.

import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { checkCalmBugs } from './calm-bugs.ts';
import { checkHabits } from './habits.ts';
import { checkPauses } from './pauses.ts';
import { checkPosixCause } from './posix.ts';
import { buildProject, FIXTURES, simgo, whitewater } from './project.ts';
import { BUGS, type Variant, VARIANTS } from './variants.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { whole: { type: 'boolean', default: false }, runs: { type: 'string' } },
});

for (const name of positionals.length > 0
  ? positionals
  : [...Object.keys(VARIANTS), 'pauses', 'habits', 'calm', 'posix']) {
  if (name === 'pauses') {
    checkPauses(values.whole);
    continue;
  }
  if (name === 'calm') {
    checkCalmBugs();
    continue;
  }
  if (name === 'posix') {
    checkPosixCause();
    continue;
  }
  if (name === 'habits') {
    checkHabits(values.whole, values.runs);
    continue;
  }
  const variant = VARIANTS[name];
  assert(variant, `there is no variant ${name}, only ${Object.keys(VARIANTS).join(', ')}`);
  check(name, variant);
}

function check(name: string, variant: Variant): void {
  if ('go.mod' in variant.files) {
    const flags = [
      '-vet=off',
      '-tags',
      'simgo,grpc',
      '-modfile',
      join(FIXTURES, variant.files['go.mod']),
    ];
    simgo('adapters/go', 'test', ...flags, '-run', 'GRPC', './sockets');
  }
  const folder = resolve('.whitewater/go-servers', name);
  buildProject(folder, variant);
  const hashes = () => whitewater(folder, 'run scenarios').match(/\b[\da-f]{16}\b/g);
  assert.deepEqual(hashes() ?? assert.fail('the report has no hash'), hashes());
  const bugs = [...BUGS, ...(variant.bugs ?? [])];
  for (const { name: bug, test, finds } of bugs) {
    assert.match(whitewater(folder, `suite ${test} --no-cause --verbose`, bug), finds);
  }
  const sample = bugs.map(({ test }) => test).join(' ');
  const lines = [values.whole ? 'suite' : `suite ${sample}`];
  if (values.runs !== undefined) lines.push(`fuzz --seed 1 --runs ${values.runs}`);
  for (const line of lines) {
    console.log(
      `${name}: ${/^.* on server\.go.*/m.exec(whitewater(folder, `${line} --jobs 1`))?.[0] ?? ''}`,
    );
  }
}
