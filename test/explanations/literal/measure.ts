// Tries the claims of many reports, and counts them by kind:
// `node test/explanations/literal/measure.ts run|fuzz|planted COUNT [OPTION…]`.
// `run`: COUNT failing scenarios. `fuzz`: the bugs of COUNT runs. `planted`: the scenarios of COUNT planted bugs.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bugIds, BUGS, withoutExpectation, scenarioOf } from '../../bugs/planted.ts';
import { failingScenarios } from './spoilt.ts';
import { User } from './user.ts';

const [what = 'run', count = '100', ...options] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'whitewater-claims-'));
const user = new User(folder);
if (what === 'fuzz') await user.fuzz(['--runs', count], options);
else if (what === 'planted') {
  for (let at = 0; at < Number(count); at++) {
    const id = bugIds[Math.trunc((at * bugIds.length) / Number(count))];
    await user.run([withoutExpectation(scenarioOf(id))], ['--bug', join(BUGS, id), ...options]);
  }
} else {
  // Each implementation gets other scenarios.
  const start = 1_000 * (options.at(-1)?.match(/[^\\/]*$/)?.[0].length ?? 0);
  await user.run(await failingScenarios(user, Number(count), { options, start }), options);
}
rmSync(folder, { recursive: true });
const wrong = user.tried.filter(({ isTrue }) => !isTrue);
for (const { sentence, scenario } of wrong) console.log(`false: ${sentence}\n${scenario}\n`);
const kinds: Record<string, number> = {};
for (const { kind } of user.tried) kinds[kind] = (kinds[kind] ?? 0) + 1;
const { failures, tried } = user;
console.log(JSON.stringify({ failures, claims: tried.length, false: wrong.length, kinds }));
process.exit(wrong.length === 0 ? 0 : 1);
