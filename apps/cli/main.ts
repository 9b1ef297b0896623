// The entry point of the `whitewater` command: runs the command line in this process.

import { inert } from '../system/inert.ts';
import { printErrorForUser } from './mistakes.ts';
import { createProcessHost } from './process-host.ts';
import { runCommandLine } from './program.ts';

const fail = async (error: unknown): Promise<never> =>
  process.exit(await printErrorForUser(error, (text) => process.stderr.write(inert(text))));

process.on('uncaughtException', (error) => void fail(error));
process.on('unhandledRejection', (error) => void fail(error));

const words = process.argv.slice(2);
const colours = !words.includes('--no-color');
const isDebugged = words.includes('--debugger');
const host = {
  ...createProcessHost({ colours, isDebugged }),
  script: process.argv[1],
  isNpmStart: process.env.WHITEWATER_NPM_START !== undefined,
};
// `--no-color` is removed here, so that it also works after a command: `whitewater run --no-color`.
const rest = words.filter((word) => word !== '--no-color');
void runCommandLine(rest, host).then((status) => {
  // Do not call `process.exit`: the process ends by itself once all output is written. If a write
  // to stdout or stderr failed, the stream's error handler has already set the exit code.
  process.exitCode ??= status;
});
