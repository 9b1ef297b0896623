// The command lines that reports suggest: the program's name, its options, and their quoting for a shell. It also
// runs in a browser.

export {
  commandName,
  commandShell,
  setCommandName,
  setCommandShell,
  type Shell,
} from './command-name.ts';
export { shellQuoted, quotedCommand } from './quoting.ts';
export {
  checkAdapterLine,
  type Project,
  type Replay,
  nextCommands,
  traceCommandLine,
  replayOf,
  reproduceCommandLine,
  STANDARD_INPUT,
  replCommandLine,
  type TestTargetOptions,
  pickTargetOptions,
  targetFlagsText,
  updateCommandLine,
  withoutImpliedOptions,
} from './replay-line.ts';
