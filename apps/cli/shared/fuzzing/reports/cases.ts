// Reports a fuzz session to a CI server, as test cases: one for each new bug, one for each saved
// scenario, and one for the session as a whole.

import { EXIT_STATUS } from '../../../../system/common/exit.ts';
import { REPORT_PHRASES } from '../../report/phrases.ts';
import { type CaseReporter, type CheckResult, isFailure } from '../../report/reporter.ts';
import { isCoverageMissing } from '../coverage.ts';
import { failingTestsIn, type SavedFileResult } from '../saved/saved.ts';
import type { BugReport, FuzzReporter } from './report.ts';
import { sessionResultText } from './result-text.ts';
import { testedRaftName } from './subject-name.ts';

const GROUP = 'fuzz';

type Failure = Omit<CheckResult, 'group'>;

/** The cases are written at the end, so that the worst bug comes first. */
export function asTestCases(cases: CaseReporter): Partial<FuzzReporter> {
  const bugs: BugReport[] = [];
  const saved: { readonly file: string; readonly run: SavedFileResult }[] = [];
  const others: Failure[] = [];
  const notes: string[] = [];
  const addSaved = ({ file, run }: (typeof saved)[number]): void => {
    if (run.kind === 'unreadable') cases.unreadable(file, run.problem);
    else for (const outcome of run.outcomes) cases.tested(outcome);
  };
  const addBug = (bug: BugReport, isListed: boolean): void => {
    if (isListed) cases.checked({ group: GROUP, ...checkOfBug(bug), outcome: 'skipped' });
    else if (bug.outcome !== null && isFailure(bug.outcome)) cases.tested(bug.outcome);
    else cases.checked({ group: GROUP, ...checkOfBug(bug) });
  };
  return {
    begin: ({ session }) => cases.begin({ raft: testedRaftName(session) }),
    saved: (file, run) => saved.push({ file, run }),
    rechecked({ test: { file } }, recheck) {
      if (recheck.answer !== 'still-fails' || recheck.shown === undefined) return;
      const message = 'the saved scenario passes, but a similar run still shows its bug';
      const details = [recheck.command ?? []].flat();
      others.push({ name: `the bug of ${file}`, file, outcome: 'failure', message, details });
    },
    differed(name, { difference: { message, first, second } }) {
      const { firstRun, secondRun } = REPORT_PHRASES;
      const details = [`${firstRun}: ${first}`, `${secondRun}: ${second}`];
      others.push({ name, outcome: 'error', message, details });
    },
    block: (reports) => bugs.push(...reports),
    coverage(_totals, uncovered) {
      const { missing, missingFaults } = uncovered;
      if (isCoverageMissing(uncovered))
        notes.push(`Never reached: ${[...missing, ...missingFaults].join(', ')}`);
    },
    end(summary) {
      const isOk = summary.status === EXIT_STATUS.ok;
      const left = new Set(saved);
      for (const bug of bugs) {
        // Only `--update-known` succeeds in spite of a new bug, which it has then listed.
        if (bug.known === null) addBug(bug, isOk);
        // A bug that an earlier saved scenario shows has that scenario's case.
        for (const one of left) if (one.file === bug.known && left.delete(one)) addSaved(one);
      }
      left.forEach(addSaved);
      for (const check of others) cases.checked({ group: GROUP, ...check });
      const isClean =
        bugs.length + others.length === 0 &&
        saved.every(({ run }) => run.kind === 'ran' && failingTestsIn(run).length === 0);
      const result = sessionResultText(summary, isClean);
      const verdict = {
        group: GROUP,
        name: 'the session',
        title: `${isOk ? '✓' : '✗'} ${result}`,
        message: notes.length === 0 ? result : `${result}.`,
        notes,
        details: isOk ? [] : [summary.command],
      };
      cases.end({ ...summary, verdict });
    },
  };
}

/** A bug, without the result of its scenario. */
function checkOfBug({ key, smallest, shrunk, plan, problem }: BugReport): Failure {
  const { message, ticket, origin } = smallest;
  const file = shrunk ?? plan ?? undefined;
  const details = [
    origin === undefined ? `replay id: ${ticket}` : `from: ${origin}`,
    ...(file === undefined ? [] : [`scenario: ${file}`]),
    ...(problem === undefined ? [] : [`warning: ${problem}`]),
  ];
  return { name: key, file, outcome: 'failure', message, details };
}
