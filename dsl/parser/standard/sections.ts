// The hint for a line that is near no statement: a section of the reference, and no guess.

import type { Family } from '../../statements/statement-kind.ts';

/** Names the one section that has these families, or else the list of all statements. */
export function sectionHint(families: readonly Family[] = []): string {
  const [family = 'statements', other] = new Set(families);
  const title = other === undefined ? family : 'statements';
  return `see "${title[0].toUpperCase()}${title.slice(1)}" in \`docs/reference/language.md\``;
}
