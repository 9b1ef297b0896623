// Decides whether the bug of a saved scenario is fixed, once the scenario has passed and the
// session's runs are over.

import { basename } from 'node:path';
import { mergeStrictness, type TestResult } from '../../../../../dsl/index.ts';
import {
  ruleOfFileName,
  storedRunOf,
  whyRunMayDiffer,
} from '../../../../../dsl/migrations/index.ts';
import {
  type BugReproduction,
  reproductionOfSavedFailure,
  bugKeyOf,
  findingsOf,
  isEarlierStage,
  bugKeyOfSymptom,
} from '../../../../../sim/index.ts';
import { printable } from '../../../../../sim/view/index.ts';
import { reproduceCommandLine, pickTargetOptions } from '../../../../command-line/index.ts';
import { knownBugsApplyingTo } from '../../../../engine/load.ts';
import {
  bugFileNamesFor,
  isRecordedRunFile,
  bugFileStemOf,
} from '../../../../bugs/failures/folder.ts';
import { recheckWithAddedFaults } from '../../../../bugs/failures/more-faults.ts';
import { type RuleId, whyRuleCannotFail } from '../../../../bugs/failures/recheck-run.ts';
import {
  type RecheckVerdict,
  recheckBug,
  unlessRunMayDiffer,
  verdictOnChangedRun,
} from '../../../../bugs/failures/recheck.ts';
import {
  hasSeedLine,
  parseScenarioFooter,
  ruleOfBugKey,
  withScenarioFooter,
} from '../../../../bugs/failures/remarks.ts';
import {
  commandForNextStep,
  areSafeFuzzArguments,
} from '../../../../bugs/failures/verdict-words.ts';
import { hasStatementChecksum } from '../../../../system/files/seal.ts';
import { otherLibraryNote } from '../../../../system/common/other-library.ts';
import type { SessionContext } from '../run-session.ts';
import type { FuzzTotals } from '../../session/schemas.ts';
import { runOptionsText } from '../session.ts';
import type { SavedTestOutcome } from './saved.ts';

/**
 * The verdict on whether the bug of a saved scenario is fixed. `command` is what the user can type
 * to settle an undecided verdict, or to see the run in which an added fault showed the bug again.
 */
export type SavedBugVerdict = RecheckVerdict<string> & { readonly command?: string };

/**
 * Checks whether the bug of a saved scenario that now passes is fixed. `outcome` is the scenario's
 * run on its own seed, and `others` are the keys of the bugs that other saved files show.
 */
export async function recheckSavedBug(
  outcome: SavedTestOutcome,
  totals: FuzzTotals,
  others: readonly string[],
  context: SessionContext,
): Promise<SavedBugVerdict> {
  const { replay, test, sources } = outcome;
  const why = whyRunMayDiffer(
    storedRunOf({ ...test, sources }),
    context.bugChecker.raft === undefined,
  );
  const next = { kind: 'more-faults', scenario: test.file } as const;
  // A file without a checksum does not name its bug, so nothing could be rechecked.
  const found =
    why !== undefined && !hasStatementChecksum(sources.get(test.file) ?? '')
      ? verdictOnChangedRun(why, next)
      : unlessRunMayDiffer(await recheckVerdictFor(outcome, totals, others, context), why, next);
  const tested = pickTargetOptions(context.options);
  if (found.answer === 'cannot-tell' && found.next !== undefined) {
    const replayOf = (file: string) => ({
      ...replay,
      file,
      ...(file !== test.file && { seed: null }),
    });
    return { ...found, command: commandForNextStep(found.next, tested, replayOf) };
  }
  const shown = found.answer === 'still-fails' ? found.shown : undefined;
  if (shown?.variant === undefined) return found;
  // Save the scenario with the added fault that showed the bug. The next fuzz session runs it
  // first, and fails until that scenario passes too.
  const name = context.folder.freeName(
    bugFileNamesFor(`${bugFileStemOf(test.file)}-with-a-fault`).shrunk,
  );
  const { key, rate } = parseScenarioFooter(outcome.sources.get(test.file) ?? '');
  const problem = context.folder.save(name, withScenarioFooter(shown.variant.text, { key, rate }));
  if (problem !== undefined) throw new Error(problem);
  const file = context.folder.shownFile(name);
  const command = reproduceCommandLine({ file, seed: null, line: null, name: null, tested });
  return { answer: 'still-fails', shown: { ...shown, scenario: file }, command };
}

async function recheckVerdictFor(
  outcome: SavedTestOutcome,
  totals: FuzzTotals,
  others: readonly string[],
  { session, options, bugChecker, folder, host }: SessionContext,
): Promise<RecheckVerdict<string>> {
  const { file } = outcome.test;
  const reason = otherLibraryNote({ file, sources: outcome.sources }, bugChecker.raft?.about);
  if (reason !== undefined) return { answer: 'cannot-tell', reason };
  if (isEarlierStage(session.stage, outcome.test.stage)) {
    const later = `it was found beyond the stage \`${session.stage ?? ''}\``;
    return { answer: 'cannot-tell', reason: later, next: { kind: 'all-checks', scenario: file } };
  }
  const text = outcome.sources.get(file) ?? '';
  const { key, rate } = parseScenarioFooter(text);
  const checks = {
    ...mergeStrictness(options, outcome.test),
    implementation: bugChecker.raft?.about,
  };
  const isOff = (id: RuleId): boolean => whyRuleCannotFail(id, checks) !== undefined;
  const rule = key === undefined ? ruleOfFileName(basename(file), isOff) : ruleOfBugKey(key);
  const isBug = (found: string): boolean =>
    key === undefined ? ruleOfBugKey(found).property === rule.property : printable(found) === key;
  const { plan } = bugFileNamesFor(bugFileStemOf(file));
  const met = totals.bugs.flatMap(({ first, smallest }) => [first, smallest].map(bugKeyOfSymptom));
  const isLikeThis = rate?.options === runOptionsText(session);
  const shows = (result: TestResult): boolean => findingsOf(result).map(bugKeyOf).some(isBug);
  const found = await recheckBug({
    rule,
    checks,
    scenarios: [file],
    recordedRun: !isRecordedRunFile(file) && folder.has(plan) ? folder.shownFile(plan) : undefined,
    needsSeed: () => hasSeedLine(text),
    textOf: () => text,
    async run(scenario, seed, move): Promise<TestResult | string> {
      if (scenario === file && seed === undefined && move === undefined) return outcome.result;
      const ran = await bugChecker.run(scenario, { seed, move, skipsCause: true });
      if (ran.kind === 'unreadable') return ran.problem;
      return ran.outcomes.at(0)?.result ?? 'the command was interrupted';
    },
    shows,
    isMetElsewhere: met.some(isBug),
    search: {
      runs: isLikeThis ? totals.runs - totals.skipped : 0,
      rate: isLikeThis || areSafeFuzzArguments(rate?.options ?? '') ? rate : undefined,
      words: rate?.options,
    },
    signal: host.interrupted,
  });
  const { engine } = bugChecker;
  if (found.answer !== 'fixed' || engine === undefined) return found;
  const reproductionOf = (_: string, result: TestResult): BugReproduction =>
    reproductionOfSavedFailure(isBug, [...met, ...others], engine.patterns ?? [], result);
  const known = knownBugsApplyingTo(engine.patterns ?? [], host.folder);
  const own = { scenario: file, test: outcome.test, options: { seed: outcome.result.seed, known } };
  const search = { engine, scenarios: [own], reproductionOf, signal: host.interrupted };
  return recheckWithAddedFaults(search, found.checked);
}
