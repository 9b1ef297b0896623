// Looks for one cause behind many of the failures of `run`, `suite` or `fuzz`.

import type { TestResult } from '../../../../dsl/index.ts';
import {
  type EvidenceKind,
  type Finding,
  findRule,
  type RaftFactory,
  type StageSuggestion,
} from '../../../../sim/index.ts';
import { checkAdapterLine, type TestTargetOptions } from '../../../command-line/index.ts';
import { isCommonCause } from '../../../bugs/failures/ranking.ts';
import { type CommonCause, waivableRuleOf } from '../report/common-cause.ts';

/** One failed test, or one bug of a fuzz session. `count` is the number of its failed runs. */
export interface FailureCase {
  /** A grouping key, which is equal for failures with the same cause. */
  readonly group: string;
  readonly count: number;
  readonly message: string;
  readonly finding?: Finding | undefined;
  readonly evidence?: EvidenceKind | undefined;
  readonly suggestedStage?: StageSuggestion | undefined;
  /**
   * Reruns the failure on another implementation, and resolves to the new result. Resolves to
   * undefined if the failure has no scenario to rerun.
   */
  readonly runOn: (raft: RaftFactory) => Promise<TestResult | undefined>;
}

export interface CommonCauseSearchOptions extends Pick<CommonCause, 'total' | 'unit'> {
  readonly raft: RaftFactory | undefined;
  readonly tested: TestTargetOptions;
  /** False with `--no-cause`: failures are then only grouped, and nothing is rerun. */
  readonly searches: boolean;
  /** Formats the current command's command line, but with the given options for what is tested. */
  readonly commandWith: (tested: TestTargetOptions) => string;
  readonly signal: AbortSignal;
}

/**
 * A cause that many failures share, and those failures. The caller still has to add the smallest
 * failing test (`smallest`) to the cause.
 */
export interface ExplainedFailures<One extends FailureCase> {
  readonly cases: readonly One[];
  readonly cause: Omit<CommonCause, 'smallest'>;
}

/**
 * Finds one cause behind many of the failures, if there is one. `cases` must be sorted with the
 * smallest scenario first.
 */
export async function findCommonCause<One extends FailureCase>(
  cases: readonly One[],
  circumstances: CommonCauseSearchOptions,
): Promise<ExplainedFailures<One> | undefined> {
  const { total, unit, raft, tested, searches, signal } = circumstances;
  const isMany = (some: readonly FailureCase[]): boolean =>
    isCommonCause(
      totalFailureCount(some),
      total,
      tested.adapter === undefined ? 'built-in' : 'library',
    );
  const hasView = raft?.about.server !== undefined;
  // A server's adapter that misreads the server's state may fail only a few tests, such as those
  // with deletes. So for a server, even one failure starts the search for a common cause.
  if (hasView ? cases.length === 0 : !isMany(cases)) return undefined;
  const { asAdapter, findServerViewMismatch, tryCorrectedDeclarations } =
    await import('./declarations.ts');
  const adapter = asAdapter(raft);
  const [largest] = [...new Set(cases.map(({ group }) => group))]
    .map((name) => cases.filter(({ group }) => group === name))
    .sort((one, other) => totalFailureCount(other) - totalFailureCount(one));
  const mismatch =
    hasView && searches && adapter && (await findServerViewMismatch(adapter, tested.stage, signal));
  if (mismatch) {
    const [{ message }] = largest;
    const command = checkAdapterLine(tested);
    return {
      cases: largest,
      cause: { count: totalFailureCount(cases), total, unit, message, mismatch, command },
    };
  }
  const server = hasView && { isOfServer: true };
  const isUnfinished = cases[0].suggestedStage?.stage === 'elections';
  const tried =
    adapter && searches && !isUnfinished
      ? await tryCorrectedDeclarations(adapter, cases, signal)
      : undefined;
  if (tried !== undefined && (hasView || isMany(tried.resolved))) {
    const { resolved, ...facts } = tried;
    const { message } = resolved[0];
    return {
      cases: resolved,
      cause: { count: totalFailureCount(resolved), total, unit, message, ...facts, ...server },
    };
  }
  if (!isMany(largest)) return undefined;
  const [{ message, finding, evidence, suggestedStage }] = largest;
  const rule = findRule(finding?.rule)?.code;
  const command =
    suggestedStage && circumstances.commandWith({ ...tested, stage: suggestedStage.stage });
  const remedy = suggestedStage
    ? { suggestedStage, command }
    : suggestedRemedyFor(finding, adapter !== undefined, circumstances);
  const cause = {
    count: totalFailureCount(largest),
    total,
    unit,
    message,
    rule,
    evidence,
    ...remedy,
    ...server,
  };
  return { cases: largest, cause };
}

function totalFailureCount(cases: readonly FailureCase[]): number {
  return cases.reduce((sum, { count }) => sum + count, 0);
}

/** Suggests a waiver of the violated rule or, if no rule can be waived, `check-adapter`. */
function suggestedRemedyFor(
  finding: Finding | undefined,
  hasAdapter: boolean,
  { tested, commandWith }: CommonCauseSearchOptions,
): Pick<CommonCause, 'hello' | 'command'> {
  const rule = waivableRuleOf(finding);
  if (rule === undefined)
    return {
      command: tested.adapter && checkAdapterLine(tested),
    };
  const command = commandWith({ ...tested, waive: [...(tested.waive ?? []), rule] });
  if (!hasAdapter) return { command };
  return { command, hello: `"waivers": [{ "rule": "${rule}", "reason": "WHY IT IS SAFE" }]` };
}
