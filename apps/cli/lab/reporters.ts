// Creates the report of `lab` that `--reporter` selects. Those for a CI server quote the text report.

import type { CommandHost } from '../../system/host.ts';
import { createCaseReporter } from '../report/create.ts';
import { escapeMarkdown, markdownCodeBlock } from '../report/markdown-text.ts';
import { type CaseReporter, outcomeOfStatus } from '../report/reporter.ts';
import { renderStepSummary } from '../report/summary-page.ts';
import { reporterNameOf } from '../run/options.ts';
import type { LabOptions } from './options.ts';
import { LabReport, type LabReportItem } from './report.ts';

export type LabReporter = Pick<LabReport, 'add'>;
type TextOf = (item: LabReportItem) => string[];

const GROUP = 'lab';
const OUTCOME_BY_LEVEL = { bug: 'failure', error: 'error', warning: 'skipped' } as const;

export function createLabReporter(options: LabOptions, host: CommandHost): LabReporter {
  const name = reporterNameOf(options);
  if (name === 'text' || name === 'json') return new LabReport(host.out, options);
  const plain = { write: () => undefined, ready: async () => undefined };
  const text = new LabReport({ ...plain, terminal: false, columns: 100, colours: 0 }, options);
  const textOf: TextOf = (item) => text.linesOf(item).filter((line, at) => at > 0 || line !== '');
  return name === 'markdown'
    ? asMarkdown(textOf, host)
    : asTestCases(textOf, createCaseReporter(host.out, name));
}

/** One case for each finding and each fixed bug, and one for the whole search. */
function asTestCases(textOf: TextOf, cases: CaseReporter): LabReporter {
  const notes: string[] = [];
  return {
    add(item) {
      const details = textOf(item);
      if (item.type === 'build') cases.begin({ raft: `the Raft in ${item.raftFolder}` });
      if (item.type === 'build' || item.type === 'saved') notes.push(...details);
      else if (item.type === 'summary') {
        const { status, stopped, milliseconds } = item;
        const message = details.join(' ');
        cases.checked({
          group: GROUP,
          name: 'the search',
          outcome: outcomeOfStatus(status),
          message,
        });
        const interrupted = stopped === 'interrupted';
        cases.end({ gaps: [], optionNotes: [notes.join(' ')], interrupted, milliseconds, status });
      } else {
        const check = { group: GROUP, name: item.id };
        if (item.type === 'fixed')
          cases.checked({ ...check, outcome: 'passed', message: details[0] });
        else
          cases.checked({
            ...check,
            outcome: OUTCOME_BY_LEVEL[item.level],
            message: item.title,
            details,
          });
      }
    },
  };
}

function asMarkdown(textOf: TextOf, host: CommandHost): LabReporter {
  const blocks: string[] = [];
  return {
    add(item) {
      const lines = textOf(item);
      if (item.type !== 'summary') return void blocks.push('', markdownCodeBlock(lines));
      const [title, ...rest] = lines.map((line) => escapeMarkdown(line));
      const all = [...rest.map((line) => `- ${line}`), ...blocks];
      host.out.write(renderStepSummary({ title, blocks: all, account: { gaps: [] } }, host));
    },
  };
}
