// The options and help of `check-adapter`.

import {
  adapterTimeoutOption,
  parseNonEmpty,
  type CommandContext,
} from '../shared/arguments/commander.ts';
import { stageOption, stderrOutOption } from '../shared/arguments/shared-options.ts';

const CHECK_ADAPTER_HELP = `
\`init\` writes a working adapter. docs/reference/protocol.md specifies the calls.
The last digit of a node's number in a call is its id, so node 342 is n2.

Examples:
  whitewater check-adapter
  whitewater check-adapter "python3 my_adapter.py --verbose"
  whitewater check-adapter ./my-adapter --grep "a vote" --trace`;

export function addCheckAdapterCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('check-adapter')
    .description(
      'Runs conformance checks on an adapter, the program that connects a Raft implementation ' +
        'to Whitewater. Each failed check shows what it requires, and what the adapter answered instead',
    )
    .summary('check the adapter of your Raft implementation')
    .argument(
      '[command]',
      'the adapter with its arguments, in quotes (default: the one in whitewater.config.json)',
    )
    .option('-g, --grep <text>', 'run only checks whose name contains this text', parseNonEmpty)
    .option('--trace', 'print every call and answer')
    .addOption(stageOption())
    .addOption(adapterTimeoutOption())
    .addOption(stderrOutOption())
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', CHECK_ADAPTER_HELP)
    .action(async (command, typed) => {
      const { checkAdapterCommand } = await import('./action.ts');
      const { readProjectAdapter } = await import('../shared/arguments/project-options.ts');
      const tested = command === undefined ? readProjectAdapter(host.folder) : { adapter: command };
      const project = 'project' in tested ? tested.project : undefined;
      const stage = typed.stage ?? project?.stage?.value;
      const { buildAndTrackCode } = await import('../shared/kits/build-and-track.ts');
      const { codeChanged, warnIfChanged } = await buildAndTrackCode(tested, host);
      onStatus(await checkAdapterCommand({ ...tested, stage }, typed, { ...host, codeChanged }));
      warnIfChanged();
    });
}
