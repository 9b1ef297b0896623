// `--calls-out` saves the protocol calls of one run, exactly as the adapter reads them. A command
// makes many runs in one adapter process, so the run is repeated in a fresh process. Piping the
// file into the adapter then reproduces that run.

import type { RaftFactory } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import type { EngineOptions, RunningTest } from '../runs/engine.ts';
import { runToEnd } from '../runs/execute.ts';
import { UsageError } from '../common/exit.ts';
import { openOutputStream } from '../files/stream.ts';
import { checkedOutputPath } from '../files/target.ts';
import type { CommandHost } from '../common/host.ts';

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
  { callsOut: file, adapter, adapterTimeout, withoutPowerCuts }: EngineOptions,
  host: CommandHost,
): AdapterCallSaver | undefined {
  if (file === undefined) return undefined;
  if (adapter === undefined)
    throw new UsageError('--calls-out saves the calls of an adapter', 'name it with --adapter');
  checkedOutputPath(file, {
    option: '--calls-out',
    folder: host.folder,
    writes: 'report',
  });
  return async (start) => {
    if (host.interrupted.aborted) return;
    const { openAdapter, commandWithInputFile } = await import('./command.ts');
    let opened = openOutputStream(file, '--calls-out', host.folder);
    let problem: UsageError | undefined;
    const onCalls = (bytes: Uint8Array, areFirst: boolean): void => {
      try {
        // After a timeout, a new adapter process gets all calls again, so the file starts over.
        if (areFirst) {
          opened.close();
          opened = openOutputStream(file, '--calls-out', host.folder);
        }
        opened.write(bytes);
      } catch (error) {
        // Report a write error after the run, because throwing here would count as a failure of the
        // run.
        problem ??= error as UsageError;
      }
    };
    using raft = openAdapter({ adapter, adapterTimeout, withoutPowerCuts, onCalls });
    const { test, seed } = await runToEnd(start(raft), host.interrupted, {}).finally(() =>
      opened.close(),
    );
    if (problem !== undefined) throw problem;
    if (host.interrupted.aborted) return;
    host.err.write(
      `saved the calls of ${printable(`"${test}" with seed ${seed}`)}; to repeat them:\n  ${printable(commandWithInputFile(adapter, file))}\n`,
    );
  };
}
