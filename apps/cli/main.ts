// The entry point of the `whitewater` command: runs the command line in this process.

import { defuseCiCommands } from '../system/common/inert.ts';
import { printErrorForUser } from './shared/common/mistakes.ts';
import { createProcessHost } from './process-host.ts';
import { runCommandLine } from './program.ts';

const printErrorAndExit = async (error: unknown): Promise<never> =>
  process.exit(
    await printErrorForUser(error, (text) => process.stderr.write(defuseCiCommands(text))),
  );

process.on('uncaughtException', (error) => void printErrorAndExit(error));
process.on('unhandledRejection', (error) => void printErrorAndExit(error));

const commandLineArguments = process.argv.slice(2);
const allowsColour = !commandLineArguments.includes('--no-color');
const hasDebuggerFlag = commandLineArguments.includes('--debugger');
const host = {
  ...createProcessHost({ colours: allowsColour, isDebugged: hasDebuggerFlag }),
  script: process.argv[1],
  isNpmStart: process.env.WHITEWATER_NPM_START !== undefined,
};
// `--no-color` is removed here, so that it also works after a command: `whitewater run --no-color`.
const argumentsWithoutNoColor = commandLineArguments.filter((word) => word !== '--no-color');
void runCommandLine(argumentsWithoutNoColor, host).then((status) => {
  // Do not call `process.exit`: the process ends by itself once all output is written. If a write
  // to stdout or stderr failed, the stream's error handler has already set the exit code.
  process.exitCode ??= status;
});
