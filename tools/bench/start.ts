// `npm run bench -- start`: how long the built command takes from start to end, compared with a Node
// process that does nothing.

import { undisturbed } from './measurement.ts';
import { inTurns, outputOf, runBench } from './processes.ts';
import { spreadOf, table } from './report.ts';

const ROUNDS = 30;
const COMMANDS = [
  '-e 0',
  'bin/whitewater.js --help',
  'bin/whitewater.js run scenarios/clients/the-path-of-a-request.raft',
];

function millisecondsOf(command: string): number {
  const start = performance.now();
  outputOf(process.execPath, command.split(' '));
  return performance.now() - start;
}

function compare(): void {
  const times = inTurns(COMMANDS, ROUNDS, millisecondsOf).map((all) => [
    undisturbed(all),
    spreadOf(all).median,
  ]);
  const rows = COMMANDS.map((command, row) => [
    `node ${command}`,
    ...times[row].flatMap((time, column) => [
      `${time.toFixed(0)} ms`,
      (time / times[0][column]).toFixed(2),
    ]),
  ]);
  console.log(table([['', 'undisturbed', 'ratio', 'median', 'ratio'], ...rows]).join('\n'));
}

runBench(() => {
  compare();
  if (process.env.NODE_EXTRA_CA_CERTS === undefined) return;
  console.log('\nNODE_EXTRA_CA_CERTS is set, which delays every Node process. Without it:');
  delete process.env.NODE_EXTRA_CA_CERTS;
  compare();
});
