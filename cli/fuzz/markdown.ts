// A campaign for the summary of a job: at most 15 lines of Markdown about its first bug.

import type { Host } from '../../system/host.ts';
import { counted } from '../../view/index.ts';
import { alsoLine, escaped, markdown, storyOf } from '../report/markdown.ts';
import type { BugReport, CampaignReporter } from './report.ts';

/** Markdown on the output, written at the end. */
export function markdownReporter(_engine: unknown, { out }: Host): CampaignReporter {
  const bugs: BugReport[] = [];
  const failing: string[] = [];
  const nothing = (): void => undefined;
  return {
    begin: nothing,
    saved: (file, run) => {
      const holds =
        run.kind === 'ran' && run.outcomes.every(({ result }) => result.failure === undefined);
      if (!holds) failing.push(file);
    },
    failed: nothing,
    differed: (ticket, { difference }) => failing.push(`${ticket}: ${difference.message}`),
    shrinking: nothing,
    bug: (report) => bugs.push(report),
    coverage: nothing,
    end: ({ campaign, totals, interrupted }) => {
      const { implementation } = campaign;
      const on = implementation === undefined ? '' : ` on ${escaped(implementation)}`;
      const made = `${counted(totals.runs, 'random run')}${on}`;
      const runs = `${made}${interrupted ? ', interrupted' : ''}`;
      const [first, ...others] = bugs;
      const names = others.map(({ shrunk, plan, known, smallest }) => {
        return shrunk ?? plan ?? known ?? smallest.ticket;
      });
      const found = `${counted(bugs.length, 'bug')} found in ${runs}`;
      const title = bugs.length + failing.length === 0 ? `✓ ${runs} passed` : `✗ ${found}`;
      out.write(
        markdown([
          `### ${title}`,
          ...(first?.outcome ? storyOf(first.outcome) : []),
          ...alsoLine([...new Set([...names, ...failing])]),
        ]),
      );
    },
  };
}
