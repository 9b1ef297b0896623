// Finds the built page. The package contains it; a clone builds it when it is missing or older than its sources.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../exit.ts';
import { packageRoot } from '../version.ts';
import { isCurrent } from './stamp.ts';

const BUILDER = 'web/build/main.ts';
const PATHS = { viewer: 'dist/viewer.html', playground: 'dist/page' };

/** The path of the viewer's template, or of the playground's folder. Errors: a `UsageError` if it cannot be built. */
export async function builtPage(form: keyof typeof PATHS, root = packageRoot()): Promise<string> {
  const path = join(root, PATHS[form]);
  const isClone = existsSync(join(root, BUILDER));
  if (existsSync(path) && (!isClone || isCurrent(root, `dist/${form}.stamp`))) return path;
  if (!isClone) {
    throw new UsageError(
      `this copy of Whitewater was packed without ${PATHS[form]}`,
      'type npm pack in a clone, and install the result',
    );
  }
  process.stderr.write('building the page …\n');
  const builder = spawn(process.execPath, ['--import', 'tsx', BUILDER, form], {
    cwd: root,
    stdio: ['ignore', 2, 2],
  });
  await once(builder, 'close');
  if (builder.exitCode === 0) return path;
  throw new UsageError(
    'the page could not be built; its first build downloads libraries',
    `to try again, type npm run page in ${root}`,
  );
}
