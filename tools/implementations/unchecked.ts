// `npx tsx tools/implementations/unchecked.ts ID`: prints the files in an adapter's `findings/`, except those
// that its list follows to a stall. A stall ends a run, so `--check` has already compared all of that run with the list.

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { parseFile } from '../../dsl/index.ts';
import { entriesOf, impactOf, scenarioOf } from './known.ts';
import { PROGRAMS } from './programs.ts';

const program = PROGRAMS.find(({ id }) => id === process.argv[2]);
if (program === undefined)
  throw new Error(`name one of ${PROGRAMS.map(({ id }) => id).join(', ')}`);

const stalls = entriesOf(program).flatMap((entry) =>
  entry.cases
    .filter(
      ({ rule, seed, edition }) => impactOf(rule) === 'stall' && (seed ?? edition) === undefined,
    )
    .map((one) => ({ file: scenarioOf(entry, one), test: one.test })),
);

for (const file of globSync(`${program.folder}/findings/**/*.raft`).sort()) {
  const { tests } = parseFile(file, readFileSync(file, 'utf8'));
  const isStall = (name: string): boolean =>
    stalls.some((one) => one.file === file && (one.test ?? tests[0].name) === name);
  if (tests.length === 0 || !tests.every(({ name }) => isStall(name))) console.log(file);
}
