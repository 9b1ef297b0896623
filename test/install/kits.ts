// Each project of `init` must build, and pass `check-adapter` and its first test.

import assert from 'node:assert/strict';
import type { Program } from '../../apps/cli/init/languages.ts';
import { checksOf } from '../../apps/cli/init/project.ts';
import type { Shell } from './shell.ts';

export async function checkKit(language: string, shell: Shell): Promise<void> {
  const said = await shell.run(`whitewater init ${language} --json`);
  const { next, programs } = JSON.parse(said) as { next: string; programs: Program[] };
  const project = shell.in('whitewater-adapter');
  for (const program of programs) {
    const [conversations, firstTest] = checksOf(program);
    const checked =
      program === programs[0]
        ? shell.run(next)
        : project.run(`${program.build ?? 'true'} && whitewater ${conversations}`);
    assert.match(await checked, /✓ a planted fault/);
    assert.match(await project.run(`whitewater ${firstTest}`), /^1 passed {2}/m);
  }
}
