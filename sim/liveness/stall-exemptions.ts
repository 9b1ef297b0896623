// The only way for a stalled step of the final check to become exempt. A rule must have declared
// the exemption. If the exemption has a trial, the step runs again in that copy, and must not fail.

import { type ExemptionId, EXEMPTIONS } from '../checks/catalogue.ts';
import {
  EXEMPTION_CONDITIONS,
  isLastResort,
  type TrialKind,
} from '../checks/final-check-exemptions.ts';
import { isReported } from '../common/declared/model.ts';
import { type AppliedExemption, GAP_REASONS, type GapReason } from '../common/findings/gaps.ts';
import { mergeNonFatalFindings } from '../world/non-fatal-violations.ts';
import type { World } from '../world/world.ts';
import { liveHosts } from './electable.ts';
import { beginTrial, type Trial } from './exemption-trials.ts';
import { lostTermRaceExemption } from './term-race.ts';
import { hasSteadyLeader } from './timing-requirement.ts';
import { adoptViolationsOfCopy, unlessCrashed } from './trials.ts';
import { lostQuorumExemption, type StallExemption, whyUnrecoverable } from './unrecoverable.ts';

/** How a step has ended in a trial. `undecided`: that copy is exempt too, or was not checked. */
export type Attempt<Failure> =
  | { readonly kind: 'passed' }
  | { readonly kind: 'undecided'; readonly reason: GapReason }
  | { readonly kind: 'failed'; readonly failure: Failure };

/** A step that has missed its deadline. `Failure` is its own description of such a stall. */
export interface StalledStep<Failure> {
  /** The rule whose exemptions apply. */
  readonly rule: string;
  /** The stalled cluster, if the step runs in a copy of the world. */
  readonly stalled?: World;
  /** Set if the step has stalled within a trial. */
  readonly within: TrialKind | undefined;
  /** Runs the step again in the trial's copy. If an exemption ends the check, so do later steps. */
  retry(trial: Trial): Attempt<Failure>;
}

/**
 * - `exempt`: the exemption is counted. Its detail says so if the trial has decided nothing.
 * - `disproved`: the step fails in the trial too.
 * - `stands`: no exemption applies, or the trial has met a violation, which has halted the world.
 */
export type StallVerdict<Failure> =
  | { readonly kind: 'exempt'; readonly exemption: AppliedExemption }
  | { readonly kind: 'disproved'; readonly trial: Trial; readonly failure: Failure }
  | { readonly kind: 'stands' };

const STANDS = { kind: 'stands' } as const;

/** The exemption that could explain a stall, apart from the last resorts. */
export function stallExemptionOf(
  world: World,
  within: TrialKind | undefined,
): StallExemption | undefined {
  // A better timing has already held back the nodes whose shorter timeouts prevent an election, so
  // those timeouts explain no stall there.
  const isRetimed = within === 'better-timing';
  return whyUnrecoverable(world) ?? (isRetimed ? undefined : lostTermRaceExemption(world));
}

/** Decides whether `exemption`, a possible cause of a stall, lets the step pass. */
export function tryExemption<Failure>(
  world: World,
  exemption: StallExemption | undefined,
  step: StalledStep<Failure>,
): StallVerdict<Failure> {
  const id = exemption && exemptionIdFor(step.stalled ?? world, exemption.code, step.rule);
  if (exemption === undefined || id === undefined) return STANDS;
  const verdict = verdictOfTrial(world, exemption, step);
  if (verdict.kind !== 'exempt') return verdict;
  world.checks.rules.exempt(id);
  return verdict;
}

/**
 * Counts an exemption that the state of the cluster proves, such as a lost majority. Omit `rule` if
 * the check never began.
 */
export function recordStallExemption(
  world: World,
  code: AppliedExemption['code'],
  rule = 'no-write',
): void {
  if (EXEMPTION_CONDITIONS[code].trial !== undefined)
    throw new Error(`the exemption ${code} needs its trial`);
  const id = exemptionIdFor(world, code, rule);
  if (id !== undefined) world.checks.rules.exempt(id);
}

function verdictOfTrial<Failure>(
  world: World,
  exemption: StallExemption,
  step: StalledStep<Failure>,
): StallVerdict<Failure> {
  const { code, detail, culprits = [] } = exemption;
  const kind = EXEMPTION_CONDITIONS[code].trial;
  const exempt = { kind: 'exempt', exemption: { code, detail } } as const;
  // The timing can be improved only once. The step that began that trial calls it undecided.
  if (kind === undefined || (kind === 'better-timing' && step.within === kind)) return exempt;
  const begin = (): Trial => beginTrial(step.stalled ?? world, kind, culprits);
  if (isLastResort(kind))
    return unlessCrashed(false, () => passes(world, begin(), step)) ? exempt : STANDS;

  const trial = begin();
  const attempt = attemptOf(trial, step);
  adoptViolationsOfCopy(world, trial.copy, `in a copy of the cluster ${trial.change}`);
  if (world.halted) return STANDS;
  const undecided = (why: string): StallVerdict<Failure> => {
    const note = `a copy of the cluster ${trial.change} could not be checked either, because ${why}`;
    return { kind: 'exempt', exemption: { code, detail: `${detail}; ${note}` } };
  };
  if (trial.copy.halted) return undecided('a known bug has stopped it');
  if (attempt.kind === 'undecided') return undecided(GAP_REASONS[attempt.reason]);
  return attempt.kind === 'passed'
    ? exempt
    : { kind: 'disproved', trial, failure: attempt.failure };
}

/** Only a clean pass counts. After anything else, the report is about the original stall. */
function passes(world: World, trial: Trial, step: StalledStep<unknown>): boolean {
  if (step.retry(trial).kind !== 'passed' || trial.copy.halted) return false;
  mergeNonFatalFindings(world, trial.copy);
  return true;
}

function attemptOf<Failure>(trial: Trial, step: StalledStep<Failure>): Attempt<Failure> {
  if (trial.among === undefined || lostQuorumExemption(trial.copy) === undefined)
    return step.retry(trial);
  recordStallExemption(trial.copy, 'no-majority', 'no-leader');
  return { kind: 'undecided', reason: 'no-majority' };
}

/**
 * The exemption for a stall with the reason `code`, or undefined. `rule` is the rule of the phase
 * that missed its deadline. A cluster without a quorum, an intact log or a lasting leader can be in
 * any phase at that moment, so it may get another rule's exemption for what it lacks.
 */
function exemptionIdFor(
  world: World,
  code: AppliedExemption['code'],
  rule: string,
): ExemptionId | undefined {
  const id = declaredExemption(rule, code) ?? EXEMPTION_CONDITIONS[code].proves;
  if (id !== undefined || hasSteadyLeader(world, liveHosts(world))) return id;
  return declaredExemption(isReported(world.raft.about, 'status') ? 'no-leader' : 'no-write', code);
}

function declaredExemption(rule: string, code: AppliedExemption['code']): ExemptionId | undefined {
  const id = `${rule}/${code}`;
  return EXEMPTIONS.has(id) ? (id as ExemptionId) : undefined;
}
