// Declares `view`, `play` and `diagram`, the commands that show a run.

import { Option } from '@commander-js/extra-typings';
import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  parseNonEmpty,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';
import { DIAGRAM_FORMATS } from '../diagram/options.ts';
import {
  noCauseOption,
  failOnOption,
  parseHtmlFilePath,
  knownBugsOption,
  stageOption,
  waiveOption,
  withoutPowerCutsOption,
  addRandomRunOptions,
} from '../shared/arguments/shared-options.ts';

const parseTickCount = wholeNumberParser(0, 999_999_999);

const VIEW_HELP = `
FILE is a .raft file, - for standard input, a trace from --trace-out, or the
seed or replay id of a run of \`fuzz\`. The viewer shows the first test that
fails, or else the first test, and needs no network.
The exit status is 0 even if the test fails.

Examples:
  whitewater view my-test.raft
  whitewater view my-test.raft:12 --seed 7 --adapter ./my-adapter
  whitewater view 1.47
  whitewater view trace.jsonl --out failure.html --no-open`;

export function addViewCommand({ program, host, onStatus }: CommandContext): void {
  addRandomRunOptions(program.command('view'))
    .description('show a run in the browser, as one HTML file')
    .argument('<file>', 'a scenario, FILE:LINE, a trace, or what `replay` takes')
    .option(
      '-o, --out <file>',
      'the file to write (default: one in whitewater-out/pages)',
      parseHtmlFilePath,
    )
    .option('--no-open', 'do not open a browser')
    .option('-g, --grep <text>', 'show a test whose name contains this text', parseNonEmpty)
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--strict', 'fail on statements that have no effect, and on checks that cannot fail')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(builtInOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(noCauseOption())
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(stageOption())
    .addOption(knownBugsOption())
    .option('-p, --profile <name>', 'which faults and operations can occur (default: everything)')
    .option('--anyway', 'replay a library’s run on the built-in Raft, for comparison')
    .addHelpText('after', VIEW_HELP)
    .action(async (file, options) => {
      const { viewCommand } = await import('../view/action.ts');
      onStatus(await viewCommand(file, options, host));
    });
}

const PLAY_HELP = `
Only this machine can reach the playground. It does not change your files.

Examples:
  whitewater play
  whitewater play my-test.raft:12
  whitewater play "#story=figure-8"`;

export function addPlayCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('play')
    .description('edit and run scenarios in the browser')
    .argument('[file]', 'a scenario, FILE:LINE, or a link in quotes')
    .option(
      '--port <number>',
      'the port; 0 for any (default: 7238 if it is free)',
      wholeNumberParser(0, 65_535),
    )
    .option('--no-open', 'do not open a browser')
    .option('-g, --grep <text>', 'open a test whose name contains this text', parseNonEmpty)
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', PLAY_HELP)
    .action(async (file, options) => {
      const { playCommand } = await import('../play/action.ts');
      onStatus(await playCommand(file, options, host));
    });
}

const DIAGRAM_HELP = `
FILE is a .raft file, - for standard input, or a replay id. To choose a test,
add any of its line numbers: my-test.raft:12. Heartbeats that change nothing
are counted, not drawn. The exit status is 0 even if the test fails.

  text      for a terminal; works for runs of any length
  svg       an image that works on light and dark backgrounds
  mermaid   for pages that render Mermaid, such as GitHub's
  plantuml  for PlantUML
  shiviz    a log with vector clocks, for ShiViz

Examples:
  whitewater diagram my-test.raft
  whitewater diagram my-test.raft:4 --from 10 --to 40 --out election.svg
  whitewater diagram my-test.raft --around failure --margin 60
  whitewater diagram my-test.raft --format mermaid --title 'An election'`;

export function addDiagramCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('diagram')
    .description('draw a sequence diagram of a test')
    .argument('<file>', 'a file, -, or a replay id')
    .addOption(
      new Option(
        '-f, --format <name>',
        'output format; by default the extension of --out, or text',
      ).choices(DIAGRAM_FORMATS),
    )
    .option('-o, --out <file>', 'write the diagram to this file')
    .option('--from <tick>', 'first tick to draw', parseTickCount)
    .option('--to <tick>', 'last tick to draw', parseTickCount)
    .addOption(
      new Option('--around <place>', 'draw only what is near this tick, or near the `failure`')
        .argParser((typed) => (typed === 'failure' ? typed : parseTickCount(typed)))
        .conflicts(['from', 'to']),
    )
    .option(
      '--margin <ticks>',
      'ticks to draw before and after --around (default: 30)',
      parseTickCount,
    )
    .option('--heartbeats', 'draw every heartbeat and repeated loss')
    .option('--title <text>', 'the title (default: the name of the test)')
    .option(
      '--width <columns>',
      'width of a text diagram (default: the terminal’s width)',
      wholeNumberParser(10, 10_000),
    )
    .option('-g, --grep <text>', 'draw the test whose name contains this text', parseNonEmpty)
    .option('-s, --seed <seed>', 'a number or a word; a `seed` line in the file overrides it', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(builtInOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(stageOption())
    .addOption(knownBugsOption())
    .addHelpText('after', DIAGRAM_HELP)
    .action(async (file, options) => {
      const { diagramCommand } = await import('../diagram/action.ts');
      onStatus(await diagramCommand(file, options, host));
    });
}
