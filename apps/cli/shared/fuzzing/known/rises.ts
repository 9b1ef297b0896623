// Compares a fuzz session with the rates in its list of known bugs, and gives an example of each
// signature that has become more frequent.

import { allotShrinkBudgets, BUDGET_RUNS } from '../../../../../fuzz/index.ts';
import { bugKeyOfSymptom } from '../../../../../sim/index.ts';
import {
  commandName,
  traceCommandLine,
  pickTargetOptions,
} from '../../../../command-line/index.ts';
import { withScenarioFooter } from '../../../../bugs/failures/remarks.ts';
import { statementLines } from '../../../../bugs/failures/statements.ts';
import {
  significantRateRisesIn,
  type SignatureRateRise,
  type SessionSignatureCounts,
} from '../../../../bugs/known/rates.ts';
import type { KnownBugSummary, RateRiseWithExample } from '../../../../bugs/known/summary.ts';
import { commandLineWithOptions } from '../../common/command-line.ts';
import type { SessionContext } from '../run-session.ts';
import type { FuzzSession, FuzzTotals } from '../../session/schemas.ts';
import { fileNamesOfFailedRun } from '../session.ts';
import { replayIdAt } from '../../session/run-ids.ts';

/**
 * The settings under which a list of known bugs records rates: the edition and the options, because
 * they decide how often a bug shows. The seed and the number of runs are left out.
 */
export function rateSettingsOf(
  session: FuzzSession,
): Pick<SessionSignatureCounts, 'edition' | 'options'> {
  const { edition, profile, overrides, failOn, waive } = session;
  return {
    edition,
    options: commandLineWithOptions('', { profile, ...overrides, failOn, waive }).trim(),
  };
}

/**
 * How many runs of the session showed each known bug's signature. Undefined if an earlier version
 * made some of the runs, or if the runs are not random and so have no rates.
 */
export function signatureCountsOf(
  session: FuzzSession,
  { runs, signatures }: FuzzTotals,
): SessionSignatureCounts | undefined {
  if (session.tests !== undefined) return undefined;
  return signatures && { ...rateSettingsOf(session), runs, signatures };
}

/**
 * Says why a fuzz session could not be compared with the rates in its list of known bugs, and gives
 * the command that records rates. Never store that command in a shard's file: the command names a
 * program to run.
 */
export function missingRatesAdvice(
  known: KnownBugSummary,
  totals: FuzzTotals,
  { session, options, bugChecker }: SessionContext,
): Pick<KnownBugSummary, 'whyUnrated' | 'ratesCommand'> {
  const isUncounted = known.rates && totals.runs > 0 && totals.signatures === undefined;
  const whyUnrated = isUncounted ? 'an earlier version made some of these runs' : known.whyUnrated;
  if (whyUnrated === undefined) return {};
  const { edition, profile, overrides, failOn = options.failOn, waive, implementation } = session;
  const ratesCommand = commandLineWithOptions(`${commandName()} fuzz`, {
    ...pickTargetOptions(options),
    ...{ edition, profile, ...overrides, failOn, waive },
    adapter: options.adapter ?? (implementation && 'COMMAND'),
    known: bugChecker.refusesUpdate ? 'NEW-LIST.json' : known.file,
    updateKnown: true,
  });
  return { whyUnrated, ratesCommand };
}

export async function findRateIncreases(
  totals: FuzzTotals,
  context: SessionContext,
): Promise<RateRiseWithExample[]> {
  const sample = signatureCountsOf(context.session, totals);
  if (sample === undefined) return [];
  const shown: RateRiseWithExample[] = [];
  const rises = significantRateRisesIn(sample, context.bugChecker.rates);
  // Each signature that became more frequent gets an example run. The sizes of the example runs are
  // not known yet, so all get the same budget for shrinking.
  const works = allotShrinkBudgets(
    totals,
    rises.map(() => ({ ticks: 0, statements: 0 })),
    context.bugChecker.raft?.about,
  );
  for (const [at, rise] of rises.entries())
    shown.push(
      await saveRateIncreaseExample(
        rise,
        sample.signatures[rise.signature].first,
        works[at],
        context,
      ),
    );
  return shown;
}

async function saveRateIncreaseExample(
  rise: SignatureRateRise,
  index: number,
  work: number,
  context: SessionContext,
): Promise<RateRiseWithExample> {
  const { session, options, bugChecker, folder, host } = context;
  const runs = options.shrink === false ? 0 : options.shrinkRuns;
  const budget = runs === undefined ? { runs: BUDGET_RUNS, work } : { runs };
  const order = { session, index, signature: rise.signature, ...budget };
  const found = host.interrupted.aborted ? null : await bugChecker.example?.(order);
  const replayId = replayIdAt(session, index, found?.acceptedHash);
  const replay = { file: '', seed: null, line: null, name: null, tested: options };
  const unsaved = { ...rise, ticket: replayId, command: traceCommandLine({ ...replay, replayId }) };
  if (!found) return unsaved;
  const { run, shrunk } = found;
  const names = fileNamesOfFailedRun(run, session);
  // Name the file after the signature, because one run can be the example for several signatures.
  const usual = shrunk === null ? names.plan : names.shrunk;
  const name = folder.freeName(usual.replace(run.property, exampleFileStemOf(rise)));
  const problem = folder.save(
    name,
    withScenarioFooter(shrunk ?? run.plan ?? '', { key: bugKeyOfSymptom(run) }),
  );
  if (problem !== undefined) return unsaved;
  const file = folder.shownFile(name);
  const example = { file, message: run.message, statements: statementLines(shrunk ?? '') };
  return { ...rise, ticket: replayId, command: traceCommandLine({ ...replay, file }), example };
}

function exampleFileStemOf({ signature }: SignatureRateRise): string {
  const words = signature.slice(signature.indexOf('/') + 1).match(/[a-z]+/gi) ?? [];
  return ['frequent', ...words].join('-').slice(0, 80);
}
