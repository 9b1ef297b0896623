// Works out how the user started Whitewater, so that the commands that reports suggest start the
// same program.

import { readFileSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { shellQuoted, type Shell } from '../../command-line/index.ts';

const WHITEWATER_COMMAND = 'whitewater';

/** What to type in `folder` to start `script`, which is an absolute path, possibly of a link. */
export function invocationCommandFor(folder: string, script: string, env = process.env): string {
  const file = tryRealPath(script) ?? script;
  // Under a package manager, ignore the node_modules folders on the PATH. They are there only while
  // the package manager runs, and not when the user types the command.
  const isManaged = env.npm_execpath !== undefined;
  const path = (env.PATH ?? '')
    .split(delimiter)
    .filter((place) => !isManaged || !place.includes('node_modules'));
  if (basename(script) === WHITEWATER_COMMAND && findInFolders(path, WHITEWATER_COMMAND) === file)
    return WHITEWATER_COMMAND;
  if (
    process.platform === 'win32' &&
    scriptOfBatchFile(findInFolders(path, `${WHITEWATER_COMMAND}.cmd`)) === file
  )
    return WHITEWATER_COMMAND;
  const installed = join('node_modules', WHITEWATER_COMMAND, 'bin/whitewater.js');
  if (isManaged && findInFolders(folderAndParents(folder), installed) === file)
    return `npx ${WHITEWATER_COMMAND}`;

  const start = isManaged ? file : script;
  const below = relative(folder, start);
  const place = below.startsWith('..') || isAbsolute(below) ? start : below;
  const word = shellQuoted(
    place.includes(sep) && !place.startsWith('-') ? place : `.${sep}${place}`,
  );
  return start.endsWith('.js') ? `node ${word}` : word;
}

/** The kind of shell into which the user types. Git Bash and its like set `SHELL` or `MSYSTEM`. */
export function detectShell(platform = process.platform, env = process.env): Shell {
  return platform === 'win32' && (env.SHELL ?? env.MSYSTEM) === undefined ? 'windows' : 'sh';
}

/**
 * The script that a batch file starts. On Windows, a package manager writes a batch file instead of
 * a link, with a path relative to its own folder.
 */
function scriptOfBatchFile(batchFile: string | undefined): string | undefined {
  if (batchFile === undefined) return undefined;
  try {
    const path = /"%~?dp0%?\\([^"]+\.js)"/.exec(readFileSync(batchFile, 'utf8'))?.[1];
    return path && tryRealPath(join(dirname(batchFile), ...path.split('\\')));
  } catch {
    return undefined;
  }
}

/** The real path of `file` in the first of `folders` that contains it. */
function findInFolders(folders: readonly string[], file: string): string | undefined {
  for (const folder of folders) {
    const found = tryRealPath(join(folder, file));
    if (found !== undefined) return found;
  }
  return undefined;
}

function folderAndParents(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...folderAndParents(dirname(folder))];
}

function tryRealPath(path: string): string | undefined {
  try {
    return realpathSync.native(path);
  } catch {
    return undefined;
  }
}
