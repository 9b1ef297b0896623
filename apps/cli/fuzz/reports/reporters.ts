// Creates the fuzz session's reporter that `--reporter` or `--json` selects.

import type { Engine } from '../../../system/engine-loader.ts';
import type { CommandHost } from '../../../system/host.ts';
import {
  writeGitHubAnnotation,
  annotateCauseAndWarnings,
  createAnnotationReporter,
} from '../../report/annotations.ts';
import { createCaseReporter } from '../../report/create.ts';
import { REPORT_PHRASES } from '../../report/phrases.ts';
import { reporterNameOf } from '../../run/options.ts';
import { withBugAnnouncements } from './announcements.ts';
import { asTestCases } from './cases.ts';
import { markdownReporter } from './markdown.ts';
import type { FuzzOptions } from '../options.ts';
import { type FuzzReporter, jsonReporter } from './report.ts';
import { textReporter } from './text-report.ts';

const FUZZ_REPORTER_FACTORIES = {
  text: textReporter,
  json: jsonReporter,
  markdown: markdownReporter,
  junit: (_engine: Engine, host: CommandHost) => asTestCases(createCaseReporter(host.out, 'junit')),
  tap: (_engine: Engine, host: CommandHost) => asTestCases(createCaseReporter(host.out, 'tap')),
};

export function createFuzzReporter(
  options: FuzzOptions,
  engine: Engine,
  host: CommandHost,
): FuzzReporter {
  return withBugAnnouncements(
    withGitHubAnnotations(FUZZ_REPORTER_FACTORIES[reporterNameOf(options)](engine, host), host),
    host,
  );
}

/** Wraps a reporter so that it also writes annotations for GitHub Actions. */
function withGitHubAnnotations(reporter: FuzzReporter, host: CommandHost): FuzzReporter {
  const tests = createAnnotationReporter(host);
  return {
    ...reporter,
    saved(file, run) {
      reporter.saved(file, run);
      if (run.kind === 'unreadable') tests.unreadable(file, run.problem);
      else for (const outcome of run.outcomes) tests.tested(outcome);
    },
    differed(replayId, run) {
      reporter.differed(replayId, run);
      writeGitHubAnnotation(host, {
        title: REPORT_PHRASES.notDeterministic,
        lines: [run.difference.message, replayId],
      });
    },
    bug(report) {
      reporter.bug?.(report);
      const { property, message, ticket: replayId } = report.smallest;
      if (report.outcome !== null) tests.tested(report.outcome);
      else writeGitHubAnnotation(host, { title: property, lines: [message, replayId] });
    },
    end(summary) {
      reporter.end(summary);
      annotateCauseAndWarnings(host, summary);
    },
  };
}
