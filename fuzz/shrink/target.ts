// Defines the failure that a smaller test must still show.

import type { TestResult } from '../../dsl/index.ts';
import {
  answersTo,
  bugIdOf,
  type Finding,
  findProperty,
  OWN_INVARIANT_SOURCE,
  type PropertyId,
  type World,
} from '../../sim/index.ts';
import type { ScenarioLine } from '../scenario/index.ts';
import { failedCheckOf, hasSameReason } from './failed-check.ts';
import type { ShrinkOptions } from './options.ts';

/** How a run of a draft ended. */
export interface DraftRunResult {
  readonly result: TestResult;
  /** The index of the line that failed, or the number of lines if the run failed after the last one. */
  readonly at: number;
  /** Undefined if the run failed after the last line. */
  readonly failedLine: ScenarioLine | undefined;
  /** The faults in the run that the library's fault model excludes. */
  readonly departures: World['notes']['departures'];
  /** What the run cost. */
  readonly work: number;
}

export interface TargetFailure {
  /** Whether the failure is that of a statement such as `check`, not a violation. Comparing it needs a trace. */
  readonly isStatement: boolean;
  /** Whether the cluster does not recover. */
  readonly isStall: boolean;
  /** Whether the failure is reported only after a long deadline, or after very many messages. */
  readonly isOverdue: boolean;
  /** Whether a run shows the same bug. */
  shows(ending: DraftRunResult): boolean;
  /**
   * Whether a run that shows the bug can replace the original. It must add no fault outside the library's
   * model, and no detail or earlier known bug to the failure's signature.
   */
  standsFor(ending: DraftRunResult): boolean;
}

/** Derives the failure to preserve from the original run. Null if that passed, or did not violate `property`. */
export function targetFailureOf(
  original: DraftRunResult,
  { property, known }: ShrinkOptions,
): TargetFailure | null {
  const { failure } = original.result;
  if (failure === undefined) return null;
  const finding = failure.property && failure.finding;
  const staysInModel = ({ departures }: DraftRunResult): boolean =>
    departures.every((one) => original.departures.includes(one));
  const isStall = finding !== undefined && original.result.verdict === 'stalled';
  const isOverdue = isStall || finding?.rule === 'endless-exchange';
  const kind = { isStatement: finding === undefined, isStall, isOverdue, standsFor: staysInModel };
  if (finding === undefined)
    return property === undefined ? { ...kind, shows: sameStatementAs(original) } : null;
  if (property !== undefined) {
    const violated = propertyOf(original.result);
    if (violated === undefined || !answersTo(violated, property)) return null;
    const shows = ({ result }: DraftRunResult): boolean =>
      [violated, property].some((id) => id === propertyOf(result));
    if (known === undefined) return { ...kind, shows };
  }
  const key = bugIdOf(finding);
  return {
    ...kind,
    shows: ({ result }) => {
      const other = result.failure?.finding;
      return other !== undefined && bugIdOf(other) === key;
    },
    standsFor: (ending) => staysInModel(ending) && addsNothingToSignature(ending.result, finding),
  };
}

/**
 * Whether a run has no detail and no earlier finding that the original lacks. Otherwise a new bug could shrink into a known
 * one, and a list that is made from the scenario would not accept the original run.
 */
export function addsNothingToSignature({ failure }: TestResult, original: Finding): boolean {
  const { details = [], after = [] } = failure?.finding ?? {};
  return (
    details.every((detail) => original.details?.includes(detail)) &&
    after.every((name) => original.after.includes(name))
  );
}

function sameStatementAs(original: DraftRunResult): TargetFailure['shows'] {
  const message = messageOf(original.result);
  const reason = failedCheckOf(original.result, original.failedLine);
  return ({ result, failedLine }) => {
    if (result.failure === undefined || messageOf(result) !== message) return false;
    if (reason === null) return true;
    const check = failedCheckOf(result, failedLine);
    return check !== null && hasSameReason(check, reason);
  };
}

function propertyOf({ failure }: TestResult): PropertyId | undefined {
  return failure?.property === undefined ? undefined : findProperty(failure.property.name)?.id;
}

/**
 * The verdict and the message, without numbers, because these may change when a test gets smaller.
 * The sentence of a user's invariant may change in any way.
 */
function messageOf({ verdict, failure }: TestResult): string {
  if (failure?.property?.source === OWN_INVARIANT_SOURCE) return failure.property.name;
  return `${verdict}: ${(failure?.message ?? '').replace(/\d+/g, 'N')}`;
}
