// The failures of `run` and `suite`, grouped by their cause.

import { type Failure, printStatements, type TestCase, withValues } from '../../../dsl/index.ts';
import { bugKeyOfSymptom, signatureOf, symptomOf } from '../../../sim/index.ts';
import type { Engine, RunSettings } from '../../system/engine-loader.ts';
import { isSilent, runToEnd } from '../../system/execute.ts';
import { bySize } from '../report/by-cause.ts';
import { type CommonCause, waivableRuleOf } from '../report/common-cause.ts';
import { isAccepted, type TestOutcome } from '../report/reporter.ts';
import { unrefuted } from '../report/suggested-stage.ts';
import { type Case, type Circumstances, findCommonCause } from './common-cause.ts';

export class TestCauses {
  private readonly engine: Engine;
  private readonly tests = new Map<TestOutcome, TestCase>();

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** The outcome with its group, if it did not pass in a way that other tests can share. */
  add(outcome: TestOutcome, test: TestCase): TestOutcome {
    const group = groupOf(outcome, this.engine.implementation !== undefined);
    if (group === undefined) return outcome;
    const grouped = { ...outcome, group, statements: statementsOf(test, outcome) };
    this.tests.set(grouped, test);
    return grouped;
  }

  async commonCause(
    settings: RunSettings,
    circumstances: Circumstances & { readonly appliedWrite: boolean },
  ): Promise<CommonCause | undefined> {
    const { signal } = circumstances;
    const cases = [...this.tests]
      .sort(([one], [other]) => bySize(one, other))
      .map(([outcome, test]) => {
        const { failure, unreached, seed } = outcome.result;
        const runOn: Case['runOn'] = async (raft) =>
          isSilent(outcome.result)
            ? undefined
            : runToEnd(
                this.engine.start(test, { ...settings, seed, trace: false, raft }),
                signal,
                {},
              );
        const { finding, evidence } = failure ?? {};
        const suggestedStage = unrefuted(failure?.suggestedStage, circumstances);
        const message = messageOf(failure ?? unreached);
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

/** On the built-in Raft, lines that fail alike are still mistakes of their own tests. */
export function groupOf(outcome: TestOutcome, isLibrary: boolean): string | undefined {
  const { failure, unreached } = outcome.result;
  if (isAccepted(outcome)) return undefined;
  if (failure === undefined) return unreached && signatureOf('inconclusive', messageOf(unreached));
  if ((outcome.difference ?? failure.difference ?? failure.doubt) !== undefined) return undefined;
  const { property, finding } = failure;
  if (property !== undefined)
    return waivableRuleOf(finding) ?? bugKeyOfSymptom(symptomOf(outcome.result));
  // On a server, lines with one headline count as one failure, whatever their keys are.
  if (outcome.turn !== undefined && failure.unexpected) return signatureOf('', failure.unexpected);
  return isLibrary ? signatureOf('', messageOf(failure)) : undefined;
}

/** The message of a line says only that it failed. */
function messageOf(
  ending?: Pick<Failure, 'message' | 'observed' | 'symptom' | 'property'>,
): string {
  const { message = '', symptom = message, observed = '', property } = ending ?? {};
  return property !== undefined || observed === '' ? symptom : `${symptom}: ${observed}`;
}

/** From `cluster of` to the statement that failed, or to the last one. */
function statementsOf(test: TestCase, { result }: TestOutcome): string[] {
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
