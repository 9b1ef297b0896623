// The Markdown report for a CI job's summary: at most 15 lines about the worst bug, and a collapsed
// section on what was not checked.

import { EXIT_STATUS } from '../../../system/exit.ts';
import type { CommandHost } from '../../../system/host.ts';
import { printable, wrapped } from '../../../../sim/view/index.ts';
import { escapeMarkdown, markdownCodeBlock } from '../../report/markdown-text.ts';
import { alsoFailedLine, failureMarkdownLines } from '../../report/markdown.ts';
import { renderStepSummary } from '../../report/summary-page.ts';
import type { BugReport, FuzzReporter } from './report.ts';
import { failingTestsIn } from '../saved/saved.ts';
import { sessionResultText } from './result-text.ts';
import { testedRaftName } from './subject-name.ts';

/** A reporter that writes its Markdown when the session ends. */
export function markdownReporter(_engine: unknown, host: CommandHost): FuzzReporter {
  const bugs: BugReport[] = [];
  const failing: string[] = [];
  const nothing = (): void => undefined;
  return {
    begin: nothing,
    saved: (file, run) => {
      if (run.kind === 'unreadable' || failingTestsIn(run).length > 0) failing.push(file);
    },
    rechecked: ({ test }, recheck) => {
      if (recheck.answer === 'still-fails' && recheck.shown !== undefined) failing.push(test.file);
    },
    differed: (ticket, { difference }) => failing.push(`${ticket}: ${difference.message}`),
    block: (reports) => bugs.push(...reports),
    coverage: nothing,
    end: (summary) => {
      const [first, ...others] = bugs;
      const names = others.map(({ shrunk, plan, known, smallest }) => {
        return shrunk ?? plan ?? known ?? smallest.ticket;
      });
      const raft = escapeMarkdown(testedRaftName(summary.session));
      const isClean = bugs.length + failing.length === 0;
      const mark = isClean && summary.status === EXIT_STATUS.ok ? '✓' : '✗';
      const title = `${mark} ${sessionResultText(summary, isClean, raft)}`;
      const blocks = [
        ...(first === undefined ? [] : bugMarkdownLines(first)),
        ...alsoFailedLine([...new Set([...names, ...failing])]),
      ];
      host.out.write(renderStepSummary({ title, blocks, account: summary }, host));
    },
  };
}

/**
 * The Markdown lines of one bug. If its scenario was not run, because its worker died or `merge`
 * cannot run it, they give only the failure's message and where to find the run.
 */
function bugMarkdownLines({
  outcome,
  smallest,
  shrunk,
  plan,
  known,
  problem,
}: BugReport): string[] {
  if (outcome !== null) return failureMarkdownLines(outcome);
  const { property, message, ticket, origin } = smallest;
  const file = shrunk ?? plan ?? known;
  const warning = problem ? wrapped(printable(`warning: ${problem.split('\n', 1)[0]}`), 100) : [];
  return [
    '',
    `**${escapeMarkdown(property)}**: ${escapeMarkdown(message)}`,
    ...(file === null ? [] : [`- scenario: ${escapeMarkdown(file)}`]),
    origin === undefined
      ? `- replay id: ${escapeMarkdown(ticket)}`
      : `- from: ${escapeMarkdown(origin)}`,
    ...(warning.length === 0 ? [] : ['', markdownCodeBlock(warning)]),
  ];
}
