// The ways to get the package: packed, from Git, and in a clone.

import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';
import { Shell } from './shell.ts';

/** An alarm for accidents, such as a packed build folder. If the package outgrows it, raise it by a quarter. */
const BYTES_MAX = 28_200_000;
const clone = new Shell(process.cwd());

export interface Packed {
  readonly file: string;
  readonly bytes: number;
  /** Sorted. */
  readonly paths: readonly string[];
}

export async function pack(home: Shell): Promise<Packed> {
  const { out, err, status } = await clone.ended(
    `npm pack --json --pack-destination '${home.folder}'`,
  );
  assert.equal(status, 0, out + err);
  const [{ filename, unpackedSize, files }] = JSON.parse(out.slice(out.search(/^\[/m))) as {
    filename: string;
    unpackedSize: number;
    files: { path: string }[];
  }[];
  const paths = files.map(({ path }) => path).sort();
  return { file: home.path(filename), bytes: unpackedSize, paths };
}

export function checkSize({ bytes, paths }: Packed): void {
  console.log(`the package unpacks to ${(bytes / 1e6).toFixed(2)} MB in ${paths.length} files`);
  assert(bytes <= BYTES_MAX, 'npm pack --dry-run lists them');
  // `files` in package.json names each folder, because npm 12 takes minutes for a pattern.
  const declarations = globSync('dist/**/*.d.ts', { ignore: ['dist/{apps/cli,tools,page}'] });
  assert.deepEqual(
    declarations.filter((path) => !paths.includes(path)),
    [],
  );
}

/** test/docs checks the links within the repository, which has more files. */
export function checkLinks({ paths }: Packed): void {
  const isPacked = (target: string): boolean =>
    paths.some((path) => path === target || path.startsWith(posix.join(target, '/')));
  const dead = paths
    .filter((path) => path.endsWith('.md'))
    .flatMap((page) =>
      [...proseOf(page).matchAll(/\]\((?!https?:)([^)#\s]+)/g)]
        .filter(([, link]) => !isPacked(posix.join(posix.dirname(page), link)))
        .map(([, link]) => `${page}: ${link}`),
    );
  assert.deepEqual(dead, [], `add these to "files" in package.json:\n${dead.join('\n')}`);
}

/** A page without its code blocks, in which `list[0](argument)` is no link. */
function proseOf(page: string): string {
  return readFileSync(page, 'utf8').replace(/^```[^]*?^```$/gm, '');
}

/** npx runs `prepare` once for each clone, which must not build what is built. */
export async function checkClone(home: Shell): Promise<void> {
  const built = (): number => statSync('dist/command/main.js').mtimeMs;
  const before = built();
  const shell = clone.with({ npm_config_cache: home.path('cache') });
  assert.match(await shell.run('npx whitewater nonsense', 2), /node bin\/whitewater\.js --help/);
  assert.equal(built(), before);
}

/** A repository with the files of this clone as they are now, committed or not. */
export async function gitUrl(home: Shell): Promise<string> {
  const repository = home.in('repository');
  await clone.run(
    `git ls-files -z --cached --others --exclude-standard |
       tar -c --null --ignore-failed-read -T - | tar -x -C '${repository.folder}'`,
  );
  await repository.run(
    'git init -q && git add -A && git -c user.name=test -c user.email=test@example.org commit -qm copy',
  );
  return `git+${pathToFileURL(repository.folder).href}`;
}
