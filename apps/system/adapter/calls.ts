// `--calls-out` saves the protocol calls of one run, exactly as the adapter reads them. A command
// makes many runs in one adapter process, so the run is repeated in a fresh process. Piping the
// file into the adapter then reproduces that run.

import { truncateSync } from 'node:fs';
import type { RaftFactory } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import type { EngineOptions, RunningTest } from '../engine-loader.ts';
import { runToEnd } from '../execute.ts';
import { describeSystemError, UsageError } from '../exit.ts';
import { checkedOutputPath } from '../files/target.ts';
import { openToWrite } from '../files/write.ts';
import type { CommandHost } from '../host.ts';

/**
 * Makes a run, and saves its calls to the adapter in a file. Errors: a `UsageError` if the file
 * cannot be written.
 */
export type AdapterCallSaver = (start: (raft: RaftFactory) => RunningTest) => Promise<void>;

/**
 * Returns the function that saves a run's calls to the file of `--calls-out`, or undefined without
 * that option. Errors: a `UsageError` for unusable options, thrown now and not after a long run.
 */
export function createAdapterCallSaver(
  { callsOut: file, adapter, adapterTimeout }: EngineOptions,
  host: CommandHost,
): AdapterCallSaver | undefined {
  if (file === undefined) return undefined;
  if (adapter === undefined)
    throw new UsageError('--calls-out saves the calls of an adapter', 'name it with --adapter');
  const path = checkedOutputPath(file, {
    option: '--calls-out',
    folder: host.folder,
    writes: 'report',
  });
  return async (start) => {
    if (host.interrupted.aborted) return;
    const { openAdapter, commandWithInputFile } = await import('./command.ts');
    const opened = openToWrite(path, { existing: 'append' });
    let problem: string | undefined;
    const onCalls = (bytes: Uint8Array, areFirst: boolean): void => {
      try {
        // After a timeout, a new adapter process gets all calls again, so the file starts over.
        // Truncate by path, because Windows cannot truncate through a descriptor that appends.
        if (areFirst) truncateSync(path);
        opened.write(bytes);
      } catch (error) {
        // Report a write error after the run, because throwing here would count as a failure of the
        // run.
        problem ??= describeSystemError(error, 'write');
      }
    };
    const raft = openAdapter({ adapter, adapterTimeout, onCalls });
    const { test, seed } = await runToEnd(start(raft), host.interrupted, {}).finally(() => {
      raft.end();
      opened.close();
    });
    if (problem !== undefined) throw new UsageError(`cannot write ${file}: ${problem}`);
    if (host.interrupted.aborted) return;
    host.err.write(
      `saved the calls of ${printable(`"${test}" with seed ${seed}`)}; to repeat them:\n  ${printable(commandWithInputFile(adapter, file))}\n`,
    );
  };
}
