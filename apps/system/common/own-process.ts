// What the command knows about its process, which it may come to share with the user's service.

import type { ExitStatus } from './exit.ts';

interface OwnProcess {
  /**
   * Ends the command at once with an error. Only the command's entry points set it: under vitest or
   * in a program, the process is not Whitewater's, and a service is not guarded.
   */
  abort?: (error: unknown) => void;
  /** Set once a service is loaded: turns an uncaught error that the service caused into one for the user. */
  blame?: (error: unknown) => unknown;
  /** The real standard output, once `process.stdout` leads to standard error for a service. */
  stdout?: NodeJS.WriteStream;
  /** Whether the shrinker is at work, which makes too many runs to show what a service prints. */
  isShrinking?: boolean;
  /** Overrides the command's exit status. A service can write `process.exitCode`. */
  status?: ExitStatus;
}

export const OWN_PROCESS: OwnProcess = {};

/** Takes charge of the process: `abort` gets each error that nothing has caught. */
export function handleUncaught(abort: (error: unknown) => void): void {
  OWN_PROCESS.abort = abort;
  for (const event of ['uncaughtException', 'unhandledRejection'])
    process.on(event, (error: unknown) => abort(OWN_PROCESS.blame?.(error) ?? error));
}

export function standardOutput(): NodeJS.WriteStream {
  return OWN_PROCESS.stdout ?? process.stdout;
}
