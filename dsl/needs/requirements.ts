// What a test needs that the implementation under test cannot do. Most of it follows from the text
// of the test, so that it is skipped before it begins.

import { DEFAULT_OPTIONS, type Options } from '../../core/index.ts';
import {
  findLibrarySetting,
  findProperty,
  type Gap,
  type Implementation,
  isSkippedForStage,
  type Lack,
  firstUnmetRequirement,
  whySettingUnsupported,
  addableReports,
  NO_OPERATIONS,
  type AdapterReport,
  ADAPTER_REPORTS,
  omitsSomeReport,
  type Requirement,
  skipGap,
  stageSkipReason,
  withReport,
} from '../../sim/index.ts';
import { nodeProperty } from '../words/properties.ts';
import { statementKinds, leavesOf } from '../kinds/kinds.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import { type Predicate, predicatesOf } from '../conditions/condition.ts';
import { conditionsOf } from '../conditions/watch-end.ts';
import { whyReasonUnprovable } from '../conditions/untold-reasons.ts';
import type { Span } from '../syntax/diagnostics.ts';
import { reachableStatements } from '../syntax/each-statement.ts';
import { operandText } from '../syntax/operands.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { assumedCapabilities } from './assumptions.ts';
import { reportsNeeded } from './reports-needed.ts';
import { type ClusterSetup, clusterSetup } from '../scope/setup.ts';
import {
  whyReadUnsupported,
  whyRestartUnsupported,
  NO_STATE_MACHINE_CONTROL,
  whyUnsupportedOnServer,
} from './server-lacks.ts';
import { whyActionExceedsStage, whyTestExceedsStage } from './stage-lacks.ts';

/**
 * Yields each feature that the test needs and the implementation lacks, in source order. A recorded run
 * (`isPlan`) skips unsupported statements, so only its stage, `needs` lines and initial logs count.
 */
export function* missingFeaturesFor(
  test: TestCase,
  about: Implementation,
  isPlan: boolean,
): Generator<Lack & { readonly line: number }, undefined> {
  const missing = (needs: readonly Requirement[]) =>
    needs.map((need) => firstUnmetRequirement([need], about));
  const at = ({ line }: Span, lacks: readonly (Lack | undefined)[]) =>
    lacks.flatMap((lack) => (lack === undefined ? [] : { ...lack, line }));
  yield* at(test.clusterSpan, [whyTestExceedsStage(test, about)]);
  for (const { kind, text, span } of test.needs) {
    if (kind === 'service' || kind === 'invariant') continue;
    yield* at(
      span,
      kind === 'setting'
        ? [whyNeededSettingIsMissing(text, test, about)]
        : missing([text.toLowerCase() as Requirement]),
    );
  }
  if (isPlan) {
    const hasLogs = test.cluster.options.some(({ kind }) => kind === 'logs');
    if (hasLogs) yield* at(test.clusterSpan, missing(['given-logs']));
    return;
  }
  // Unless the expected violation is user-visible, the rule that detects it may need any of the adapter's
  // reports.
  if (test.expectedViolation !== null)
    yield* at(
      test.expectedViolation.span,
      missing(isUserVisibleProperty(test.expectedViolation.name) ? [] : ADAPTER_REPORTS),
    );
  yield* at(test.clusterSpan, [whySetupUnsupported(setupFor(test, about), about)]);
  const statements = reachableStatements(test.statements, test.define).filter(
    ({ action }) => action.kind !== 'check' || action.isForCore !== true,
  );
  const assumptions = assumedCapabilities(statements);
  let mayBeDown = false;
  for (const [offset, { action, span }] of statements.entries()) {
    mayBeDown ||= ['crash', 'shutDown', 'wipe'].includes(action.kind);
    // A crashed node gets new options when it restarts. So after a crash, only the run can tell whether the
    // library must change options at run time.
    const needs = needsOf(action, about).filter(
      (need) => need !== 'changing-options' || !mayBeDown,
    );
    yield* at(span, [
      whyActionExceedsStage(action, about, mayBeDown),
      ...missing(needs).map((lack) => withWorkaround(lack, action)),
      withLearnerWaitHint(whyConditionUnsupported(action, about), statements, offset),
      whyReasonUnsupported(action, about),
      whyCustomOperationUnsupported(action, about),
      whyUnsupportedOnServer(action, about) ??
        whyReadUnsupported(action, about) ??
        whyRestartUnsupported(action, about, mayBeDown),
      ...missing(assumptions[offset]),
    ]);
  }
}

/**
 * The reason to give for skipping a test. A limit of the stage comes first, because no change to the adapter
 * would help.
 */
export function skipReasonFor(...given: Parameters<typeof missingFeaturesFor>) {
  const lacks = missingFeaturesFor(...given);
  if (given[1].stage === undefined) return lacks.next().value;
  const all = [...lacks];
  return all.find(isSkippedForStage) ?? all.at(0);
}

