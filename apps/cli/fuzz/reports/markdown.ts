// A fuzz session for the summary of a job: at most 15 lines of Markdown about its worst bug, and a folded account.

import { EXIT } from '../../../system/exit.ts';
import type { Host } from '../../../system/host.ts';
import { counted, grouped } from '../../../../sim/view/index.ts';
import { risenCount } from '../../report/known-lines.ts';
import { escaped } from '../../report/markdown-text.ts';
import { alsoLine, storyOf } from '../../report/markdown.ts';
import { summaryPage } from '../../report/summary-page.ts';
import type { BugReport, FuzzReporter } from './report.ts';
import { failingIn } from '../saved/saved.ts';
import { subjectName } from './subject-name.ts';
import { momentsText } from '../variants/moments.ts';

/** Markdown on the output, written at the end. */
export function markdownReporter(_engine: unknown, host: Host): FuzzReporter {
  const bugs: BugReport[] = [];
  const failing: string[] = [];
  const nothing = (): void => undefined;
  return {
    begin: nothing,
    saved: (file, run) => {
      if (run.kind === 'unreadable' || failingIn(run).length > 0) failing.push(file);
    },
    rechecked: ({ test }, recheck) => {
      if (recheck.answer === 'still-fails' && recheck.shown !== undefined) failing.push(test.file);
    },
    differed: (ticket, { difference }) => failing.push(`${ticket}: ${difference.message}`),
    block: (reports) => bugs.push(...reports),
    coverage: nothing,
    end: (summary) => {
      const { session, totals, interrupted, status, moments } = summary;
      const { skipped, accepted, continued } = totals;
      const isClean = bugs.length + failing.length === 0;
      const on = ` on ${escaped(subjectName(session))}`;
      const count = totals.runs - (isClean ? skipped + accepted + continued : 0);
      const made = `${counted(count, moments ? 'run' : 'random run')}${on}`;
      const runs = `${made}${interrupted ? ', interrupted' : ''}`;
      const [first, ...others] = bugs;
      const names = others.map(({ shrunk, plan, known, smallest }) => {
        return shrunk ?? plan ?? known ?? smallest.ticket;
      });
      const found = `${counted(bugs.length, 'bug')} found in ${runs}`;
      const title = [
        isClean ? `${status === EXIT.ok ? '✓' : '✗'} ${runs} passed` : `✗ ${found}`,
        ...[risenCount(summary.knownFindings) ?? []].flat(),
        ...(accepted > 0 ? [`${grouped(accepted)} ended by known bugs`] : []),
        ...(continued > 0 ? [`${grouped(continued)} went on past known bugs`] : []),
        ...(skipped > 0 ? [`${grouped(skipped)} skipped`] : []),
        ...(moments ? [momentsText(moments)] : []),
      ].join(', ');
      const blocks = [
        ...(first === undefined ? [] : linesOf(first)),
        ...alsoLine([...new Set([...names, ...failing])]),
      ];
      host.out.write(summaryPage({ title, blocks, account: summary }, host));
    },
  };
}

/** Without an outcome, because its run did not come back or a merge cannot repeat it, a bug has only its message. */
function linesOf({ outcome, smallest, shrunk, plan, known }: BugReport): string[] {
  if (outcome !== null) return storyOf(outcome);
  const { property, message, ticket, origin } = smallest;
  const file = shrunk ?? plan ?? known;
  return [
    '',
    `**${escaped(property)}**: ${escaped(message)}`,
    ...(file === null ? [] : [`- scenario: ${escaped(file)}`]),
    origin === undefined ? `- replay id: ${escaped(ticket)}` : `- from: ${escaped(origin)}`,
  ];
}
