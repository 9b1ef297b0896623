// The findings of the pages. Entries with the same title are one finding.

import { type Demonstration, demonstrationOf, entriesOf, type Listed } from './known.ts';
import { EXEMPTIONS, IMPACTS } from './labels.ts';
import { distinct } from './markdown.ts';
import type { Program } from './programs.ts';

/** The columns of the table of counts, the worst first. A finding is counted in one of them. */
export const KINDS = [...IMPACTS, 'other defects', ...EXEMPTIONS] as const;

export type Kind = (typeof KINDS)[number];

export interface Finding {
  readonly title: string;
  readonly kind: Kind;
  /** One for each program that has the finding. The first is the one that `shown` runs. */
  readonly entries: readonly Listed[];
  readonly shown: Demonstration;
}

/** The worst first. */
export function findingsOf(programs: readonly Program[]): Finding[] {
  const all = programs.flatMap(entriesOf);
  return distinct(all.map(({ title }) => title))
    .map((title): Finding => {
      const entries = all.filter((entry) => entry.title === title);
      const shown = demonstrationOf(entries[0]);
      const kind = entries[0].exempt?.[0] ?? shown.impact ?? 'other defects';
      return { title, kind, entries, shown };
    })
    .sort((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
}

/** The programs of each adapter. */
export function byAdapter(programs: readonly Program[]): Program[][] {
  return distinct(programs.map(({ folder }) => folder)).map((folder) =>
    programs.filter((program) => program.folder === folder),
  );
}
