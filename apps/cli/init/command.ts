// The options and help of `init`.

import { parseNonEmpty, type CommandContext } from '../shared/arguments/commander.ts';

const INIT_HELP = `
The project includes a small example Raft, so it runs without changes. In a folder
of your own, no file is changed: \`init\` prints what to add to them. If it has code,
the kit goes into a subfolder there. Commands in the project's folder then build and
test the adapter that whitewater.config.json names. The exit status is 1 if a tool that
the project needs is missing or too old.

In a Go module that requires hashicorp/raft, \`init\` without a language writes a
project that tests your raft.FSM.

In place of a language, \`tutorial\` and \`skeleton\` write the TypeScript projects of
the first two guides: a small Raft to break, and an empty one to fill in.

--update finds the kit in the current folder's project, unless you name a folder. It
changes none of your files, and stops if a file of the kit was edited.

Examples:
  whitewater init
  whitewater init skeleton my-raft
  whitewater init service
  whitewater init go
  whitewater init rust .
  whitewater init python test/raft-adapter
  whitewater init --update`;

export function addInitCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('init')
    .description(
      'Writes a first test. With a language, it writes a project that connects a Raft implementation ' +
        'to Whitewater: the kit of that language, an adapter, a project file, a first test and CI workflows. ' +
        'With `service`, it writes a project that tests your own state machine',
    )
    .summary('write a first test, or a project for your Raft or your service')
    .argument('[language]', 'go, rust, java, python, typescript or c; or service')
    .argument(
      '[folder]',
      'where to write it; a service goes into the current folder',
      parseNonEmpty,
      'whitewater-adapter',
    )
    .option('--server', 'for a Raft that opens its own sockets (go, python or typescript)')
    .option('--update', 'replace the project’s kit with that of this release')
    .option('--json', 'print one JSON object')
    .addHelpText('after', INIT_HELP)
    .action(async (language, folder, typed, { args }) => {
      if (typed.update) {
        const { updateKitCommand } = await import('./update.ts');
        onStatus(await updateKitCommand(args, typed, host));
        return;
      }
      if (language === 'service') {
        const { initServiceCommand } = await import('./service.ts');
        onStatus(initServiceCommand(args.at(1) ?? '.', typed, host));
        return;
      }
      const { moduleOnHashicorpRaft } = await import('./go-machines.ts');
      const isPlain = language === undefined && typed.server === undefined;
      const module = isPlain ? moduleOnHashicorpRaft(host.folder) : undefined;
      if (module !== undefined) {
        const { initApplicationCommand } = await import('./application.ts');
        onStatus(initApplicationCommand(module, typed, host));
        return;
      }
      const { initFirstTestCommand, initCommand } = await import('./action.ts');
      const { initGuideCommand, isGuideName } = await import('./guides.ts');
      if (language === undefined) onStatus(initFirstTestCommand(typed, host));
      else if (isGuideName(language)) onStatus(initGuideCommand(language, folder, typed, host));
      else onStatus(initCommand(language, folder, typed, host));
    });
}
