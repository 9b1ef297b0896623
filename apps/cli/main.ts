// The entry point of the `whitewater` command: runs the command line in this process.

import type { ExitStatus } from '../system/common/exit.ts';
import { yieldToEventLoop } from '../system/common/host.ts';
import { defuseCiCommands } from '../system/common/inert.ts';
import { handleUncaught, OWN_PROCESS, standardOutput } from '../system/common/own-process.ts';
import { printErrorForUser } from './shared/common/mistakes.ts';
import { createProcessHost } from './process-host.ts';
import { runCommandLine } from './program.ts';

/** The uncaught error's message and exit run here, and not as a part of the service that caused it. */
const { promise: aborted, resolve: abort } = Promise.withResolvers<unknown>();
void aborted.then(async (error) =>
  process.exit(
    await printErrorForUser(error, (text) => process.stderr.write(defuseCiCommands(text))),
  ),
);
handleUncaught(abort);

const commandLineArguments = process.argv.slice(2);
const allowsColour = !commandLineArguments.includes('--no-color');
const hasDebuggerFlag = commandLineArguments.includes('--debugger');
const host = {
  ...createProcessHost({ colours: allowsColour, isDebugged: hasDebuggerFlag }),
  script: process.argv[1],
  isNpmStart: process.env.WHITEWATER_NPM_START !== undefined,
};

async function run(): Promise<ExitStatus> {
  if (process.send !== undefined && commandLineArguments[0] === 'watched-run')
    return (await import('./shared/testing/run-tests.ts')).runTestsForWatcher(host);
  // `--no-color` is removed here, so that it also works after a command: `whitewater run --no-color`.
  const words = commandLineArguments.filter((word) => word !== '--no-color');
  return runCommandLine(words, host);
}

void run().then(async (status) => {
  // Without a service, the process ends by itself once all output is written.
  process.exitCode = OWN_PROCESS.status ?? status;
  if (OWN_PROCESS.blame === undefined) return;
  // A service may have left a timer or a socket, which would keep the process alive.
  for (const stream of [standardOutput(), process.stderr])
    await new Promise((written) => stream.write('', written));
  await yieldToEventLoop();
  process.exit(OWN_PROCESS.status ?? status);
});
