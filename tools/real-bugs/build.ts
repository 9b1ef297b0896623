// Builds an adapter with a published version of its library, and keeps it for the next time.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { globSync } from 'tinyglobby';
import { UsageError } from '../../apps/system/exit.ts';
import { hashOfFiles } from '../mutants/cache.ts';
import { LIBRARIES, type Library, type LibraryName } from './libraries.ts';
import { type Edit, edited } from './ports.ts';

export interface Order {
  readonly library: LibraryName;
  readonly version: string;
  readonly edits: readonly Edit[];
}

export const OUTPUTS = '.whitewater/real-bugs';

/** How many lines of each of a tool's outputs a failed build shows. */
const SHOWN_LINES = 8;

/** Returns the adapter's path from `root`. Errors: a `UsageError` if the version is missing or does not build. */
export function buildAdapter(order: Order, root: string, onStart: () => void): string {
  const { library, version, edits } = order;
  const recipe: Library = LIBRARIES[library];
  const adapters = join(root, 'adapters');
  // The same version can be in two pairs, with other edits.
  const place = `${OUTPUTS}/${library}-${version}-${edits.length}`;
  const program = `${place}/bin/${library}-${version}`;
  const folder = join(root, place);
  const stampFile = join(folder, 'stamp');
  const stamp = [
    hashOfFiles(recipe.sources, adapters),
    recipe.build.toString(),
    ...edits.flatMap(({ file, find, replace }) => [file, String(find), replace]),
  ].join('\n');
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return program;

  onStart();
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, 'bin'), { recursive: true });
  for (const file of globSync([...recipe.sources], { cwd: adapters, ignore: '**/target' }))
    cpSync(join(adapters, file), join(folder, file));
  for (const edit of edits) {
    const path = join(folder, edit.file);
    writeFileSync(path, edited(readFileSync(path, 'utf8'), edit));
  }
  recipe.build({
    folder,
    version,
    program: join(root, program),
    shared: join(root, OUTPUTS),
    run: (inside, ...command) => runTool(order, join(folder, inside), command),
  });
  writeFileSync(stampFile, stamp);
  return program;
}

function runTool({ library, version }: Order, cwd: string, [tool, ...words]: string[]): void {
  const env = {
    ...process.env,
    // It would replace the flag in .cargo/config.toml.
    RUSTFLAGS: undefined,
    PIP_ROOT_USER_ACTION: 'ignore',
  };
  const { error, status, stdout, stderr } = spawnSync(tool, words, { cwd, env, encoding: 'utf8' });
  if (error !== undefined)
    throw new UsageError(`cannot run ${tool}: ${error.message}`, `install ${tool}`);
  if (status === 0) return;
  throw new UsageError(
    `cannot build ${library} ${version}, because \`${tool} ${words[0]}\` failed`,
    // Maven begins its standard output with the error. The other tools end their standard error with it.
    ...linesOf(stdout).slice(0, SHOWN_LINES),
    ...linesOf(stderr).slice(-SHOWN_LINES),
    'name a version that the registry has; tools/real-bugs/ports.ts fits adapters to older versions',
  );
}

function linesOf(output: string): string[] {
  return stripVTControlCharacters(output)
    .split('\n')
    .filter((line) => line.trim() !== '');
}
