// The folders of the repository's own bugs, and suggestions for a mistyped one.

import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { suggestion } from '../../../dsl/index.ts';
import { findSourceRoot } from './engine.ts';

/** Where the repository's own bugs are, as people type it from its root. */
export const OWN_BUGS = 'fixtures/bugs';

/** Folders of bugs below a folder, by name. Errors: throws what the system says. */
export function bugIds(folder: string): string[] {
  // A link to a folder will do.
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isFile() && !entry.name.startsWith('.'))
    .map(({ name }) => name)
    .sort();
}

/** What to type instead of a folder in which there is no bug. */
export function bugHint(folder: string): string {
  const id = basename(folder);
  const ids = bugIds(join(findSourceRoot(), OWN_BUGS));
  if (ids.includes(id)) return `type --bug ${OWN_BUGS}/${id}`;
  return `known bugs are in ${OWN_BUGS}, such as --bug ${OWN_BUGS}/vote-not-persisted; ${nearestBug(id, ids)}`;
}

/** The name that was meant, or some that share a word with it. */
export function nearestBug(typed: string, ids: readonly string[]): string {
  const meant = suggestion(typed, ids);
  if (meant !== undefined) return meant;
  const words = typed.toLowerCase().split(/[^a-z0-9]+/);
  const alike = ids.filter((id) => id.split('-').some((word) => words.includes(word)));
  const some = (alike.length > 0 ? alike : ids).slice(0, 5);
  return `there is ${some.join(', ')}${some.length < ids.length ? ', …' : ''}`;
}
