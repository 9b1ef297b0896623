// Writes runs as HTML files.

import { createHash } from 'node:crypto';
import { basename, dirname, join, resolve } from 'node:path';
import { type CarriedRun, packRun, RUN_SLOT } from '../../page-data/index.ts';
import { describeSystemError, UsageError } from '../common/exit.ts';
import { withoutAdapterArguments } from '../files/adapter-arguments.ts';
import { freeFileName } from '../files/free-name.ts';
import { makeFolder } from '../files/make-folder.ts';
import { saveOutput } from '../files/save-output.ts';
import { loadOrBuildPage } from './built.ts';

/** The folder for HTML pages, unless the user names another. */
export const DEFAULT_PAGES_FOLDER = 'whitewater-out/pages';

/**
 * A file name that differs between files, tests, seeds and implementations, and is safe on every
 * system.
 */
function pageFileNameOf({ scenario, reproduce }: CarriedRun): string {
  const { file, test, seed } = scenario;
  const words = basename(file, '.raft').match(/\w+/g) ?? ['test'];
  const hash = createHash('sha256').update(JSON.stringify([file, test, seed, reproduce]));
  return `${words.join('-').slice(0, 80)}-${hash.digest('hex').slice(0, 8)}.html`;
}

/**
 * A path for a run's HTML page in the folder `pages` that overwrites none of the user's files. Both
 * paths are relative to `folder`.
 */
export function freePagePath(run: CarriedRun, pages: string, folder: string): string {
  return freeFileName(join(pages, pageFileNameOf(run)), folder, 'report');
}

/** Creates the folder for HTML pages. `pages` is relative to `folder`. Errors: a `UsageError`. */
export function makePagesFolder(pages: string, folder: string): void {
  try {
    makeFolder(resolve(folder, pages));
  } catch (error) {
    const isFile = (error as NodeJS.ErrnoException).code === 'EEXIST';
    const reason = isFile ? 'a file is in the way' : describeSystemError(error, 'write');
    throw new UsageError(`cannot create the folder ${pages}: ${reason}`, 'choose another folder');
  }
}

/**
 * Writes the viewer with an embedded run to `file`, and creates missing folders. `file` is relative
 * to `folder`. Errors: a `UsageError`, also if the file is the user's work.
 */
export async function writeViewerPage(
  run: CarriedRun,
  file: string,
  folder: string,
): Promise<void> {
  const template = (await loadOrBuildPage('viewer')).get('index.html') ?? '';
  makePagesFolder(dirname(file), folder);
  const shared = {
    ...run,
    reproduce: withoutAdapterArguments(run.reproduce),
    notices: run.notices.map(withoutAdapterArguments),
  };
  saveOutput(file, 'report', template.replace(RUN_SLOT, await packRun(shared)), folder);
}
