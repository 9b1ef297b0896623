// One cause behind many of the failed runs of a fuzz session.

import { pickTargetOptions } from '../../../sim/view/index.ts';
import { runToEnd } from '../../system/execute.ts';
import type { Tools } from './run-session.ts';
import type { Totals } from './schemas.ts';
import { groupOf } from './totals.ts';
import { waivableRuleOf } from '../report/common-cause.ts';
import { type Case, findCommonCause } from '../causes/common-cause.ts';

/** Each case is the shortest failed run of a bug, and stands for all of its runs. */
export function commonCauseOfRuns(totals: Totals, tools: Tools) {
  const { options, host, examiner, commandWith } = tools;
  const signal = host.interrupted;
  const cases = totals.bugs
    .toSorted((one, other) => one.smallest.statements - other.smallest.statements)
    .map((bug) => {
      const { plan, message, finding, evidence, property } = bug.smallest;
      const runOn: Case['runOn'] = async (raft) => {
        const { engine } = examiner;
        // Without a property, the implementation did not answer.
        if (engine === undefined || plan === null || property === 'stalled') return undefined;
        const test = engine.parseFile('plan', plan, { read: () => undefined }).tests.at(0);
        return test && runToEnd(engine.start(test, { seed: '1', trace: false, raft }), signal, {});
      };
      const group = waivableRuleOf(finding) ?? groupOf(bug);
      return { bug, group, count: bug.runs, message, finding, evidence, runOn };
    });
  const [total, tested] = [totals.runs - totals.skipped, pickTargetOptions(options)];
  const { raft } = examiner;
  const circumstances = { total, raft, tested, commandWith, signal };
  return findCommonCause(cases, {
    ...circumstances,
    unit: 'run',
    searches: options.cause !== false,
  });
}
