// `--debugger`: starts the adapter so that a debugger can attach, and tells the user when calls are
// replayed.

import { basename } from 'node:path';
import type { Call } from '../../../sim/protocol/index.ts';
import { counted } from '../../../sim/view/index.ts';

/**
 * Adds `--inspect-brk` to a Node.js command, so that it waits for a debugger. Other commands, and
 * those with an `--inspect` flag, stay as they are.
 */
export function withDebuggerFlag(command: readonly string[]): readonly string[] {
  const [program = '', ...words] = command;
  const isNode = /^node(?:js|\.exe)?$/i.test(basename(program));
  if (!isNode || words.some((word) => word.startsWith('--inspect'))) return command;
  return [program, '--inspect-brk', ...words];
}

/**
 * The notes to print before and after a node's earlier calls are replayed, because the replay hits
 * the user's breakpoints again.
 */
export function debuggerReplayNotes(calls: readonly Call[]): readonly [string, string] | undefined {
  const start = calls.find((call) => call.call === 'start');
  if (start === undefined) return undefined;
  return [
    `whitewater: a check has tried something on a copy of the cluster, so n${start.id} repeats ${counted(calls.length, 'call')} from its start; skip breakpoints until it has caught up\n`,
    `whitewater: n${start.id} has caught up\n`,
  ];
}
