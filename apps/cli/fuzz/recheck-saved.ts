// Asks whether the bug of a saved scenario is fixed, once the scenario has passed and the search is over.

import { basename } from 'node:path';
import { joinedStrictness, type TestResult } from '../../../dsl/index.ts';
import { bugKeyOf, isEarlierStage, RULES } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { filesNamed, isRecordedRun, stemOf } from '../../system/failures/folder.ts';
import { keyOf } from '../../system/failures/grouping.ts';
import { type Checks, type RuleId, whyOff } from '../../system/failures/recheck-run.ts';
import { type Recheck, recheck } from '../../system/failures/recheck.ts';
import { needsSeed, remarksIn, ruleIn } from '../../system/failures/remarks.ts';
import { findingsOf } from '../../system/known/match.ts';
import { otherLibraryNote } from '../../system/other-library.ts';
import type { Tools } from './run-session.ts';
import type { SavedOutcome } from './saved.ts';
import type { Totals } from './schemas.ts';
import { searchText } from './session.ts';

/** `outcome` is the run of the file on its own seed. The scenarios of the answer are files. */
export function recheckSaved(
  outcome: SavedOutcome,
  totals: Totals,
  { session, options, examiner, folder, host }: Tools,
): Promise<Recheck<string>> {
  const { file } = outcome.test;
  const reason = otherLibraryNote({ file, sources: outcome.sources }, examiner.raft?.about);
  if (reason !== undefined) return Promise.resolve({ answer: 'cannot-tell', reason });
  if (isEarlierStage(session.stage, outcome.test.stage)) {
    const later = `it was found beyond the stage \`${session.stage ?? ''}\``;
    return Promise.resolve({ answer: 'cannot-tell', reason: later });
  }
  const text = outcome.sources.get(file) ?? '';
  const { key, rate } = remarksIn(text);
  const checks = {
    ...joinedStrictness(options, outcome.test),
    implementation: examiner.raft?.about,
  };
  const rule = key === undefined ? ruleOfOldFile(file, checks) : ruleIn(key);
  const isBug = (found: string): boolean =>
    key === undefined ? ruleIn(found).property === rule.property : printable(found) === key;
  const { plan } = filesNamed(stemOf(file));
  return recheck({
    rule,
    checks,
    scenarios: [file],
    recordedRun: !isRecordedRun(file) && folder.has(plan) ? folder.shownFile(plan) : undefined,
    needsSeed: () => needsSeed(text),
    textOf: () => text,
    async run(scenario, seed, move): Promise<TestResult | string> {
      if (scenario === file && seed === undefined && move === undefined) return outcome.result;
      const ran = await examiner.run(scenario, { seed, move, skipsCause: true });
      if (ran.kind === 'unreadable') return ran.problem;
      return ran.outcomes.at(0)?.result ?? 'the command was interrupted';
    },
    shows: (result) => findingsOf(result).map(bugKeyOf).some(isBug),
    isMetElsewhere: totals.bugs.some(({ first, smallest }) =>
      [first, smallest].map(keyOf).some(isBug),
    ),
    search: {
      runs: totals.runs - totals.skipped,
      rate: session.tests === undefined && rate?.options === searchText(session) ? rate : undefined,
    },
    signal: host.interrupted,
  });
}

/** Before 0.8.0, only the name of a file says what broke, and only the property. So all of its rules must be on. */
function ruleOfOldFile(file: string, checks: Checks): RuleId {
  const rules = RULES.filter(({ property }) => basename(file).startsWith(`${property}-`)).map(
    ({ property, code }) => ({ property, rule: code }),
  );
  const any = { property: rules.at(0)?.property ?? 'convergence', rule: '' };
  return rules.find((rule) => whyOff(rule, checks) !== undefined) ?? any;
}
