// `node tools/implementations/unchecked.ts`: prints a line `ID FILE` for each file in an adapter's `findings/`
// that its list does not name. `npm run implementations -- --check ID` runs the others.

import { globSync } from 'tinyglobby';
import { entriesOf, scenarioOf } from './known.ts';
import { PROGRAMS } from './programs.ts';

for (const program of PROGRAMS) {
  const named = entriesOf(program).flatMap((entry) =>
    entry.cases.map((one) => scenarioOf(entry, one)),
  );
  for (const file of globSync(`${program.folder}/findings/**/*.raft`).sort())
    if (!named.includes(file)) console.log(program.id, file);
}
