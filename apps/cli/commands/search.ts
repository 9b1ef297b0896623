// The commands that repeat a failure, or search for a short one.

import { Option } from '@commander-js/extra-typings';
import { bugOption } from '../../system/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  decimal,
  editionOption,
  nonEmpty,
  type Setting,
  wholeNumber,
} from '../commander.ts';
import { anywayOption } from '../deprecated.ts';
import { TRACE_FORMS } from '../run/options.ts';
import {
  callsOption,
  causeOption,
  failOnOption,
  htmlOption,
  knownOption,
  RUNS_MAX,
  stderrOption,
  traceFile,
  waiveOption,
} from '../shared-options.ts';

const REPLAY_HELP = `
A campaign prints a ticket for each run that fails.

Examples:
  whitewater replay 0.5.0:everything:1.6:66fc
  whitewater replay 0.5.0:everything:1.6:66fc --trace
  whitewater replay 0.5.0:everything:1.6:66fc --save found.raft`;

export function addReplay({ program, host, onStatus }: Setting): void {
  program
    .command('replay')
    .description('repeat one random run, from its ticket')
    .argument('<ticket>', 'the ticket that was printed for the run')
    .option('--trace', 'print every event')
    .addOption(new Option('--trace-form <form>', 'how to print events').choices(TRACE_FORMS))
    .option('--trace-out <file>', 'write every event to this file, as JSON lines', traceFile)
    .option('--request <name>', 'show what happened to a request, such as c1.3')
    .addOption(htmlOption())
    .option('--save <file>', 'save the complete run as a scenario')
    .addOption(new Option('--repl-on-failure', 'open a prompt at the failure').conflicts('json'))
    .addOption(editionOption().hideHelp())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(causeOption())
    .addOption(failOnOption('that of the ticket'))
    .addOption(waiveOption())
    .addOption(knownOption())
    .addOption(stderrOption())
    .addOption(callsOption())
    .addOption(anywayOption())
    .addHelpText('after', REPLAY_HELP)
    .action(async (replayId, typed) => {
      const { replayCommand } = await import('../fuzz/replay.ts');
      onStatus(await replayCommand(replayId, typed, host));
    });
}

const SHRINK_HELP = `
The result fails for the same reason, with nothing left that could be removed.
Ctrl-C keeps the best so far.

Examples:
  whitewater shrink found.raft
  whitewater shrink found.raft --out small.raft
  whitewater shrink my-tests.raft:12 --runs 500`;

export function addShrink({ program, host, onStatus }: Setting): void {
  program
    .command('shrink')
    .description('find the smallest scenario that fails like a test')
    .argument('<file>', 'a .raft file; to choose a test, add any of its line numbers: FILE:LINE')
    .option('--out <file>', 'the file to write (default: FILE.shrunk.raft)')
    .option('-n, --runs <count>', 'candidates to try (default: 30000)', wholeNumber(1, RUNS_MAX))
    .option('-s, --seed <seed>', 'the seed, unless the file has a `seed` line', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(knownOption())
    .addHelpText('after', SHRINK_HELP)
    .action(async (file, typed) => {
      const { shrinkCommand } = await import('../fuzz/shrink.ts');
      onStatus(await shrinkCommand(file, typed, host));
    });
}

const EXPLORE_HELP = `
The search starts at the file's \`explore\` line, or else after its last line. A
scope can limit terms, campaigns, commands, crashes, changes, snapshots,
partitions, interruptions, races and lines. The default is a small one.

Examples:
  whitewater explore
  whitewater explore --scope "3 terms, 2 commands, 1 crash, partitions"
  whitewater explore my-test.raft --scope "2 campaigns, 1 change, 1 race"
  whitewater explore --adapter ./my-adapter --minutes 10`;

export function addExplore({ program, host, onStatus }: Setting): void {
  program
    .command('explore')
    .description('try every short scenario, and save the shortest that fails')
    .argument('[file]', 'a .raft file to start from (default: a new cluster)')
    .option('--scope <limits>', 'what may happen, as after `explore` in a test', nonEmpty)
    .option('--nodes <count>', 'nodes of the new cluster (default: 3)', wholeNumber(1, 7))
    .option('--minutes <minutes>', 'stop after this time, and say what was covered', decimal)
    .option('--memory <megabytes>', 'the memory limit (default: 4000)', wholeNumber(1, 16_000))
    .option('--worlds', 'run every line in the full simulator, which is much slower')
    .option('--out <file>', 'the file for a finding (default: in whitewater-out)')
    .option('-s, --seed <seed>', 'the seed, unless the file has a `seed` line', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(causeOption())
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addHelpText('after', EXPLORE_HELP)
    .action(async (file, typed) => {
      const { exploreCommand } = await import('../explore.ts');
      onStatus(await exploreCommand(file, typed, host));
    });
}
