// Builds an adapter with a published version of its library, and keeps it for the next time.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { globSync } from 'tinyglobby';
import { UsageError } from '../../../apps/system/common/exit.ts';
import { hashOfFiles } from '../planted-libraries/cache.ts';
import { LIBRARIES, type Library, type LibraryName } from './libraries.ts';
import { type Edit, edited } from './ports.ts';

export interface Order {
  readonly library: LibraryName;
  readonly version: string;
  /** Of the adapter. */
  readonly edits: readonly Edit[];
  /** Of the library. */
  readonly planted?: readonly Edit[] | undefined;
}

export const OUTPUTS = '.whitewater/fixed-upstream';

/** How many lines of each of a tool's outputs a failed build shows. */
const SHOWN_LINES = 8;

/** Returns the adapter's path from `root`. Errors: a `UsageError` if the version is missing or does not build. */
export function buildAdapter(order: Order, root: string, onStart: () => void): string {
  const { library, version, edits, planted = [] } = order;
  const recipe: Library = LIBRARIES[library];
  const adapters = join(root, 'adapters');
  // The same version can be in two pairs, with other edits.
  const place = `${OUTPUTS}/${library}-${version}-${edits.length}${planted.length > 0 ? '-planted' : ''}`;
  const program = `${place}/bin/${library}-${version}`;
  const folder = join(root, place);
  const stampFile = join(folder, 'stamp');
  const stamp = [
    hashOfFiles(recipe.sources, adapters),
    recipe.build.toString(),
    ...[...edits, ...planted].flatMap(({ file, find, replace }) => [file, String(find), replace]),
  ].join('\n');
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return program;

  onStart();
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, 'bin'), { recursive: true });
  for (const file of globSync([...recipe.sources], { cwd: adapters, ignore: '**/target' }))
    cpSync(join(adapters, file), join(folder, file));
  editIn(folder, edits);
  const plant = (source: string): string => {
    const copy = join(folder, 'library');
    // The source may be read-only, and `cp` would keep that.
    for (const file of globSync('**', { cwd: source })) {
      mkdirSync(dirname(join(copy, file)), { recursive: true });
      writeFileSync(join(copy, file), readFileSync(join(source, file)));
    }
    editIn(copy, planted);
    return copy;
  };
  recipe.build({
    plant: planted.length > 0 ? plant : undefined,
    folder,
    version,
    program: join(root, program),
    shared: join(root, OUTPUTS),
    run: (inside, ...command) => runTool(order, join(folder, inside), command),
  });
  writeFileSync(stampFile, stamp);
  return program;
}

function editIn(folder: string, edits: readonly Edit[]): void {
  for (const edit of edits) {
    const path = join(folder, edit.file);
    writeFileSync(path, edited(readFileSync(path, 'utf8'), edit));
  }
}

function runTool({ library, version }: Order, cwd: string, [tool, ...words]: string[]): string {
  const env = {
    ...process.env,
    // It would replace the flag in .cargo/config.toml.
    RUSTFLAGS: undefined,
    PIP_ROOT_USER_ACTION: 'ignore',
  };
  const { error, status, stdout, stderr } = spawnSync(tool, words, { cwd, env, encoding: 'utf8' });
  if (error !== undefined)
    throw new UsageError(`cannot run ${tool}: ${error.message}`, `install ${tool}`);
  if (status === 0) return stdout;
  throw new UsageError(
    `cannot build ${library} ${version}, because \`${tool} ${words[0]}\` failed`,
    // Maven begins its standard output with the error. The other tools end their standard error with it.
    ...linesOf(stdout).slice(0, SHOWN_LINES),
    ...linesOf(stderr).slice(-SHOWN_LINES),
    'name a version that the registry has; tools/detection/fixed-upstream/ports.ts fits adapters to older versions',
  );
}

function linesOf(output: string): string[] {
  return stripVTControlCharacters(output)
    .split('\n')
    .filter((line) => line.trim() !== '');
}
