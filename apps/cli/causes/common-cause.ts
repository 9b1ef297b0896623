// Looks for one cause behind many of the failures of `run`, `suite` or `fuzz`.

import type { TestResult } from '../../../dsl/index.ts';
import {
  type EvidenceKind,
  type Finding,
  findRule,
  type RaftFactory,
  type StageSuggestion,
} from '../../../sim/index.ts';
import { checkAdapterLine, type TestTargetOptions } from '../../../sim/view/index.ts';
import { isCommon } from '../../system/failures/ranking.ts';
import { type CommonCause, waivableRuleOf } from '../report/common-cause.ts';

/** A failure, which may stand for several. */
export interface Case {
  /** The same for failures with one cause. */
  readonly group: string;
  readonly count: number;
  readonly message: string;
  readonly finding?: Finding | undefined;
  readonly evidence?: EvidenceKind | undefined;
  readonly suggestedStage?: StageSuggestion | undefined;
  /** Runs it on another implementation. Undefined if it has no scenario. */
  readonly runOn: (raft: RaftFactory) => Promise<TestResult | undefined>;
}

export interface Circumstances extends Pick<CommonCause, 'total' | 'unit'> {
  readonly raft: RaftFactory | undefined;
  readonly tested: TestTargetOptions;
  /** False for `--no-cause`: failures are only grouped, and nothing more is run. */
  readonly searches: boolean;
  /** The command that is running, with other options. */
  readonly commandWith: (tested: TestTargetOptions) => string;
  readonly signal: AbortSignal;
}

/** The cases that have a cause, and what is known of it without looking at the first of them. */
export interface Found<One extends Case> {
  readonly cases: readonly One[];
  readonly cause: Omit<CommonCause, 'smallest'>;
}

/** `cases` has the smallest first. */
export async function findCommonCause<One extends Case>(
  cases: readonly One[],
  circumstances: Circumstances,
): Promise<Found<One> | undefined> {
  const { total, unit, raft, tested, searches, signal } = circumstances;
  const isMany = (some: readonly Case[]): boolean =>
    isCommon(countOf(some), total, tested.adapter === undefined ? 'built-in' : 'library');
  const hasView = raft?.about.server !== undefined;
  // A wrong view may fail only a few tests, such as those with deletes.
  if (hasView ? cases.length === 0 : !isMany(cases)) return undefined;
  const { adapterOf, findMismatch, tryDeclarations } = await import('./declarations.ts');
  const adapter = adapterOf(raft);
  const [largest] = [...new Set(cases.map(({ group }) => group))]
    .map((name) => cases.filter(({ group }) => group === name))
    .sort((one, other) => countOf(other) - countOf(one));
  const mismatch =
    hasView && searches && adapter && (await findMismatch(adapter, tested.stage, signal));
  if (mismatch) {
    const [{ message }] = largest;
    const command = checkAdapterLine(tested);
    return {
      cases: largest,
      cause: { count: countOf(cases), total, unit, message, mismatch, command },
    };
  }
  const server = hasView && { isOfServer: true };
  const isUnfinished = cases[0].suggestedStage?.stage === 'elections';
  const tried =
    adapter && searches && !isUnfinished
      ? await tryDeclarations(adapter, cases, signal)
      : undefined;
  if (tried !== undefined && (hasView || isMany(tried.resolved))) {
    const { resolved, ...facts } = tried;
    const { message } = resolved[0];
    return {
      cases: resolved,
      cause: { count: countOf(resolved), total, unit, message, ...facts, ...server },
    };
  }
  if (!isMany(largest)) return undefined;
  const [{ message, finding, evidence, suggestedStage }] = largest;
  const rule = findRule(finding?.rule)?.code;
  const command =
    suggestedStage && circumstances.commandWith({ ...tested, stage: suggestedStage.stage });
  const remedy = suggestedStage
    ? { suggestedStage, command }
    : remedyFor(finding, adapter?.hello.protocol, circumstances);
  const cause = {
    count: countOf(largest),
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

function countOf(cases: readonly Case[]): number {
  return cases.reduce((sum, { count }) => sum + count, 0);
}

/** `protocol` is that of the adapter, if there is one. */
function remedyFor(
  finding: Finding | undefined,
  protocol: number | undefined,
  { tested, commandWith }: Circumstances,
): Pick<CommonCause, 'hello' | 'command'> {
  const rule = waivableRuleOf(finding);
  if (rule === undefined)
    return {
      command: tested.adapter && checkAdapterLine(tested),
    };
  const command = commandWith({ ...tested, waive: [...(tested.waive ?? []), rule] });
  if (protocol === undefined) return { command };
  const waivers = `"waivers": [{ "rule": "${rule}", "reason": "WHY IT IS SAFE" }]`;
  // Waivers came with version 3, whose default would turn other rules into warnings.
  const upgrade = protocol < 3 ? '"protocol": 3, "failOn": "convention", ' : '';
  return { command, hello: `${upgrade}${waivers}` };
}
