// Searches for one cause, such as a rule that does not fit the library, behind many of the failed
// runs of a fuzz session.

import { pickTargetOptions } from '../../../command-line/index.ts';
import { runToEnd } from '../../../system/runs/execute.ts';
import type { SessionContext } from './run-session.ts';
import type { FuzzTotals } from '../session/schemas.ts';
import { groupKeyOfBug } from '../session/totals.ts';
import { waivableRuleOf } from '../report/common-cause.ts';
import { type FailureCase, findCommonCause } from '../causes/common-cause.ts';

/** Searches the session's bugs for a common cause. Each bug is represented by its shortest run. */
export function commonCauseOfRuns(totals: FuzzTotals, context: SessionContext) {
  const { options, host, bugChecker, commandWith } = context;
  const signal = host.interrupted;
  const cases = totals.bugs
    .toSorted((one, other) => one.smallest.statements - other.smallest.statements)
    .map((bug) => {
      const { plan, message, finding, evidence, property } = bug.smallest;
      const runOn: FailureCase['runOn'] = async (raft) => {
        const { engine } = bugChecker;
        // Do not rerun a run whose `property` is `stalled`: its adapter did not answer.
        if (engine === undefined || plan === null || property === 'stalled') return undefined;
        const test = engine.parseFile('plan', plan, { read: () => undefined }).tests.at(0);
        return (
          test && runToEnd(engine.runner.start(test, { seed: '1', trace: false, raft }), signal, {})
        );
      };
      const group = waivableRuleOf(finding) ?? groupKeyOfBug(bug);
      return { bug, group, count: bug.runs, message, finding, evidence, runOn };
    });
  const [total, tested] = [totals.runs - totals.skipped, pickTargetOptions(options)];
  const { raft } = bugChecker;
  const circumstances = { total, raft, tested, commandWith, signal };
  return findCommonCause(cases, {
    ...circumstances,
    unit: 'run',
    searches: options.cause !== false,
  });
}
