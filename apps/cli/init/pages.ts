// The manual's pages about the kits. `init` also copies them into a project, beside the code that
// they describe.

import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { packageRoot } from '../../system/common/version.ts';

const KIT_DOCS_FOLDER = 'docs/kits';

/**
 * Where each kit's manual pages are copied to in a project, by the kit's folder and the page's file
 * name.
 */
const KIT_DOC_DESTINATIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  c: { 'c.md': 'README.md' },
  go: {
    'go.md': 'README.md',
    'go-files.md': 'folder/README.md',
    'go-goroutines.md': 'goroutines/README.md',
    'go-large-servers.md': 'sockets/LARGE.md',
    'go-servers.md': 'sockets/README.md',
  },
  java: { 'java.md': 'README.md', 'java-threads.md': 'threads/README.md' },
  javascript: { 'javascript.md': 'README.md' },
  python: { 'python.md': 'README.md', 'python-servers.md': 'kit/server/README.md' },
  rust: { 'rust.md': 'README.md' },
};

/**
 * Reads a kit's documentation pages, each with the path that it gets in a project. Pages whose path
 * matches `omitted` are left out.
 */
export function readKitDocPages(kit: string, omitted?: RegExp): [path: string, text: string][] {
  return Object.entries(KIT_DOC_DESTINATIONS[kit]).flatMap(([name, path]) => {
    const file = join(packageRoot(), KIT_DOCS_FOLDER, name);
    // Skip a missing page without an error: container images often delete the docs of packages, and
    // any command that uses an adapter may call this function.
    if (omitted?.test(path) || !existsSync(file)) return [];
    return [[path, rewriteLinksForProject(readFileSync(file, 'utf8'), path, kit, omitted)]];
  });
}

/**
 * Rewrites a page's links to point to the project's copies of their targets. A link without such a
 * copy becomes plain text with the target's path in Whitewater's package.
 */
function rewriteLinksForProject(page: string, path: string, kit: string, omitted?: RegExp): string {
  const links = /\[([^\]]+)\]\((\.\.\/[^)#]+|[\w-]+\.md)(#[^)]+)?\)/g;
  return page.replace(links, (_, text: string, target: string, anchor: string = '') => {
    const place = posix.join(KIT_DOCS_FOLDER, target);
    const copy =
      KIT_DOC_DESTINATIONS[kit][target] ?? posix.relative(`/adapters/${kit}`, `/${place}`);
    if (!copy.startsWith('..') && !omitted?.test(copy))
      return `[${text}](${posix.relative(posix.dirname(`/${path}`), `/${copy}`)}${anchor})`;
    const inPackage = `Whitewater's \`${place}${anchor}\``;
    return place.startsWith(text) ? inPackage : `${text} (${inPackage})`;
  });
}
