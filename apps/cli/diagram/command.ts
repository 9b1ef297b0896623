// The options and help of `diagram`.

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
import { DIAGRAM_FORMATS } from './options.ts';
import {
  failOnOption,
  knownBugsOption,
  stageOption,
  waiveOption,
  withoutPowerCutsOption,
} from '../shared/arguments/shared-options.ts';

const parseTickCount = wholeNumberParser(0, 999_999_999);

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
      const { diagramCommand } = await import('./action.ts');
      onStatus(await diagramCommand(file, options, host));
    });
}
