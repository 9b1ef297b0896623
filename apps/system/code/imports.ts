// Finds the files of a service: its module, and all that it imports.

import { readFileSync, realpathSync } from 'node:fs';
import { createRequire, registerHooks } from 'node:module';
import { resolve, sep } from 'node:path';
import { displayPathOf } from '../files/port.ts';

/** A match in a comment does no harm: a file too many only makes a change look more likely. */
const SPECIFIER_PATTERN = /\b(?:from|import|require)\s*\(?\s*(['"`])([^'"`\n]+)\1/g;

/**
 * The paths of these files, relative to `folder`. Of an installed package, only the entry point
 * counts. An import of a computed name is missed, so such a project needs `sources`.
 */
export function filesOfModule(module: string, folder: string): string[] {
  const root = realpathSync(folder);
  const files = new Set<string>();
  const visit = (from: string, specifier: string, isRequired = false): void => {
    try {
      const path = isRequired
        ? createRequire(from).resolve(specifier)
        : resolveImport(from, specifier);
      if (files.has(path)) return;
      const text = readFileSync(path, 'utf8');
      files.add(path);
      if (path.split(sep).includes('node_modules')) return;
      for (const [words, , imported] of text.matchAll(SPECIFIER_PATTERN))
        visit(path, imported, words.startsWith('require'));
    } catch {
      // It is a module of Node, or missing, which loading the service reports.
    }
  };
  const entry = resolve(root, module);
  visit(entry, entry);
  return [...(files.size > 0 ? files : [entry])].map((path) => displayPathOf(path, root));
}

/** The file that `import` loads. A package's `exports` may have another one for `require`, or none. */
function resolveImport(from: string, specifier: string): string {
  const hooks = registerHooks({
    resolve: (name, context, next) => {
      const conditions = context.conditions.map((one) => (one === 'require' ? 'import' : one));
      return next(name, { ...context, conditions });
    },
  });
  try {
    return createRequire(from).resolve(specifier);
  } finally {
    hooks.deregister();
  }
}
