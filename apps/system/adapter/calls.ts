// `--calls-out`: the calls of one run, as the adapter reads them. A command makes many runs in one
// process, so the run is made once more in a new one, which the file can then stand in for.

import { truncateSync } from 'node:fs';
import type { RaftFactory } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import type { EngineOptions, RunningTest } from '../engine-loader.ts';
import { runToEnd } from '../execute.ts';
import { systemReason, UsageError } from '../exit.ts';
import { targetPath } from '../files/target.ts';
import { openToWrite } from '../files/write.ts';
import type { Host } from '../host.ts';

/** Makes a run and saves its calls. Errors: a `UsageError` if they cannot be written. */
export type SaveCalls = (start: (raft: RaftFactory) => RunningTest) => Promise<void>;

/** Undefined without `callsOut`. Errors: a `UsageError` if the options cannot work, so that this shows before a long run. */
export function callSaver(
  { callsOut: file, adapter, adapterTimeout }: EngineOptions,
  host: Host,
): SaveCalls | undefined {
  if (file === undefined) return undefined;
  if (adapter === undefined)
    throw new UsageError('--calls-out saves the calls of an adapter', 'name it with --adapter');
  const path = targetPath(file, { option: '--calls-out', folder: host.folder, writes: 'report' });
  return async (start) => {
    if (host.interrupted.aborted) return;
    const { openAdapter, withInput } = await import('./command.ts');
    const opened = openToWrite(path, { existing: 'append' });
    let problem: string | undefined;
    const onCalls = (bytes: Uint8Array, areFirst: boolean): void => {
      try {
        // A process that replaces a silent one gets all calls again. Windows cannot truncate through
        // a descriptor that appends.
        if (areFirst) truncateSync(path);
        opened.write(bytes);
      } catch (error) {
        // Thrown here, it would count as a failure of the run.
        problem ??= systemReason(error, 'write');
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
      `saved the calls of ${printable(`"${test}" with seed ${seed}`)}; to repeat them:\n  ${printable(withInput(adapter, file))}\n`,
    );
  };
}
