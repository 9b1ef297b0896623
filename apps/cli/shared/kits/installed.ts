// Finds the kits that are installed in a project.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { commandName } from '../../../command-line/index.ts';
import { programPathsInCommand } from '../../../system/code/named-files.ts';
import { DEFAULT_ADAPTER_FOLDER } from '../../../system/project/project-search.ts';
import { UsageError } from '../../../system/common/exit.ts';
import {
  APPLICATION_KIT,
  EXAMPLE_SERVER_FOLDER,
  KIT_LANGUAGES,
  type KitLanguage,
} from './languages.ts';

/** A folder that has, or may have, the kit of a language. */
export interface KitPlace {
  /** The folder that contains the kit's folders, such as `kit` or `protocol`. */
  readonly root: string;
  /** The language's key in `KIT_LANGUAGES`. */
  readonly name: string;
  readonly language: KitLanguage;
}

/** Pairs each of the `roots` with each language. */
export function kitPlacesIn(roots: readonly string[]): KitPlace[] {
  return roots.flatMap((root) =>
    Object.entries(KIT_LANGUAGES).map(([name, language]) => {
      const isOfApplication = name === 'go' && existsSync(join(root, 'onraft'));
      return { root, name, language: isOfApplication ? APPLICATION_KIT : language };
    }),
  );
}

/** Whether `init` wrote the project with `--server`, and so without the examples for libraries. */
export function isServerProject({ root, language }: KitPlace): boolean {
  const has = (file: string): boolean => existsSync(join(root, file));
  return (
    language.server !== undefined &&
    has(EXAMPLE_SERVER_FOLDER) &&
    !language.programs.every(({ edit }) => has(edit))
  );
}

/** The command that writes a project into a new subfolder of the folder `current`. */
export function newProjectCommand(name: string, isForServer: boolean, current: string): string {
  for (let count = 1; ; count++) {
    const folder = count === 1 ? DEFAULT_ADAPTER_FOLDER : `${DEFAULT_ADAPTER_FOLDER}-${count}`;
    if (!existsSync(join(current, folder)))
      return `${commandName()} init ${name} ${folder}${isForServer ? ' --server' : ''}`;
  }
}

/**
 * The folders that may hold a kit: those where `init` writes one, and the ancestors of the
 * adapter's programs. Whitewater's own `adapters/` folders are excluded.
 */
export function candidateKitRoots(folder: string, adapter?: string): string[] {
  const around = programsInAdapterCommand(adapter).flatMap((program) =>
    ancestorsUpToCommonFolder(resolve(folder, program), folder),
  );
  const all = new Set([...defaultKitRoots(folder), ...around]);
  return [...all].filter((root) => !isPackagedKitRoot(root));
}

function defaultKitRoots(folder: string): string[] {
  const below = listFolderOrEmpty(folder).filter((name) =>
    new RegExp(`^${DEFAULT_ADAPTER_FOLDER}(-\\d+)?$`).test(name),
  );
  return [folder, ...below.map((name) => join(folder, name))];
}

/**
 * Returns the programs in the adapter's command line. An invalid command line gives none: it is
 * reported later, when the adapter starts, with its line in the project file.
 */
function programsInAdapterCommand(adapter: string | undefined): string[] {
  try {
    return adapter === undefined ? [] : programPathsInCommand(adapter);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** Whether `root` is directly inside the `adapters` folder of a copy of Whitewater. */
function isPackagedKitRoot(root: string): boolean {
  const parent = dirname(root);
  return basename(parent) === 'adapters' && existsSync(join(parent, '../bin/whitewater.js'));
}

/** The ancestors of `path`, up to and including the first that also contains `folder`. */
function ancestorsUpToCommonFolder(path: string, folder: string): string[] {
  const parent = dirname(path);
  if (parent === path) return [];
  return isPathInFolder(folder, parent)
    ? [parent]
    : [parent, ...ancestorsUpToCommonFolder(parent, folder)];
}

export function isPathInFolder(path: string, folder: string): boolean {
  return join(path, sep).startsWith(join(folder, sep));
}

/** The sorted names in a folder. Empty if the folder cannot be read. */
export function listFolderOrEmpty(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}
