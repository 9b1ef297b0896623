// The part of a fuzz session's summary that says what a service's clients have achieved.

import { neverDoneNotes, outcomeRows, unreachedIn } from '../../../../../sim/index.ts';
import { counted, printable, renderTable, type Style } from '../../../../../sim/view/index.ts';
import type { FuzzSession, FuzzTotals } from '../../session/schemas.ts';

/**
 * The `sometimes` that fail a session. A failure ends its run, so it may be all that keeps the runs
 * from getting further. `fuzz FILE` draws no commands, and a shard has only some of the runs.
 */
export function missedSometimes(
  { service, failed }: FuzzTotals,
  { tests }: FuzzSession,
  isShard: boolean,
): string[] {
  return failed > 0 || tests !== undefined || isShard ? [] : unreachedIn(service);
}

export function serviceLines(
  { service, failed }: FuzzTotals,
  missed: readonly string[],
  style: Style,
): string[] {
  if (service === undefined) return [];
  const [titles = [], ...rows] = outcomeRows(service);
  const columns = titles.map((title, at) => ({
    title,
    cell: (row: readonly string[]): string => printable(row.at(at) ?? ''),
    align: at === 0 ? ('left' as const) : ('right' as const),
  }));
  const points = Object.entries(service.sometimes).flatMap(([name, runs]) => {
    const label = `sometimes ${printable(name)}`;
    if (missed.includes(name)) return style.bad(`${label}: never reached`);
    return runs > 0 ? `${label}: ${counted(runs, 'run')}` : [];
  });
  const hints = [
    ...(failed > 0 ? [] : neverDoneNotes(service)),
    ...(missed.length > 0
      ? ['no command did what a `sometimes` asks for: make the workload lead there, or add --runs']
      : []),
  ];
  const lines = [
    ...(rows.length > 0 ? renderTable(columns, rows, style) : []),
    ...points,
    ...hints.map((hint) => style.remark(`hint: ${printable(hint)}`)),
  ];
  return lines.length > 0 ? [...lines, ''] : [];
}
