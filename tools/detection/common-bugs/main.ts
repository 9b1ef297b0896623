// `npm run common-bugs`: the suite must find each common bug in each Raft that can have it.

import { Option } from '@commander-js/extra-typings';
import { createCommanderProgram } from '../../../apps/cli/shared/arguments/commander.ts';
import { EXIT_STATUS } from '../../../apps/system/common/exit.ts';
import { yieldToEventLoop } from '../../../apps/system/common/host.ts';
import { buildHabits } from '../../go-servers/habits.ts';
import { checkOnly, runBenchmark } from '../shared/command.ts';
import { COMMON_BUGS } from './bugs.ts';
import { type Cell, Search } from './search.ts';
import { SUBJECTS } from './subjects.ts';
import { linesOf, placeOf, summaryOf } from './table.ts';

await runBenchmark(
  (host) =>
    createCommanderProgram('npm run common-bugs --', host)
      .description('Plants common bugs in Rafts of different designs. The suite must find each.')
      .option('--only <bugs...>', 'plant only these bugs')
      .addOption(
        new Option('--on <rafts...>', 'only in these Rafts').choices(
          SUBJECTS.map(({ name }) => name),
        ),
      )
      .option(
        '--meant',
        'try only the tests that are meant for a bug, and not the rest of the suite',
      ),
  async ({ only, on, meant }, host) => {
    checkOnly(
      only,
      COMMON_BUGS.map(({ name }) => name),
      'bug',
    );
    const bugs = COMMON_BUGS.filter(({ name }) => only?.includes(name) ?? true);
    const subjects = SUBJECTS.filter(({ name }) => on?.includes(name) ?? true);
    if (subjects.some(({ isServer }) => isServer)) buildHabits();
    const searches = subjects.map((subject) => new Search(subject, meant === undefined));
    const cells: Cell[] = [];
    for (const bug of bugs) {
      const row = new Map<string, Cell>();
      for (const search of searches) {
        const proven = [...row.values()].flatMap((cell) =>
          cell.kind === 'found' && !cell.isMeant ? [cell.test] : [],
        );
        row.set(search.subject.name, await search.cellOf(bug, proven));
        await yieldToEventLoop();
        host.interrupted.throwIfAborted();
      }
      cells.push(...row.values());
      console.log(linesOf(bug.name, row).join('\n'));
    }
    const alarms = searches.flatMap(({ subject, falseAlarms }) =>
      [...falseAlarms].map((test) => `✗ ${subject.name} fails ${placeOf(test)} without a bug`),
    );
    for (const search of searches) search.end();
    console.log(['', ...alarms, summaryOf(cells)].join('\n'));
    const isMissed = cells.some(({ kind }) => kind === 'MISSED');
    return isMissed || alarms.length > 0 ? EXIT_STATUS.failed : EXIT_STATUS.ok;
  },
);
