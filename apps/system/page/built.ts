// Reads the built files of the browser viewer. The installed package contains the files, and a
// clone of the repository builds them when they are missing or older than their sources.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../common/exit.ts';
import { packageRoot } from '../common/version.ts';
import { unpackPageFiles, type PageFiles } from './archive.ts';
import { areModificationTimesUnchanged } from './stamp.ts';

const PAGE_BUILD_SCRIPT = 'apps/web/build/main.ts';

type PageKind = 'viewer' | 'playground';

/**
 * The built files of the viewer or the playground. The viewer has only `index.html`, which is a
 * template. Errors: a `UsageError` if the files cannot be built or read.
 */
export async function loadOrBuildPage(form: PageKind, root = packageRoot()): Promise<PageFiles> {
  const file = `dist/${form}.br`;
  const isClone = existsSync(join(root, PAGE_BUILD_SCRIPT));
  const isBuilt = (): boolean =>
    existsSync(join(root, file)) && areModificationTimesUnchanged(root, `dist/${form}.stamp`);
  if (isClone && !isBuilt()) await buildPageFiles(form, root);
  try {
    return unpackPageFiles(readFileSync(join(root, file)));
  } catch {
    throw new UsageError(
      `${file} is missing or damaged in this copy of Whitewater`,
      isClone ? `type npm run page in ${root}` : 'install it again, without --ignore-scripts',
    );
  }
}

async function buildPageFiles(form: PageKind, root: string): Promise<void> {
  process.stderr.write('building the viewer …\n');
  const builder = spawn(process.execPath, [PAGE_BUILD_SCRIPT, form], {
    cwd: root,
    stdio: ['ignore', 2, 2],
  });
  await once(builder, 'close');
  if (builder.exitCode === 0) return;
  throw new UsageError(
    'the viewer could not be built; its first build downloads libraries',
    `to try again, type npm run page in ${root}`,
  );
}
