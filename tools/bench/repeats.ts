// `npm run bench -- repeats [ADAPTER …]`: the share of calls that are repeated after wrong guesses.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { countCalls, randomScenario } from './count-calls.ts';
import { root, runBench, UsageError } from './processes.ts';
import { table } from './report.ts';
import { shippedAdapters } from './shipped.ts';

const SILENCE_MS = 60_000;

runBench(() => {
  const given = process.argv.slice(2);
  const rows = (given.length > 0 ? given : shippedAdapters(root)).flatMap((name) => {
    const program = join(root, 'adapters/bin', name);
    if (!existsSync(program))
      throw new UsageError(`there is no ${program}; type \`npm run adapters\``);
    return [200, 2000].map((ticks) => {
      const open = () => new AdapterProcess([program], SILENCE_MS);
      const { calls, repeats, roundTrips } = countCalls(open, randomScenario(ticks));
      const share = `${((100 * repeats) / calls).toFixed(1)}%`;
      return [name, `${ticks}`, `${calls}`, share, `${roundTrips}`];
    });
  });
  console.log(table([['', 'ticks', 'calls', 'repeats', 'round trips'], ...rows]).join('\n'));
});
