// Reports a fuzz session as test cases, for JUnit and TAP: one for each saved scenario, one for
// each new bug, and one for the session as a whole.

import { EXIT_STATUS } from '../../../system/exit.ts';
import { REPORT_PHRASES } from '../../report/phrases.ts';
import {
  type CaseReporter,
  type CheckResult,
  isFailure,
  outcomeOfStatus,
} from '../../report/reporter.ts';
import { isCoverageMissing } from '../coverage.ts';
import type { BugReport, FuzzReporter } from './report.ts';
import { sessionResultText } from './result-text.ts';
import { testedRaftName } from './subject-name.ts';

const GROUP = 'fuzz';

export function asTestCases(cases: CaseReporter): FuzzReporter {
  let isClean = true;
  const bugs: BugReport[] = [];
  let neverReached: string[] = [];
  const fail = (check: Omit<CheckResult, 'group'>): void => {
    isClean = false;
    cases.checked({ group: GROUP, ...check });
  };
  return {
    begin: ({ session }) => cases.begin({ raft: testedRaftName(session) }),
    saved(file, run) {
      isClean &&= run.kind === 'ran' && !run.outcomes.some(isFailure);
      if (run.kind === 'unreadable') cases.unreadable(file, run.problem);
      else for (const outcome of run.outcomes) cases.tested(outcome);
    },
    rechecked({ test }, recheck) {
      if (recheck.answer !== 'still-fails' || recheck.shown === undefined) return;
      const message = 'the saved scenario passes, but a similar run still shows its bug';
      const details = [recheck.command ?? []].flat();
      fail({ name: `the bug of ${test.file}`, outcome: 'failure', message, details });
    },
    differed(name, { difference: { message, first, second } }) {
      const { firstRun, secondRun } = REPORT_PHRASES;
      const details = [`${firstRun}: ${first}`, `${secondRun}: ${second}`];
      fail({ name, outcome: 'error', message, details });
    },
    bug(report) {
      isClean = false;
      // A bug that an earlier saved scenario shows already has that scenario's case.
      if (report.known === null) bugs.push(report);
    },
    coverage(_totals, uncovered) {
      const { missing, missingFaults } = uncovered;
      if (isCoverageMissing(uncovered))
        neverReached = [`never reached: ${[...missing, ...missingFaults].join(', ')}`];
    },
    end(summary) {
      for (const bug of bugs) {
        // Only `--update-known` succeeds in spite of a new bug, which it has then listed.
        if (summary.status === EXIT_STATUS.ok)
          cases.checked({ group: GROUP, ...checkOfBug(bug), outcome: 'skipped' });
        else if (bug.outcome !== null && isFailure(bug.outcome)) cases.tested(bug.outcome);
        else fail(checkOfBug(bug));
      }
      const result = sessionResultText(summary, isClean, testedRaftName(summary.session));
      const message = [result, ...neverReached].join('; ');
      const details = summary.status === EXIT_STATUS.ok ? [] : [summary.command];
      cases.checked({
        group: GROUP,
        name: 'the session',
        outcome: outcomeOfStatus(summary.status),
        message,
        details,
      });
      cases.end(summary);
    },
  };
}

/** A bug, without the result of its scenario. */
function checkOfBug({
  key,
  smallest,
  shrunk,
  plan,
  problem,
}: BugReport): Omit<CheckResult, 'group'> {
  const { message, ticket, origin } = smallest;
  const file = shrunk ?? plan;
  const details = [
    origin === undefined ? `replay id: ${ticket}` : `from: ${origin}`,
    ...(file === null ? [] : [`scenario: ${file}`]),
    ...(problem === undefined ? [] : [`warning: ${problem}`]),
  ];
  return { name: key, outcome: 'failure', message, details };
}
