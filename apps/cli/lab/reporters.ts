// Creates the reporter of `lab`. The reports for a CI server quote its text.

import { EXIT_STATUS } from '../../system/common/exit.ts';
import { writeJson } from '../../system/common/host.ts';
import { broadcastTo, plainOutput, type ReportOutputs } from '../shared/report/outputs.ts';
import type { CaseReporter } from '../shared/report/reporter.ts';
import type { LabOptions } from './options.ts';
import { LabReport } from './report.ts';

export type LabReporter = Pick<LabReport, 'add'>;

const GROUP = 'lab';
const OUTCOME_BY_LEVEL = { bug: 'failure', error: 'error', warning: 'skipped' } as const;

export function createLabReporter(
  { text, json, cases }: ReportOutputs,
  options: LabOptions,
): LabReporter {
  return broadcastTo<LabReporter>([
    ...json.map((out): LabReporter => ({ add: (item) => writeJson(out, item) })),
    ...text.map((out) => new LabReport(out, options)),
    asTestCases(cases, options),
  ]);
}

/** One case for each finding and each fixed bug, and one for the whole search. */
function asTestCases(cases: CaseReporter, options: LabOptions): LabReporter {
  const text = new LabReport(
    plainOutput(() => undefined),
    options,
  );
  const opening: string[] = [];
  return {
    add(item) {
      const lines = text.linesOf(item).filter((line, at) => at > 0 || line !== '');
      const [message, ...rest] = lines;
      switch (item.type) {
        case 'build':
          opening.push(...lines);
          return cases.begin({ raft: `the Raft in ${item.raftFolder}` });
        case 'saved':
          return void opening.push(...lines);
        case 'fixed':
          return cases.checked({ group: GROUP, name: item.id, outcome: 'passed', message });
        case 'finding': {
          const { id: name, level, title, file } = item;
          const outcome = OUTCOME_BY_LEVEL[level];
          return cases.checked({
            group: GROUP,
            name,
            file,
            outcome,
            message: title,
            details: lines,
          });
        }
        case 'summary': {
          const { status, stopped, milliseconds } = item;
          const notes = [...rest, ...opening];
          const title = status === EXIT_STATUS.ok ? message : `✗ ${message}`;
          const verdict = { group: GROUP, name: 'the search', title, message, notes };
          return cases.end({
            verdict,
            gaps: [],
            interrupted: stopped === 'interrupted',
            milliseconds,
            status,
          });
        }
      }
    },
  };
}
