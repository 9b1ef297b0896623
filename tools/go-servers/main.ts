// Tests the Go kit's RPCs on one correct Raft with each transport:
//
//   npm run go-servers -- [--whole] [--runs N] [VARIANT...]
//
// Each variant must pass a few tests, or with --whole the suite, and some random runs. A new process must
// give the same hashes, and three planted bugs must be red. The projects stay in .whitewater/go-servers.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildProject, COMMAND, FIXTURES, simgo } from './project.ts';
import { BUGS, type Variant, VARIANTS } from './variants.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { whole: { type: 'boolean', default: false }, runs: { type: 'string' } },
});

for (const name of positionals.length > 0 ? positionals : Object.keys(VARIANTS)) {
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
  for (const { name: bug, test, finds } of BUGS) {
    assert.match(whitewater(folder, `suite ${test} --no-cause --verbose`, bug), finds);
  }
  const sample = BUGS.map(({ test }) => test).join(' ');
  const lines = [values.whole ? 'suite' : `suite ${sample}`];
  if (values.runs !== undefined) lines.push(`fuzz --seed 1 --runs ${values.runs}`);
  for (const line of lines) {
    console.log(
      `${name}: ${/^.* on server\.go.*/m.exec(whitewater(folder, `${line} --jobs 1`))?.[0] ?? ''}`,
    );
  }
}

/** Returns the report. The command must fail with a bug, and pass without one. */
function whitewater(cwd: string, line: string, bug = ''): string {
  const words = [COMMAND, ...line.split(' '), '--adapter', 'bin/adapter'];
  const env = { ...process.env, BUG: bug };
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd,
    env,
    encoding: 'utf8',
  });
  assert.equal(
    status,
    bug === '' ? 0 : 1,
    `in ${cwd}: BUG=${bug} whitewater ${line}\n${stdout}${stderr}`,
  );
  return stdout;
}
