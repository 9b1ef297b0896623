// Finds out whether failures are caused by wrong declarations in the adapter's answer to `hello`,
// the first call of the protocol. The checks of `check-adapter` name the fields that do not match
// the library, and the failures are rerun with those fields corrected.

import type { RaftFactory, Stage } from '../../../../sim/index.ts';
import {
  Adapter,
  AdapterFailure,
  checkConformance,
  type ConformanceResult,
  type Hello,
  VIEW_CHECK_NAME_PREFIX,
} from '../../../../sim/protocol/index.ts';
import { yieldToEventLoop } from '../../../system/common/host.ts';
import type { CommonCause } from '../report/common-cause.ts';
import type { FailureCase } from './common-cause.ts';

const CORRECTABLE_HELLO_FIELDS = ['fixed', 'contract'] as const;

type DeclarationCorrection = NonNullable<ConformanceResult['correction']> & {
  readonly seen: string;
};

interface CorrectedRerunResult<One> extends Required<
  Pick<CommonCause, 'declarations' | 'checked' | 'hello'>
> {
  /**
   * The failures that go away with the corrected declarations: first those that then pass, then
   * those that are then skipped.
   */
  readonly resolved: readonly One[];
}

export function asAdapter(raft: RaftFactory | undefined): Adapter | undefined {
  return raft instanceof Adapter ? raft : undefined;
}

/**
 * Runs the conformance checks that compare a server's behaviour with the state that its adapter
 * reports, then the checks named in `otherChecks`. Returns the first failed check. No rerun can
 * confirm that this mismatch causes a test to fail, because the fix may be in the adapter's code.
 */
export async function findServerViewMismatch(
  adapter: Adapter,
  stage: Stage | undefined,
  signal: AbortSignal,
  ...otherChecks: readonly string[]
): Promise<CommonCause['mismatch']> {
  const connection = adapter.open();
  try {
    for (const text of [VIEW_CHECK_NAME_PREFIX, ...otherChecks]) {
      for (const result of checkConformance(connection, text, undefined, undefined, stage)) {
        const { name, outcome, answered = '', advice, failure } = result;
        await yieldToEventLoop();
        if (failure !== undefined || signal.aborted) return undefined;
        if (outcome === 'failed') return { name, seen: answered, advice };
      }
    }
  } catch (error) {
    if (!(error instanceof AdapterFailure)) throw error;
  } finally {
    connection.end();
  }
  return undefined;
}

/**
 * Reruns the failures with the adapter's wrong declarations corrected, and returns the corrections
 * with the failures that they resolve. Returns undefined if no failure goes away, or if the
 * conformance checks cannot finish.
 */
export async function tryCorrectedDeclarations<One extends FailureCase>(
  adapter: Adapter,
  cases: readonly One[],
  signal: AbortSignal,
): Promise<CorrectedRerunResult<One> | undefined> {
  try {
    const all = await findDeclarationCorrections(adapter, signal);
    if (all.length === 0) return undefined;
    const run = (some: readonly One[], corrections: readonly DeclarationCorrection[]) =>
      rerunWithCorrections(adapter, corrections, some, signal);
    let ended = await run(cases, all);
    const smallest = ended.passed.at(0) ?? ended.skipped.at(0);
    if (smallest === undefined) return undefined;
    // A declaration can be wrong without causing the failures, so drop each needless correction.
    let needed = all;
    for (const correction of all) {
      const fewer = needed.filter((one) => one !== correction);
      if (fewer.length === 0) break;
      const { passed, skipped } = await run([smallest], fewer);
      if (passed.length + skipped.length > 0) needed = fewer;
    }
    if (needed !== all) ended = await run(cases, needed);
    if (signal.aborted) return undefined;
    const { ran, passed, skipped } = ended;
    return {
      resolved: [...passed, ...skipped],
      declarations: needed.map(({ part, field, seen, lookalike }) => ({
        name: `${part}.${field}`,
        seen,
        lookalike,
      })),
      checked: { cases: ran, passed: passed.length, skipped: skipped.length },
      hello: correctedHelloJson(adapter.hello, needed),
    };
  } catch (error) {
    // The adapter has failed, or the corrections contradict the rest of its `hello` answer.
    if (error instanceof AdapterFailure) return undefined;
    throw error;
  }
}

async function rerunWithCorrections<One extends FailureCase>(
  adapter: Adapter,
  corrections: readonly DeclarationCorrection[],
  cases: readonly One[],
  signal: AbortSignal,
): Promise<{ ran: number; passed: One[]; skipped: One[] }> {
  const corrected = new Adapter(adapter.open, (hello) => helloWithCorrections(hello, corrections));
  const ended = { ran: 0, passed: [] as One[], skipped: [] as One[] };
  try {
    for (const one of cases) {
      if (signal.aborted) break;
      const result = await one.runOn(corrected);
      if (result !== undefined) ended.ran += 1;
      if (result?.verdict === 'passed') ended.passed.push(one);
      if (result?.skipped !== undefined) ended.skipped.push(one);
    }
    return ended;
  } finally {
    corrected.end();
  }
}

async function findDeclarationCorrections(
  adapter: Adapter,
  signal: AbortSignal,
): Promise<DeclarationCorrection[]> {
  const corrections: DeclarationCorrection[] = [];
  const connection = adapter.open();
  try {
    for (const part of CORRECTABLE_HELLO_FIELDS) {
      for (const { correction, answered = '', failure } of checkConformance(
        connection,
        `${part}.`,
      )) {
        if (correction !== undefined) corrections.push({ ...correction, seen: answered });
        await yieldToEventLoop();
        if (failure !== undefined || signal.aborted) return corrections;
      }
    }
    return corrections;
  } finally {
    connection.end();
  }
}

function helloWithCorrections(hello: Hello, corrections: readonly DeclarationCorrection[]): Hello {
  return corrections.reduce(
    (answer, { part, field, value }) => ({
      ...answer,
      [part]: { ...answer[part], [field]: value },
    }),
    hello,
  );
}

/**
 * The corrected `fixed` and `contract` fields of `hello` as JSON. Each field is printed in full, so
 * that the user can paste it into the adapter.
 */
function correctedHelloJson(hello: Hello, corrections: readonly DeclarationCorrection[]): string {
  const corrected = helloWithCorrections(hello, corrections);
  return CORRECTABLE_HELLO_FIELDS.filter((part) => corrections.some((one) => one.part === part))
    .map(
      (part) => `"${part}": ${JSON.stringify(corrected[part], null, 1).replace(/\s*\n\s*/g, ' ')}`,
    )
    .join(', ');
}
