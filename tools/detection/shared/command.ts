// What the command lines of the benchmarks have in common.

import { setFlagsFromString } from 'node:v8';
import type { Command, OptionValues } from '@commander-js/extra-typings';
import { runCommandCatchingErrors } from '../../../apps/cli/shared/arguments/commander.ts';
import { createProcessHost } from '../../../apps/cli/process-host.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../apps/system/common/exit.ts';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import { BASE_V8_FLAGS } from '../../../apps/system/workers/v8-flags.ts';
import { BugError, nearestBug } from '../planting/index.ts';

/** Parses the arguments of this process, runs the benchmark, and sets the exit status. Never throws. */
export async function runBenchmark<Options extends OptionValues>(
  programFor: (host: CommandHost) => Command<[], Options>,
  benchmark: (options: Options, host: CommandHost) => Promise<ExitStatus>,
): Promise<void> {
  for (const flag of BASE_V8_FLAGS) setFlagsFromString(flag);
  const host = createProcessHost({ colours: false });
  const words = process.argv.slice(2);
  const program = programFor(host);
  process.exitCode ??= await runCommandCatchingErrors(program, words, host, async () => {
    try {
      return await benchmark(program.parse(words, { from: 'user' }).opts(), host);
    } catch (error) {
      if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
      throw error instanceof BugError ? new UsageError(error.message) : error;
    }
  });
}

/** Errors: a `UsageError` if `--only` names something that is not among `ids`. */
export function checkOnly(
  only: readonly string[] | undefined,
  ids: readonly string[],
  noun: 'bug' | 'fix',
): void {
  const unknown = only?.find((id) => !ids.includes(id));
  if (unknown !== undefined)
    throw new UsageError(`there is no ${noun} ${unknown}`, nearestBug(unknown, ids));
}
