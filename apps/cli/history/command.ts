// The options and help of `history`.

import { type CommandContext, wholeNumberParser } from '../shared/arguments/commander.ts';

const HISTORY_HELP = `
PATH is a file, a glob in quotes, - for standard input, or a folder to search
for .edn, .json, .jsonl, .log and .txt files, which may be gzipped. The folder
of a Jepsen run or of an etcd robustness report is one history. A history is a
Jepsen log, or events or Porcupine's operations in JSON or EDN, one per line or
in one list. It can read, write, delete, append to and compare-and-set single
keys, with versions and revisions as in etcd.

Examples:
  whitewater history history.edn
  whitewater history results --json
  whitewater history 'results/**/*.jsonl' --budget 1000000`;

export function addHistoryCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('history')
    .description('check client histories for linearizability')
    .argument('<path...>', 'files, folders, globs, or - for standard input')
    .option(
      '--budget <steps>',
      'maximum number of search steps for each history',
      wholeNumberParser(1, 1e12),
    )
    .option('--keyed', 'each value is a pair of a key and a value')
    .option('--initial <value>', 'the value of every key at the start (default: nil)')
    .option('--any-initial', 'each key can have any value at the start')
    .option('--ignore-nil-reads', 'ignore reads that return nil, as Knossos does')
    .option(
      '--ignore <name>',
      'this unknown field does not matter; can be repeated',
      (name, earlier: readonly string[] | undefined) => [...(earlier ?? []), name],
    )
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', HISTORY_HELP)
    .action(async (paths, options) => {
      const { historyCommand } = await import('./action.ts');
      onStatus(await historyCommand(paths, options, host));
    });
}
