// Builds the project's adapter before a command, and tells afterwards if its code has changed meanwhile.

import { resolve } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { printable, type TestTargetOptions } from '../../sim/view/index.ts';
import {
  type Change,
  changesBetween,
  changesText,
  checksumsOf,
  stampsOf,
} from '../system/code/checksums.ts';
import { filesAmong, programsIn } from '../system/code/named-files.ts';
import type { Host } from '../system/host.ts';

/** The code with which a command began. */
export interface BuiltCode {
  readonly codeChanged: NonNullable<Host['codeChanged']>;
  /** To be called when the command has ended. */
  readonly warnIfChanged: () => void;
}

/** Errors: a `UsageError` if the build fails. */
export async function buildFirst(
  command: CommandUnknownOpts,
  host: Host,
): Promise<BuiltCode | undefined> {
  const options: TestTargetOptions & { readonly watch?: boolean } = command.opts();
  // `--watch` builds before each run, and outlives a failed build.
  if (options.watch === true || (await showsTrace(command, host))) return;
  return builtCode(options, host);
}

/** Errors: a `UsageError` if the build fails. */
export async function builtCode(tested: TestTargetOptions, host: Host): Promise<BuiltCode> {
  if (tested.adapter !== undefined)
    (await import('./init/check-kits.ts')).checkKits(tested.adapter, host);
  const inSources = await followSources(tested, host);
  const inPrograms = followPrograms(tested, host);
  const codeChanged = (): Change[] | undefined => {
    const changes = [...inSources(), ...inPrograms()];
    return changes.length > 0 ? changes : undefined;
  };
  const warnIfChanged = (): void => {
    const change = changesText(codeChanged() ?? []);
    if (change === undefined) return;
    host.err.write(
      `warning: ${printable(change)} since this command began; repeat it to test today’s code\n`,
    );
  };
  return { codeChanged, warnIfChanged };
}

async function followSources({ project }: TestTargetOptions, host: Host): Promise<() => Change[]> {
  if (project === undefined) return () => [];
  const { buildProject, sourcesOf } = await import('../system/code/build.ts');
  const built = await buildProject(project, host);
  return () => changesBetween(built, sourcesOf(project, host.folder));
}

/** Without `sources`, only the programs that the adapter's command names are known. */
function followPrograms({ adapter, project }: TestTargetOptions, { folder }: Host): () => Change[] {
  if (adapter === undefined || project?.sources !== undefined) return () => [];
  const programs = filesAmong(programsIn(adapter), folder);
  // Reading a program takes time, but the build of another command may write the same program again.
  const describe = project?.build === undefined ? stampsOf : checksumsOf;
  const before = describe(programs, folder);
  return () => changesBetween(before, describe(programs, folder));
}

/** A recorded trace needs no adapter. */
async function showsTrace(command: CommandUnknownOpts, { folder }: Host): Promise<boolean> {
  if (command.name() !== 'view') return false;
  const { isTrace } = await import('./page/view.ts');
  return isTrace(resolve(folder, command.args[0]));
}
