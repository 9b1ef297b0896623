// The findings of the pages. Entries with the same title are one finding, in all versions and ports of a library.

import { type Demonstration, demonstrationOf, entriesOf, type Listed } from './known.ts';
import { EXEMPTIONS, IMPACTS } from './labels/index.ts';
import { distinct } from './markdown.ts';
import type { Program } from './programs.ts';

/** The classes of findings, the worst first. A finding has one of them. */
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
  const keyOf = ({ program, title = '' }: Listed): string =>
    `${program.portOf ?? program.name} ${title}`;
  return distinct(all.map(keyOf))
    .map((key): Finding => {
      const entries = all.filter((entry) => keyOf(entry) === key);
      const [{ title = '', exempt, testShows }] = entries;
      const shown = demonstrationOf(entries[0]);
      const kind = exempt?.[0] ?? testShows ?? shown.impact ?? 'other defects';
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
