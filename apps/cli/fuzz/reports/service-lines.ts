// The part of a fuzz session's summary that says what a service's clients have achieved.

import { neverDoneNotes, outcomeRows, unreachedIn } from '../../../../sim/index.ts';
import { counted, printable, renderTable, type Style } from '../../../../sim/view/index.ts';
import type { FuzzTotals } from '../schemas.ts';

export function serviceLines({ service, failed }: FuzzTotals, style: Style): string[] {
  if (service === undefined) return [];
  const [titles = [], ...rows] = outcomeRows(service);
  const columns = titles.map((title, at) => ({
    title,
    cell: (row: readonly string[]): string => printable(row.at(at) ?? ''),
    align: at === 0 ? ('left' as const) : ('right' as const),
  }));
  const points = Object.entries(service.sometimes).map(([name, runs]) =>
    runs > 0
      ? `sometimes ${printable(name)}: ${counted(runs, 'run')}`
      : style.bad(`sometimes ${printable(name)}: never reached`),
  );
  const hints = [
    ...neverDoneNotes(service),
    ...(unreachedIn(service).length > 0
      ? ['no command did what a `sometimes` asks for: make the workload lead there, or add --runs']
      : []),
  ];
  return [
    ...(rows.length > 0 ? renderTable(columns, rows, style) : []),
    ...points,
    // A failure ends its run, so it may be all that keeps the runs from getting further.
    ...(failed > 0 ? [] : hints.map((hint) => style.remark(`hint: ${printable(hint)}`))),
    '',
  ];
}