/** For `needs setting`: why the implementation lacks a setting, or the value in the test's `cluster of` line. */
function whyNeededSettingIsMissing(
  name: string,
  test: TestCase,
  about: Implementation,
): Lack | undefined {
  const { options = {}, ownSettings = [] } = setupFor(test, about);
  const inCluster = [
    ...unsupportedOptions(options, about, true),
    ...[...ownSettings].map(([own, value]) => whySettingUnsupported(about, own, value)),
  ].find((lack) => lack !== undefined && isLackOfSetting(lack.code, name));
  if (inCluster !== undefined || nodeProperty(name)?.sets !== undefined) return inCluster;
  return findLibrarySetting(about, name) ? undefined : whySettingUnsupported(about, name, 0);
}

/** The name that `needs setting` takes for the code of a skip. Undefined if no setting is the reason. */
export function settingOfLack(code: string): string | undefined {
  // One setting stands for both ends of the range of election timeouts.
  return /^(?:option|setting)-(.+?)(?:TicksMin|TicksMax)?$/.exec(code)?.[1];
}

/** Whether the code of a skip is about the setting with this name, in any of its spellings. */
export function isLackOfSetting(code: string, name: string): boolean {
  const lacking = settingOfLack(code)?.toLowerCase();
  const option = settingOfLack(`option-${nodeProperty(name)?.name ?? name}`);
  return lacking === name.toLowerCase() || lacking === option?.toLowerCase();
}

function withWorkaround(lack: Lack | undefined, action: Action): Lack | undefined {
  const advice = lack && workaroundFor(lack, action);
  if (lack === undefined || advice === undefined) return lack;
  return { ...lack, reason: `${lack.reason}; ${advice}`, general: lack.reason };
}

function workaroundFor({ code }: Lack, action: Action): string | undefined {
  // Most tests set a timer only to choose their leader, so suggest `elect` instead.
  if (code !== 'needs-timeouts' || action.kind !== 'set') return undefined;
  const named = operandText(action.target.selector);
  const node = nodeIndex(named) === undefined ? 'NODE' : named;
  return `\`elect ${node}\` chooses the leader with any implementation`;
}

/**
 * Adds a hint to wait with `follow leader`, because no adapter reports the event `learner-caught-up`. `offset`
 * is the position of the statement that uses the event.
 */
function withLearnerWaitHint(
  lack: Lack | undefined,
  statements: readonly Statement[],
  offset: number,
): Lack | undefined {
  if (lack?.code !== 'event-learner-caught-up') return lack;
  const added = statements.slice(0, offset).findLast(({ action }) => action.kind === 'add')?.action;
  const nodes = added?.kind === 'add' ? operandText(added.node) : 'learners';
  const advice = `\`${nodes} follow leader\` works with any implementation`;
  return { ...lack, reason: `${lack.reason}; ${advice}`, general: lack.reason };
}

function isUserVisibleProperty(property: string): boolean {
  return findProperty(property)?.level === 'harm';
}

/** The test's cluster setup, without those `if possible` options that the implementation does not support. */
export function setupFor(test: TestCase, about: Implementation | undefined): ClusterSetup {
  if (about === undefined) return clusterSetup(test);
  const { cluster, variables } = test;
  const setupWith = (options: typeof cluster.options): ClusterSetup =>
    clusterSetup({ cluster: { ...cluster, options }, variables });
  return setupWith(
    cluster.options.filter(
      (one) => !isOptional(one) || !whySetupUnsupported(setupWith([one]), about),
    ),
  );
}

function isOptional(option: TestCase['cluster']['options'][number]): boolean {
  return 'isOptional' in option && option.isOptional === true;
}

/**
 * A test without the options and statements that an implementation cannot carry out. With `scales`, a maximum
 * election timeout of twice the minimum stands for the library's own range.
 */
export function withoutLacks(test: TestCase, about: Implementation, scales = true): TestCase {
  const { cluster, statements } = test;
  const lacks = unsupportedClusterOptions(test, about, scales);
  const options = cluster.options.filter((_, offset) => lacks[offset] === undefined);
  return {
    ...test,
    cluster: { ...cluster, options },
    statements: statements.filter(
      ({ action }) => whyGeneratedUnsupported(action, about) === undefined,
    ),
  };
}

/** Lists the unsupported options and statements that `withoutLacks` removes, for the report's "not checked". */
export function uncheckedAsUnsupported(
  test: TestCase,
  about: Implementation,
  scales = true,
): readonly Gap[] {
  const statements = test.statements.flatMap(
    ({ action }) => whyGeneratedUnsupported(action, about) ?? [],
  );
  return [
    ...unsupportedClusterOptions(test, about, scales).flatMap((lack) =>
      lack ? skipGap('options', lack) : [],
    ),
    ...statements.map((lack) => skipGap('statements', lack)),
  ];
}

/** For each option of the `cluster of` line: why it is unsupported, or undefined if it is supported. */
function unsupportedClusterOptions(
  { cluster, variables }: TestCase,
  about: Implementation,
  scales: boolean,
) {
  return cluster.options.map((option) =>
    whySetupUnsupported(
      clusterSetup({ cluster: { ...cluster, options: [option] }, variables }),
      about,
      scales,
    ),
  );
}

