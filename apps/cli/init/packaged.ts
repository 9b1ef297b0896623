// Reads the kits and their examples from Whitewater's package.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { packageRoot } from '../../system/version.ts';
import type { Language } from './languages.ts';

/** What builds leave behind, the kits' own tests and linters, and a name from 0.5.0. */
const LEFT_OUT =
  /^(\.(?!cargo$).*|target|bin|build|dist|node_modules|__pycache__|tests?|course|.*_test\.go|ruff\.toml|lint-requirements\.txt|protocol\.mjs)$/;

/** The kit alone, exactly as a copy by hand would have it. */
export function packagedKit({ folder, kitFolders, shims = [] }: Language): Map<string, string> {
  const root = join(packageRoot(), 'adapters', folder);
  const files = kitFolders.flatMap((one) => copies(root, one)).map(([file]) => file);
  return new Map(
    [...files, ...shims].map((file) => [file, readFileSync(join(root, file), 'utf8')]),
  );
}

export function copies(
  root: string,
  folder: string,
  omitted?: RegExp,
): [path: string, text: string][] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !LEFT_OUT.test(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (omitted?.test(path)) return [];
      if (entry.isDirectory()) return copies(root, path, omitted);
      const text = readFileSync(join(root, path), 'utf8');
      return [
        [path, path.endsWith('.md') ? withoutLinksOutside(text, root, folder, omitted) : text],
      ];
    });
}

/** A link that leaves the project becomes the name of a file in the package. */
function withoutLinksOutside(page: string, root: string, folder: string, omitted?: RegExp): string {
  return page.replace(/\[([^\]]+)\]\((\.\.[^)]*)\)/g, (link, text: string, target: string) => {
    const path = posix.join(folder, target);
    if (!path.startsWith('..') && !omitted?.test(path)) return link;
    const place = posix.join('adapters', basename(root), folder, target);
    return place.startsWith(text)
      ? `Whitewater's \`${place}\``
      : `${text} (Whitewater's \`${place}\`)`;
  });
}
