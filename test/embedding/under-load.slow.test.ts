// `Host` bears a steady load, and the simulator sees each way in which release 1.1.0 did not.

import { expect, it } from 'vitest';
import * as language from '../../dsl/index.ts';
import * as random from '../../fuzz/index.ts';
import { type BugEdit, plantBug } from '../../tools/detection/planting/index.ts';
import { type Engine, problemOf, runUnderLoad } from '../../tools/host/trials.ts';

function problemsOf(engine: Engine): (string | undefined)[] {
  return runUnderLoad(engine, '1').map((result) => problemOf(result));
}

async function problemsWith(...edits: BugEdit[]): Promise<(string | undefined)[]> {
  const about = { category: 'snapshot', property: 'convergence', summary: '', source: '' } as const;
  return problemsOf(await plantBug({ id: 'host', ...about, edits }));
}

it('a host catches up, and keeps leading through slow checkpoints', () => {
  const verdicts = runUnderLoad({ ...language, ...random }, '1').map(({ verdict }) => verdict);
  expect(verdicts).toEqual(['passed', 'passed', 'passed', 'passed']);
});

it('a host that compacts during a transfer sends one snapshot after the other', async () => {
  const [joins, returns] = await problemsWith({
    file: 'core/host/snapshot-policy.ts',
    find: 'compactionLimit(this.node)',
    replace: 'Infinity',
  });
  expect(joins).toMatch(/^behind-under-load: n3 .* 4 snapshots/);
  expect(returns).toMatch(/^behind-under-load: n2 .* 4 snapshots/);
});

it('a host that takes a slow checkpoint for a stalled disk deposes its leader', async () => {
  const problems = await problemsWith({
    file: 'core/host/host.ts',
    find: 'excuseDisk(node);',
    replace: ';',
  });
  expect(problems.at(-1)).toMatch(/0\.term is 1/);
});
