// On a server, one bug fails hundreds of tests by several rules, and each search for a cause is slow. So the
// suite reports its first failure at once, with its cause, and only lists the later ones.

import type { TestResult } from '../../../dsl/index.ts';
import { type Implementation, isServer } from '../../../sim/index.ts';
import type { RunOptions } from '../run/options.ts';
import type { RunTools } from '../run/tools.ts';

/** Programs that read the report on an adapter of 1.0 still get the cause of each failure. */
export function explainsOnlyFirst(options: RunOptions, about: Implementation | undefined): boolean {
  const { isSuite, json, reporter = json ? 'json' : 'text' } = options;
  if (isSuite !== true || about === undefined) return false;
  return about.server !== undefined || (isServer(about) && reporter === 'text');
}

/** The result with a first reason that points at the adapter, if that does not agree with its server. */
export async function withMismatch(
  result: TestResult,
  { stage }: RunOptions,
  { raft, engine, host }: RunTools,
): Promise<TestResult> {
  const { failure } = result;
  if (failure === undefined || raft?.about.server === undefined || !engine.findCause) return result;
  const { adapterOf, findMismatch } = await import('../causes/declarations.ts');
  const adapter = adapterOf(raft);
  // That check looks for the no-op on the disk, so it would misread a server that stores too little.
  const isOfDisk =
    failure.finding?.property === 'durable-promises' ||
    failure.finding?.property === 'commit-durability';
  const checks = isOfDisk ? [] : ['fixed.noOp'];
  const mismatch = adapter && (await findMismatch(adapter, stage, host.interrupted, ...checks));
  if (mismatch === undefined) return result;
  const { name, seen, advice } = mismatch;
  const text = `check the adapter first, because \`check-adapter\` fails at ${name}: ${seen}${advice ? `; ${advice}` : ''}`;
  const reasons = failure.reasons && [
    [{ code: 'remark' as const, nodes: [], text }],
    ...failure.reasons,
  ];
  return {
    ...result,
    failure: { ...failure, why: [text, ...failure.why], ...(reasons && { reasons }) },
  };
}
