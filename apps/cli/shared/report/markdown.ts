// The Markdown report for a CI job's summary: at most 15 lines, and a collapsed list of caveats. It
// describes the first failure, for a reader who does not know its test.

import { type Step, withStageName } from '../../../../sim/index.ts';
import { EXIT_STATUS } from '../../../system/common/exit.ts';
import type { CommandHost, CommandOutput } from '../../../system/common/host.ts';
import {
  counted,
  stackLines,
  stacksOf,
  reportTimelineOf,
  grouped,
  PLAIN,
  printable,
  raftName,
  shortened,
} from '../../../../sim/view/index.ts';
import { traceCommandLine } from '../../../command-line/index.ts';
import { markdownInlineCode, escapeMarkdown, markdownCodeBlock } from './markdown-text.ts';
import { REPORT_PHRASES } from './phrases.ts';
import {
  type CaseReporter,
  type CheckResult,
  isFailure,
  type RunSummary,
  type TestOutcome,
} from './reporter.ts';
import { suiteSummaryLines } from './suite.ts';
import { unreachedStatesSuffix } from './summary-line.ts';
import { renderStepSummary } from './summary-page.ts';

/** A reporter that writes Markdown when the command ends. */
export function createMarkdownReporter(out: CommandOutput, host: CommandHost): CaseReporter {
  const problems: string[] = [];
  /** The failures by name, each with its report. Only the first report is shown. */
  const failed: { readonly name: string; readonly lines: () => string[] }[] = [];
  const remarks: string[] = [];
  let tested = '';
  return {
    begin: (header) => {
      tested = ` on ${escapeMarkdown(raftName({ bug: header.bug, service: header.service }, header.implementation))}`;
    },
    unreadable: (file, problem) => problems.push(`${file}: ${problem}`),
    diagnosed: ({ diagnostics }) => {
      for (const { severity, file, span, message } of diagnostics) {
        if (severity === 'error') problems.push(`${file}:${span.line}: ${message}`);
      }
    },
    traced: () => undefined,
    tested: (outcome) => {
      const name = `${outcome.result.file}:${outcome.result.line}`;
      if (isFailure(outcome)) failed.push({ name, lines: () => failureMarkdownLines(outcome) });
    },
    checked: (check) => {
      const { name, file = name, outcome, message } = check;
      if (outcome === 'failure' || outcome === 'error')
        failed.push({ name: file, lines: () => checkMarkdownLines(check) });
      else remarks.push(`- ${markdownInlineCode(name)}: ${escapeMarkdown(message)}`);
    },
    end: (summary) => {
      const title =
        summary.verdict === undefined
          ? withStageName(`${markdownReportTitle(summary, failed.length)}${tested}`, summary.stage)
          : escapeMarkdown(summary.verdict.title);
      const blocks = [
        ...problems.slice(0, 1).flatMap((problem) => ['', escapeMarkdown(problem)]),
        ...(failed.at(0)?.lines() ?? []),
        ...alsoFailedLine(failed.slice(1).map(({ name }) => name)),
        ...remarks,
        ...codeSection(summary.verdict?.notes.map(printable) ?? []),
        ...codeSection(
          summary.suite ? suiteSummaryLines(summary.suite, PLAIN, 120).slice(0, -1) : [],
        ),
      ];
      out.write(renderStepSummary({ title, blocks, account: summary }, host));
    },
  };
}

function codeSection(lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ['', markdownCodeBlock(lines)];
}

function checkMarkdownLines({ name, message, details = [] }: CheckResult): string[] {
  const lines = details.flatMap((text) => text.split('\n')).map(printable);
  return ['', `**${escapeMarkdown(name)}**: ${escapeMarkdown(message)}`, ...codeSection(lines)];
}

function markdownReportTitle(summary: RunSummary, failed: number): string {
  const { verdicts, accepted, inconclusive = 0, badFiles, interrupted, status } = summary;
  const { passed, skipped } = verdicts;
  const aims = unreachedStatesSuffix(summary);
  const parts = [
    failed === 0 ? `${counted(passed, 'test')} passed${aims}` : `${counted(failed, 'test')} failed`,
    ...(failed > 0 ? [`${grouped(passed)} passed${aims}`] : []),
    ...(accepted > 0 ? [`${grouped(accepted)} ${REPORT_PHRASES.knownToFail}`] : []),
    ...(inconclusive > 0 ? [`${grouped(inconclusive)} inconclusive`] : []),
    ...(skipped > 0 ? [`${grouped(skipped)} skipped`] : []),
    ...(badFiles > 0 ? [`${counted(badFiles, 'file')} ${REPORT_PHRASES.withErrors}`] : []),
    ...(interrupted ? ['interrupted'] : []),
  ];
  return `${status === EXIT_STATUS.ok ? '✓' : '✗'} ${parts.join(', ')}`;
}

/** What happened in a test that failed, in at most 13 lines. */
function failureMarkdownLines({ result, replay, difference }: TestOutcome): string[] {
  const { failure, test, verdict } = result;
  const again = `- see it again: ${markdownInlineCode(traceCommandLine(replay))}`;
  if (failure === undefined) {
    return [
      '',
      `**${escapeMarkdown(test)}**: ${escapeMarkdown(difference?.message ?? verdict)}`,
      again,
    ];
  }
  const { property, message, observed, why, file, span, cause } = failure;
  const place = markdownInlineCode(`${file}:${span.line}`);
  const title = property === undefined ? test : `${property.name}: ${property.statement}`;
  const level = failure.level === undefined ? '' : `${failure.level}, `;
  const after = failure.after?.map((known) => known.message).join('; ');
  const facts = { 'after a known bug': after, observed: observed.split('\n')[0], why: why[0] };
  const told = [
    ...reportTimelineOf(failure).map(timelineStepLine),
    ...stacksOf(failure).flatMap(stackLines),
  ];
  return [
    '',
    `**${escapeMarkdown(title)}** ${escapeMarkdown(cause?.sentence ?? message)} (${level}${place})`,
    ...Object.entries(facts).flatMap(([name, text = '']) =>
      text === '' ? [] : [`- ${name}: ${escapeMarkdown(text)}`],
    ),
    ...(told.length === 0 ? [] : [markdownCodeBlock(told)]),
    again,
  ];
}

function timelineStepLine({ tick, text }: Step): string {
  return shortened(printable(`tick ${String(tick).padEnd(5)} ${text}`), 120);
}

/** The "also failed" line, which names up to three more failures. */
function alsoFailedLine(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  const more = names.length > 3 ? [`${grouped(names.length - 3)} more`] : [];
  return [`- also failed: ${[...names.slice(0, 3).map(markdownInlineCode), ...more].join(', ')}`];
}