/**
 * What an implementation lacks for a statement of a random or recorded run. Behind an adapter, such runs leave out
 * the stale reads that the generator draws: nothing checks those, and the hashes of released editions depend on that.
 */
export function whyGeneratedUnsupported(
  action: Action,
  about: Implementation,
  mayBeDown = false,
): Lack | undefined {
  const isUnchecked =
    action.kind === 'clientReads' && action.how?.kind === 'stale' && action.expecting === null;
  return (
    whyUserLineUnsupported(action, about, mayBeDown) ??
    (isUnchecked ? firstUnmetRequirement(['inner-state'], about) : undefined)
  );
}

/**
 * Why the implementation cannot run a user's statement, or undefined if it can. If a node `mayBeDown`, setting
 * an option is allowed, because the option can take effect at the restart.
 */
export function whyUserLineUnsupported(
  action: Action,
  about: Implementation,
  mayBeDown = false,
): Lack | undefined {
  const needs = needsOf(action, about);
  return (
    whyActionExceedsStage(action, about, mayBeDown) ??
    whyReasonUnsupported(action, about) ??
    whyCustomOperationUnsupported(action, about) ??
    whyUnsupportedOnServer(action, about) ??
    firstUnmetRequirement(
      mayBeDown ? needs.filter((need) => need !== 'changing-options') : needs,
      about,
    )
  );
}

function whyReasonUnsupported(action: Action, about: Implementation): Lack | undefined {
  return conditionsOf(action)
    .flatMap(predicatesOf)
    .map((predicate) => whyReasonUnprovable(predicate, about))
    .find(Boolean);
}

function whyCustomOperationUnsupported(
  { kind }: Action,
  { operations }: Implementation,
): Lack | undefined {
  return kind === 'callOperation' && operations === undefined ? NO_OPERATIONS : undefined;
}

function needsOf(action: Action, about: Implementation): readonly Requirement[] {
  const own = statementKinds.get(action.kind)?.needs?.(action, about) ?? [];
  return omitsSomeReport(about) ? [...own, ...reportsNeeded(action)] : own;
}

/** The one additional adapter report, such as `status`, that would let the test run, if there is one. */
export function reportThatEnablesTest(
  test: TestCase,
  about: Implementation,
  isPlan: boolean,
): AdapterReport | undefined {
  return addableReports(about).find(
    (report) => missingFeaturesFor(test, withReport(about, report), isPlan).next().done,
  );
}

function whySetupUnsupported(
  setup: ClusterSetup,
  about: Implementation,
  scales = true,
): Lack | undefined {
  const { learners = 0, options = {}, logs = [] } = setup;
  return (
    firstUnmetRequirement(learners > 0 ? ['learners'] : [], about) ??
    unsupportedOptions(options, about, scales).next().value ??
    (about.server && setup.sessionsMax !== undefined ? NO_STATE_MACHINE_CONTROL : undefined) ??
    stageSkipReason(about, logs.length > 0 ? 'restarts' : undefined) ??
    firstUnmetRequirement(logs.length > 0 ? ['given-logs'] : [], about) ??
    firstUnmetRequirement(
      setup.hasDurableMachines === true ? ['durable-state-machine'] : [],
      about,
    ) ??
    [...(setup.ownSettings ?? [])]
      .map(([name, value]) => whySettingUnsupported(about, name, value))
      .find(Boolean)
  );
}

function* unsupportedOptions(
  options: Partial<Options>,
  about: Implementation,
  scales: boolean,
): Generator<Lack, undefined> {
  for (const [name, value] of Object.entries(options)) {
    const option = name as keyof Options;
    if (about.options === null || about.options.has(option)) continue;
    // A maximum of twice the minimum timeout is the default ratio, and stands for whatever range the library
    // uses.
    const isDouble =
      option === 'electionTimeoutTicksMax' && value === 2 * (options.electionTimeoutTicksMin ?? 0);
    if (isDouble && scales) continue;
    if (value !== (about.fixed[option] ?? DEFAULT_OPTIONS[option])) {
      const reason = `its \`${name}\` cannot be ${typeof value === 'boolean' ? (value ? 'on' : 'off') : value}`;
      yield { code: `option-${name}`, reason, general: `its \`${name}\` cannot be chosen` };
    }
  }
}

/** Finds an event or property in the statement's conditions that the implementation does not report. */
function whyConditionUnsupported(action: Action, about: Implementation): Lack | undefined {
  for (const leaf of leavesOf(action)) {
    const predicate = 'value' in leaf ? (leaf.value as Predicate) : undefined;
    if (predicate?.kind === 'event') {
      const event = predicate.name.text.toLowerCase();
      if (about.unreported.has(event)) {
        return { code: `event-${event}`, reason: `it does not report the event \`${event}\`` };
      }
    } else if (predicate?.kind === 'compare' || predicate?.kind === 'among') {
      const needs = nodeProperty(predicate.names[0]?.text ?? '')?.needs;
      if (needs !== undefined && !about.can.has(needs))
        return firstUnmetRequirement([needs], about);
    }
  }
  return undefined;
}
