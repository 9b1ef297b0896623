// On a server, one bug can fail hundreds of tests under several rules, and each search for a cause
// is slow. So the suite reports its first failure at once, with its cause, and only lists the later
// failures.

import type { TestResult } from '../../../../dsl/index.ts';
import { type Implementation, isServer, type RaftFactory } from '../../../../sim/index.ts';
import { isDiskProperty } from '../../../../sim/view/index.ts';
import { reporterNameOf, type RunOptions } from '../common/run-options.ts';
import type { Engine } from '../../../engine/load.ts';
import type { CommandHost } from '../../../system/common/host.ts';

/**
 * Whether the suite searches only for the first failure's cause, as it does on a server. With a
 * server's adapter from release 1.0, machine-readable reports still get the cause of every failure.
 */
export function explainsOnlyFirstFailure(
  options: RunOptions,
  about: Implementation | undefined,
): boolean {
  if (options.isSuite !== true || about === undefined) return false;
  return about.server !== undefined || (isServer(about) && reporterNameOf(options) === 'text');
}

/**
 * Given a failed test on a server, runs conformance checks on its adapter. If a check fails, the
 * returned result's explanation starts with that check. A bug of the server can fail it too, so
 * the text blames neither.
 */
export async function withConformanceFailureReason(
  result: TestResult,
  { stage }: RunOptions,
  { raft, engine, host }: { raft?: RaftFactory | undefined; engine: Engine; host: CommandHost },
): Promise<TestResult> {
  const { failure } = result;
  if (failure === undefined || raft?.about.server === undefined || !engine.searchesCause)
    return result;
  const { asAdapter, findServerViewMismatch } = await import('../causes/declarations.ts');
  const adapter = asAdapter(raft);
  // After a durability failure, skip the conformance check of the adapter's `fixed.noOp`
  // declaration. That check looks for a new leader's no-op entry on disk, so it would blame the
  // adapter for a server that persists too little.
  const checks = isDiskProperty(failure.finding?.property) ? [] : ['fixed.noOp'];
  const mismatch =
    adapter && (await findServerViewMismatch(adapter, stage, host.interrupted, ...checks));
  if (mismatch === undefined) return result;
  const { name, seen, advice } = mismatch;
  const text = `the server or its adapter also fails \`check-adapter\`, at ${name}: ${seen}${advice ? `; ${advice}` : ''}`;
  const reasons = failure.reasons && [
    [{ code: 'remark' as const, nodes: [], text }],
    ...failure.reasons,
  ];
  return {
    ...result,
    failure: { ...failure, why: [text, ...failure.why], ...(reasons && { reasons }) },
  };
}
