// Builds the project's adapter before a command, and says afterwards if its sources have changed meanwhile.

import { resolve } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { printable, type Tested } from '../../sim/view/index.ts';
import { buildProject, sourcesOf } from '../system/code/build.ts';
import { changesBetween, changesText } from '../system/code/checksums.ts';
import type { Host } from '../system/host.ts';

/** Returns what to call when the command has ended. Errors: a `UsageError` if the build fails. */
export async function buildFirst(
  command: CommandUnknownOpts,
  host: Host,
): Promise<(() => void) | undefined> {
  const { project, watch }: Tested & { readonly watch?: boolean } = command.opts();
  // `--watch` builds before each run, and outlives a failed build.
  if (project === undefined || watch === true || (await showsTrace(command, host))) return;
  const built = await buildProject(project, host);
  return () => {
    const change = changesText(changesBetween(built, sourcesOf(project, host.folder)));
    if (change === undefined) return;
    host.err.write(
      `warning: ${printable(change)} since this command began; repeat it to test today’s code\n`,
    );
  };
}

/** A recorded trace needs no adapter. */
async function showsTrace(command: CommandUnknownOpts, { folder }: Host): Promise<boolean> {
  if (command.name() !== 'view') return false;
  const { isTrace } = await import('./page/view.ts');
  return isTrace(resolve(folder, command.args[0]));
}
