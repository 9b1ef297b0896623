// `npx tsx tools/implementations/unchecked.ts ID`: prints the files in an adapter's `findings/` that its list
// does not name. `npm run implementations -- --check ID` runs the others.

import { globSync } from 'tinyglobby';
import { entriesOf, scenarioOf } from './known.ts';
import { PROGRAMS } from './programs.ts';

const program = PROGRAMS.find(({ id }) => id === process.argv[2]);
if (program === undefined)
  throw new Error(`name one of ${PROGRAMS.map(({ id }) => id).join(', ')}`);

const named = entriesOf(program).flatMap((entry) =>
  entry.cases.map((one) => scenarioOf(entry, one)),
);

for (const file of globSync(`${program.folder}/findings/**/*.raft`).sort())
  if (!named.includes(file)) console.log(file);
