// Collects names for completion with regular expressions, so that it also works on a file with errors.

import type { Surroundings } from '../parser/completion.ts';

/** The names that a text defines, and the keys that its clients write. */
export function completionNamesIn(text: string): Omit<Surroundings, 'nodes'> {
  const found = (pattern: RegExp): string[] => [
    ...new Set(Array.from(text.matchAll(pattern), ([, name]) => name)),
  ];
  return {
    names: found(/^[ \t]*define[ \t]+([^\s$#]+)/gim),
    keys: found(/\b(?:writes|cas)[ \t]+([\w-]+)/gi),
  };
}
