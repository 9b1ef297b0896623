// The failures of `run` and `suite`, grouped by their cause.

import {
  type Failure,
  printStatements,
  type TestCase,
  withValues,
  isAdapterTimeout,
} from '../../../../dsl/index.ts';
import { bugKeyOfSymptom, signatureOf, symptomOf } from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { RunSettings } from '../../../system/runs/engine.ts';
import { runToEnd } from '../../../system/runs/execute.ts';
import { compareByTestSize } from '../report/by-cause.ts';
import { type CommonCause, waivableRuleOf } from '../report/common-cause.ts';
import { failedOnlyByKnownBug, type TestOutcome } from '../report/reporter.ts';
import { unrefutedStageSuggestion } from '../report/suggested-stage.ts';
import {
  type FailureCase,
  type CommonCauseSearchOptions,
  findCommonCause,
} from './common-cause.ts';

export class FailuresByCause {
  private readonly engine: Engine;
  private readonly tests = new Map<TestOutcome, TestCase>();

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /**
   * Records a test's outcome, and returns it. If other tests can fail in the same way, the returned
   * outcome has a `group` key.
   */
  add(outcome: TestOutcome, test: TestCase): TestOutcome {
    const group = failureGroupKeyOf(outcome, this.engine.implementation !== undefined);
    if (group === undefined) return outcome;
    const grouped = { ...outcome, group, statements: statementsUpToFailure(test, outcome) };
    this.tests.set(grouped, test);
    return grouped;
  }

  async commonCause(
    settings: RunSettings,
    circumstances: CommonCauseSearchOptions & { readonly appliedWrite: boolean },
  ): Promise<CommonCause | undefined> {
    const { signal } = circumstances;
    const cases = [...this.tests]
      .sort(([one], [other]) => compareByTestSize(one, other))
      .map(([outcome, test]) => {
        const { failure, unreached, seed } = outcome.result;
        const runOn: FailureCase['runOn'] = async (raft) =>
          isAdapterTimeout(outcome.result)
            ? undefined
            : runToEnd(
                this.engine.runner.start(test, { ...settings, seed, trace: false, raft }),
                signal,
                {},
              );
        const { finding, evidence } = failure ?? {};
        const suggestedStage = unrefutedStageSuggestion(failure?.suggestedStage, circumstances);
        const message = failureMessageOf(failure ?? unreached);
        const { group = '' } = outcome;
        return { outcome, group, count: 1, finding, evidence, suggestedStage, message, runOn };
      });
    const found = await findCommonCause(cases, circumstances);
    if (found === undefined) return undefined;
    const { result, statements = [], suite } = found.cases[0].outcome;
    const place = `${suite?.scenario ?? result.file}:${result.line}`;
    return { ...found.cause, smallest: { place, statements } };
  }
}

/**
 * Returns a key that is equal for failures with the same cause, or undefined if the outcome must
 * not be grouped. On the built-in Raft, failed statements are never grouped, because each is a
 * mistake in its own test.
 */
export function failureGroupKeyOf(outcome: TestOutcome, isLibrary: boolean): string | undefined {
  const { failure, unreached } = outcome.result;
  if (failedOnlyByKnownBug(outcome)) return undefined;
  if (failure === undefined)
    return unreached && signatureOf('inconclusive', failureMessageOf(unreached));
  if ((outcome.difference ?? failure.difference ?? failure.noteKind) !== undefined)
    return undefined;
  const { property, finding } = failure;
  if (property !== undefined)
    return waivableRuleOf(finding) ?? bugKeyOfSymptom(symptomOf(outcome.result));
  // When a whole server is tested, failed statements with the same report title form one group,
  // even if they read or write different keys.
  if (outcome.turn !== undefined && failure.unexpected) return signatureOf('', failure.unexpected);
  return isLibrary ? signatureOf('', failureMessageOf(failure)) : undefined;
}

/**
 * The failure's message. For a failed statement, the observed value is added, because the message
 * alone says only that the statement failed.
 */
function failureMessageOf(
  ending?: Pick<Failure, 'message' | 'observed' | 'symptom' | 'property'>,
): string {
  const { message = '', symptom = message, observed = '', property } = ending ?? {};
  return property !== undefined || observed === '' ? symptom : `${symptom}: ${observed}`;
}

/**
 * A test's statements as text, from `cluster of` to the statement that failed, or else to the end.
 */
function statementsUpToFailure(test: TestCase, { result }: TestOutcome): string[] {
  const { cluster, clusterSpan, statements, variables, file } = test;
  const { failure, unreached } = result;
  const place = failure === undefined ? unreached : { file: failure.file, line: failure.span.line };
  const failing = statements.findIndex(
    ({ span }) => place?.file === file && span.line === place.line,
  );
  const all = [
    { action: cluster, span: clusterSpan },
    ...(failing < 0 ? statements : statements.slice(0, failing + 1)),
  ];
  return [...printStatements(all.map((statement) => withValues(statement, variables)))];
}
