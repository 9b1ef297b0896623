// `whitewater init --update`: replaces a project's kit with this release's.

import { join, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { commandName } from '../../command-line/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { displayPathOf } from '../../system/files/port.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { packageVersion } from '../../system/common/version.ts';
import { type InitOptions, resolveLanguageName } from './action.ts';
import {
  type InstalledKit,
  isCompiledCopyOfKit,
  isPathInFolder,
  findInstalledKit,
  candidateKitRoots,
} from './installed.ts';
import { readJsonObject } from './kit.ts';
import { LANGUAGE_ALIASES, KIT_LANGUAGES } from './languages.ts';
import { type KitFileChanges, replaceKitFilesAtomically, rollBackKilledKitUpdate } from './swap.ts';
import { weakerFailOnWarning } from './update-fail-on.ts';
import { planKitUpdate } from './update-plan.ts';
import { readTextIfPossible } from './write.ts';

type KitWithLanguageName = InstalledKit & { readonly name: string };

/** Runs `init --update`. `words` are a language and a folder, and either can be left out. */
export async function updateKitCommand(
  words: readonly string[],
  { server, json }: InitOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  if (server)
    throw new UsageError(
      '--update replaces only the kit, so it takes no --server',
      'leave out --server',
    );
  const hasLanguage =
    words.length > 1 ||
    Object.hasOwn({ ...KIT_LANGUAGES, ...LANGUAGE_ALIASES }, words.at(0)?.toLowerCase() ?? '');
  const folder = resolve(host.folder, words.at(hasLanguage ? 1 : 0) ?? '.');
  const kits = findKitsToUpdate(
    folder,
    hasLanguage ? resolveLanguageName(words[0]) : undefined,
    host,
  );
  const plans = kits.map((kit) => ({ kit, changes: planKitUpdate(kit, host.folder) }));
  for (const { kit, changes } of plans) {
    const warning = weakerFailOnWarning(kit);
    if (!(await replaceKitFilesAtomically(kit.root, changes, host.interrupted))) {
      host.err.write(
        `whitewater: interrupted; the kit in ${folderNameForMessage(kit.root, host)} is unchanged\n`,
      );
      return EXIT_STATUS.interrupted;
    }
    if (!json) host.out.write(formatKitUpdateSummary(kit, changes, host));
    if (warning !== undefined) host.err.write(`warning: ${warning}\n`);
  }
  const updated = plans.map(({ kit, changes }) => ({
    language: kit.name,
    folder: kit.root,
    written: [...changes.written.keys()].sort(),
    removed: changes.removed,
  }));
  if (json)
    writeJson(host.out, {
      type: 'update',
      release: packageVersion(),
      kits: updated,
      status: EXIT_STATUS.ok,
    });
  return EXIT_STATUS.ok;
}

function findKitsToUpdate(
  folder: string,
  named: string | undefined,
  host: CommandHost,
): KitWithLanguageName[] {
  const { adapter } = readJsonObject(join(folder, PROJECT_FILE_NAME));
  const roots = candidateKitRoots(folder, typeof adapter === 'string' ? adapter : undefined).filter(
    (root) => isPathInFolder(root, folder),
  );
  for (const root of roots) rollBackKilledKitUpdate(root);
  const kits = roots.flatMap((root) =>
    (named === undefined ? Object.keys(KIT_LANGUAGES) : [named]).flatMap((name) => {
      const kit = findInstalledKit(root, KIT_LANGUAGES[name], named !== undefined);
      return kit === undefined || isCompiledCopyOfKit(kit, roots, folder) ? [] : { ...kit, name };
    }),
  );
  if (kits.length > 0) return kits;
  if (
    /pub trait Node\b[^]*pub struct Hello\b/.test(
      readTextIfPossible(join(folder, 'src/lib.rs')) ?? '',
    )
  ) {
    throw new UsageError(
      'nothing was updated, because src/lib.rs looks like the Rust skeleton of 0.5.0, whose trait `Node` differs from the kit’s',
      `your adapter still works as it is; to use the kit, type ${commandName()} init rust, and move your code there`,
    );
  }
  throw new UsageError(
    `found no kit${named === undefined ? '' : ` for ${named}`} in ${folderNameForMessage(folder, host)}`,
    `name the folder that init wrote: ${commandName()} init --update LANGUAGE FOLDER`,
    `to start a project: ${commandName()} init LANGUAGE`,
  );
}

function formatKitUpdateSummary(
  { name, root }: KitWithLanguageName,
  { written, removed }: KitFileChanges,
  host: CommandHost,
): string {
  const kit = `kit for ${name} in ${folderNameForMessage(root, host)}`;
  const count = written.size + removed.length;
  if (count === 0) return `The ${kit} is already that of ${packageVersion()}.\n`;
  return (
    `Updated the ${kit} to ${packageVersion()}, which changed ${count} of its files and none of yours.\n` +
    `Next, test your adapter with \`${commandName()} check-adapter\`. If your project file has no "build", build it first.\n`
  );
}

function folderNameForMessage(path: string, { folder }: CommandHost): string {
  return path === folder ? 'this folder' : printable(displayPathOf(path, folder));
}
