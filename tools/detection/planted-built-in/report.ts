// What the benchmark prints: a table that grows, or one JSON object per line.

import { textStylesFor } from '../../../apps/cli/shared/common/paint.ts';
import {
  type CommandHost,
  maxLineWidth,
  proseWrapWidth,
  writeJson,
} from '../../../apps/system/common/host.ts';
import { printable, renderTable, wrapped } from '../../../sim/view/index.ts';
import type { BugCollection, UnusableBug } from './bugs.ts';
import { type Row, totalsOf } from './rows.ts';
import { columnsFor, remarkLines, totalSentences } from './table.ts';

const LEGEND =
  'Medians over the searches for a bug. original: statements of the run that found it; shrunk: what is left of them; ' +
  'fixture: those of its scenario.raft; ratio: shrunk divided by fixture. A property in parentheses is not the one ' +
  'that the bug is known to violate.';

export interface Reporter {
  unusableBug(unusableBug: UnusableBug): void;
  row(row: Row): void;
  /** After the last row. */
  end(rows: readonly Row[], status: number): void;
}

/** A table for people. */
export function textReporter(
  { out }: CommandHost,
  { targets, unusableBugs }: BugCollection,
): Reporter {
  const style = textStylesFor(out);
  const columns = columnsFor(targets, maxLineWidth(out));
  let isBegun = false;
  return {
    unusableBug: ({ problem }) => out.write(`${style.bad('error:')} ${printable(problem)}\n`),
    row: (row) => {
      const lines = renderTable(columns, [row], style).slice(isBegun ? 1 : 0);
      isBegun = true;
      out.write(`${[...lines, ...remarkLines(row).map(style.faint)].join('\n')}\n`);
    },
    end: (rows) => {
      if (rows.length === 0) return;
      const legend = wrapped(LEGEND, proseWrapWidth(out));
      const sentences = totalSentences(rows, targets.length + unusableBugs.length);
      out.write(`\n${legend.map(style.faint).join('\n')}\n\n${sentences.join('.\n')}.\n`);
    },
  };
}

/** JSON lines for programs. `--known` reads them again. */
export function jsonReporter(
  { out }: CommandHost,
  { targets, unusableBugs }: BugCollection,
): Reporter {
  const write = (object: object): void => writeJson(out, object);
  return {
    unusableBug: ({ id, problem }) => write({ type: 'bug', bug: id, found: false, problem }),
    row: ({ id, ...row }) => write({ type: 'bug', bug: id, ...row }),
    end: (rows, status) => {
      const totals = totalsOf(rows, targets.length + unusableBugs.length);
      write({ type: 'summary', ...totals, status });
    },
  };
}
