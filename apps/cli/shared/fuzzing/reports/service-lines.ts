// The part of a fuzz session's summary that says what a service's clients have achieved.

import {
  hasNoSuccess,
  neverDoneNotes,
  outcomeRows,
  type ServiceTally,
  unreachedIn,
} from '../../../../../sim/index.ts';
import {
  counted,
  grouped,
  printable,
  renderTable,
  type Style,
} from '../../../../../sim/view/index.ts';
import type { FuzzSession, FuzzTotals } from '../../session/schemas.ts';

/**
 * Whether a session fails for what its commands have not reached. A failure ends its run, so it may be all
 * that keeps the runs from getting further. `fuzz FILE` draws no commands, and a shard has only some of the runs.
 */
function mustReachAll({ failed }: FuzzTotals, { tests }: FuzzSession, isShard: boolean): boolean {
  return failed === 0 && tests === undefined && !isShard;
}

/** The `sometimes` that fail a session. */
export function missedSometimes(
  totals: FuzzTotals,
  session: FuzzSession,
  isShard: boolean,
): string[] {
  return mustReachAll(totals, session, isShard) ? unreachedIn(totals.service) : [];
}

export const NO_SUCCESS_TEXT = 'no command succeeded, so nothing was tested';

/** Whether a session fails because its service has carried out no command. */
export function lacksSuccess(totals: FuzzTotals, session: FuzzSession, isShard: boolean): boolean {
  return mustReachAll(totals, session, isShard) && hasNoSuccess(totals.service);
}

export function serviceLines(
  totals: FuzzTotals,
  missed: readonly string[],
  style: Style,
): string[] {
  const { service } = totals;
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
  const lines = [
    ...(rows.length > 0 ? renderTable(columns, rows, style) : []),
    ...points,
    ...(service.alone === undefined || rows.length === 0 ? [] : [aloneLine(service.alone)]),
    ...(service.deploy === undefined
      ? []
      : [
          `the new code replayed ${counted(service.deploy.commands, 'command')} of the old code, and clusters upgraded ${counted(service.deploy.upgrades, 'node')}`,
        ]),
    ...serviceHints(totals, missed).map((hint) => style.remark(`hint: ${printable(hint)}`)),
  ];
  return lines.length > 0 ? [...lines, ''] : [];
}

function aloneLine({ commands, damaged }: NonNullable<ServiceTally['alone']>): string {
  const besides = damaged === 0 ? '' : `, and ${counted(damaged, 'damaged one')}`;
  return `the state machine alone got ${grouped(commands)} of these commands${besides}`;
}

export function serviceHints({ service, failed }: FuzzTotals, missed: readonly string[]): string[] {
  return [
    ...(failed > 0 || service === undefined ? [] : neverDoneNotes(service)),
    ...(missed.length > 0
      ? ['no command did what a `sometimes` asks for: make the workload lead there, or add --runs']
      : []),
  ];
}
