// `whitewater init --update`: replaces a project's kit with this release's.

import { join, resolve } from 'node:path';
import { commandName, printable } from '../../../sim/view/index.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { shownPath } from '../../system/files/port.ts';
import { type Host, writeJson } from '../../system/host.ts';
import { PROJECT_FILE } from '../../system/project-file.ts';
import { packageVersion } from '../../system/version.ts';
import { type InitOptions, nameOf } from './command.ts';
import { type InstalledKit, isBuildOutput, isWithin, kitIn, kitRoots } from './installed.ts';
import { readJsonObject } from './kit.ts';
import { LANGUAGE_ALIASES, LANGUAGES } from './languages.ts';
import { type KitFileChanges, swapFiles, undoKilledSwap } from './swap.ts';
import { planUpdate } from './update-plan.ts';
import { textAt } from './write.ts';

type NamedKit = InstalledKit & { readonly name: string };

/** Runs `init --update`. `words` are a language and a folder, and either can be left out. */
export async function updateCommand(
  words: readonly string[],
  { config, server, json }: InitOptions,
  host: Host,
): Promise<ExitStatus> {
  if (config ?? server) {
    const flag = config ? '--config' : '--server';
    throw new UsageError(
      `--update replaces only the kit, so it takes no ${flag}`,
      `leave out ${flag}`,
    );
  }
  const hasLanguage =
    words.length > 1 ||
    Object.hasOwn({ ...LANGUAGES, ...LANGUAGE_ALIASES }, words.at(0)?.toLowerCase() ?? '');
  const folder = resolve(host.folder, words.at(hasLanguage ? 1 : 0) ?? '.');
  const kits = kitsIn(folder, hasLanguage ? nameOf(words[0]) : undefined, host);
  const plans = kits.map((kit) => ({ kit, changes: planUpdate(kit, host.folder) }));
  for (const { kit, changes } of plans) {
    if (!(await swapFiles(kit.root, changes, host.interrupted))) {
      host.err.write(
        `whitewater: interrupted; the kit in ${placeOf(kit.root, host)} is unchanged\n`,
      );
      return EXIT.interrupted;
    }
    if (!json) host.out.write(updateSummary(kit, changes, host));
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
      status: EXIT.ok,
    });
  return EXIT.ok;
}

function kitsIn(folder: string, named: string | undefined, host: Host): NamedKit[] {
  const { adapter } = readJsonObject(join(folder, PROJECT_FILE));
  const roots = kitRoots(folder, typeof adapter === 'string' ? adapter : undefined).filter((root) =>
    isWithin(root, folder),
  );
  for (const root of roots) undoKilledSwap(root);
  const kits = roots.flatMap((root) =>
    (named === undefined ? Object.keys(LANGUAGES) : [named]).flatMap((name) => {
      const kit = kitIn(root, LANGUAGES[name], named !== undefined);
      return kit === undefined || isBuildOutput(kit, roots, folder) ? [] : { ...kit, name };
    }),
  );
  if (kits.length > 0) return kits;
  if (/pub trait Node\b[^]*pub struct Hello\b/.test(textAt(join(folder, 'src/lib.rs')) ?? '')) {
    throw new UsageError(
      'nothing was updated, because src/lib.rs looks like the Rust skeleton of 0.5.0, whose trait `Node` differs from the kit’s',
      `your adapter still works as it is; to use the kit, type ${commandName()} init rust, and move your code there`,
    );
  }
  throw new UsageError(
    `found no kit${named === undefined ? '' : ` for ${named}`} in ${placeOf(folder, host)}`,
    `name the folder that init wrote: ${commandName()} init --update LANGUAGE FOLDER`,
    `to start a project: ${commandName()} init LANGUAGE --config`,
  );
}

function updateSummary(
  { name, root }: NamedKit,
  { written, removed }: KitFileChanges,
  host: Host,
): string {
  const kit = `kit for ${name} in ${placeOf(root, host)}`;
  const count = written.size + removed.length;
  if (count === 0) return `The ${kit} is already that of ${packageVersion()}.\n`;
  return (
    `Updated the ${kit} to ${packageVersion()}, which changed ${count} of its files and none of yours.\n` +
    `Next, test your adapter with \`${commandName()} check-adapter\`. If your project file has no "build", build it first.\n`
  );
}

function placeOf(path: string, { folder }: Host): string {
  return path === folder ? 'this folder' : printable(shownPath(path, folder));
}
