// `npm run check:guards`: records what the tests execute, and rewrites guards.txt.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Command } from '@commander-js/extra-typings';
import { areasOf } from './areas.ts';
import { chooseGuards } from './choose.ts';
import {
  guardOf,
  GUARDS_FILE,
  guardsText,
  isFastTest,
  isSlowGuard,
  isTest,
  readGuards,
  testsOf,
  WITH_SLOW,
} from './guards.ts';
import { readImports } from './imports.ts';
import { isProduct, tiersOf } from './plan.ts';
import type { Recording } from './recording.ts';
import { runTests } from './run-node.ts';

const FOLDER = '.whitewater/guards';

const program = new Command('npm run check:guards --')
  .description('Chooses among the fast tests, and the slow ones that are guards already.')
  .argument('[guards...]', 'further slow tests to consider, such as cli/pipes.slow or cli/run+slow')
  .option('--keep', 'reuse the last recordings, if the sources have hardly changed since')
  .parse();
const [further] = program.processedArgs;
const files = [...readImports().keys()];
const tests = files.filter(isTest);

for (const guard of further.filter((each) => testsOf(each, tests).length === 0))
  program.error(`${guard} names no test; ${GUARDS_FILE} explains the names`, { exitCode: 2 });
if (!program.opts().keep) rmSync(FOLDER, { recursive: true, force: true });
mkdirSync(FOLDER, { recursive: true });

const missing = [
  ...tests.filter(isFastTest).map(guardOf),
  ...[...readGuards().values()].flat().filter(isSlowGuard),
  ...files
    .filter(isProduct)
    .flatMap(areasOf)
    .flatMap((area) => area.guards ?? [])
    .filter(isSlowGuard),
  ...further,
].filter((guard) => !existsSync(`${FOLDER}/${encodeURIComponent(guard)}.json`));
// One run has a file in only one tier.
record(missing.filter((guard) => !guard.endsWith(WITH_SLOW)));
record(missing.filter((guard) => guard.endsWith(WITH_SLOW)));

const recordings = readdirSync(FOLDER)
  .sort()
  .map((name) => JSON.parse(readFileSync(`${FOLDER}/${name}`, 'utf8')) as Recording)
  .filter(({ guard }) => testsOf(guard, tests).length > 0);
writeFileSync(GUARDS_FILE, guardsText(chooseGuards(recordings, files.filter(isProduct))));
console.log(`wrote ${GUARDS_FILE} from ${recordings.length} recordings`);

function record(guards: readonly string[]): void {
  const tiers = tiersOf(guards, tests);
  if (tiers.size === 0) return;
  if (!runTests(tiers, ['--maxWorkers', '1'], { WHITEWATER_RECORDINGS: FOLDER }))
    program.error(`a test failed, so ${GUARDS_FILE} is unchanged; fix it, and repeat this command`);
}
