// The `whitewater` command: connects the command line with this process.

import { inert } from '../system/inert.ts';
import { explain } from './mistakes.ts';
import { createProcessHost } from './process-host.ts';
import { runCommandLine } from './program.ts';

const fail = async (error: unknown): Promise<never> =>
  process.exit(await explain(error, (text) => process.stderr.write(inert(text))));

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
// Also accepted after a command: `whitewater run --no-color`.
const rest = words.filter((word) => word !== '--no-color');
void runCommandLine(rest, host).then((status) => {
  // Ends by itself when all output is written; a signal's handler would keep it alive for nothing else. An
  // output that failed has set the status already.
  process.exitCode ??= status;
});
