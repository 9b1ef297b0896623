// `npm run planted-libraries -- --replay`: runs the recorded scenario of each bug, with the bug and without it.

import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { loadEngine, type Engine } from '../../../apps/engine/load.ts';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import type { TestCase } from '../../../dsl/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { shellQuoted } from '../../../apps/command-line/index.ts';
import { lossOf, type Outcome } from '../shared/catches.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import { keepAdapter } from './keep.ts';
import type { Catch, Mutant } from './mutant.ts';
import { readScenario, runTrial, testTrial } from '../shared/trials.ts';

/** For the adapter that shows a lost catch. */
const KEPT = '.whitewater/planted-libraries/adapters';

/** Reports each lost catch, and returns whether there is none. Errors: a `UsageError` if the adapter cannot be built. */
export async function replay(
  copy: LibraryCopy,
  mutants: readonly Mutant[],
  root: string,
  host: CommandHost,
): Promise<boolean> {
  const { adapter, switches } = copy.buildSwitchedAdapter();
  const { known } = copy.library;
  // Whether the listed bugs still exist is for `npm run implementations` to check.
  using engine = await loadEngine({ adapter, known, verifiesLater: true }, root);
  const run = (test: TestCase, bug?: string): Promise<Outcome> => {
    switches.set(bug);
    return runTrial(testTrial(test, root), engine, host.interrupted);
  };
  let adapterWith: ReturnType<typeof keepAdapter> | undefined;

  const complaintsAbout = async ({ id, path, caught }: Mutant): Promise<string[]> => {
    const file = relative(root, path);
    const search = `to search for a scenario: npm run planted-libraries -- --only ${id} --judge suite runs --any`;
    if (caught === undefined) return [`${file} has neither "caught" nor "neverCaught"`, search];
    const test = testOf(caught, engine, root);
    if (typeof test === 'string') return [test, `correct "caught" in ${file}`, search];
    const without = await run(test);
    const loss = lossOf(caught.rule, await run(test, id), without);
    if (loss === undefined) return [];
    adapterWith ??= keepAdapter(copy, join(root, KEPT));
    const grep = caught.test === undefined ? '' : ` --grep ${shellQuoted(caught.test)}`;
    const option = adapterWith(without.verdict === 'passed' ? id : undefined);
    return [
      `${caught.scenario}:${test.line}`,
      loss,
      `to see it: node bin/whitewater.js run ${shellQuoted(caught.scenario)}${grep} --verbose --known ${known} ${option}`,
      `to replay it: npm run planted-libraries -- --replay --only ${id}`,
      `if no check has become looser, correct "caught" in ${file}`,
    ];
  };

  const due = mutants.filter(({ neverCaught }) => neverCaught === undefined);
  let lost = 0;
  for (const mutant of due) {
    const lines = await complaintsAbout(mutant);
    if (lines.length === 0) continue;
    lost += 1;
    host.out.write(`lost ${mutant.id}: ${lines.map((line) => printable(line)).join('\n  ')}\n`);
  }
  const counts = `${due.length - lost} caught, ${lost} lost, ${mutants.length - due.length} never caught`;
  host.out.write(`${copy.library.name}: ${counts}\n`);
  return lost === 0;
}

/** The test that a catch names, or why there is none. */
export function testOf(
  { scenario, test }: Catch,
  language: Pick<Engine, 'parseFile'>,
  root: string,
): TestCase | string {
  if (!existsSync(resolve(root, scenario))) return `there is no file ${scenario}`;
  const parsed = readScenario(scenario, language, root);
  const tests = parsed.tests.filter(({ name }) => name === (test ?? name));
  if (tests.length === 1) return tests[0];
  const reasons = parsed.diagnostics.map(({ message }) => `; ${message}`).join('');
  const named = test === undefined ? '' : ` named "${test}"`;
  return `${scenario} has ${tests.length} tests${named} instead of one${reasons}`;
}
