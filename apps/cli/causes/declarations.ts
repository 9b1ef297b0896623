// Whether failures come from what an adapter declares. The conformance checks say which fields do not fit the library,
// and the failures run again as if the adapter had declared those rightly.

import type { RaftFactory, Stage } from '../../../sim/index.ts';
import {
  Adapter,
  AdapterFailure,
  checkConformance,
  type ConformanceResult,
  type HelloAnswer,
  VIEW_CHECK_NAME_PREFIX,
} from '../../../sim/protocol/index.ts';
import { breathe } from '../../system/host.ts';
import type { CommonCause } from '../report/common-cause.ts';
import type { Case } from './common-cause.ts';

const PARTS = ['fixed', 'contract'] as const;

type Correction = NonNullable<ConformanceResult['correction']> & { readonly seen: string };

interface Tried<One> extends Required<Pick<CommonCause, 'declarations' | 'checked' | 'hello'>> {
  /** The cases that no longer fail: those that pass, and then those that are skipped. */
  readonly resolved: readonly One[];
}

export function adapterOf(raft: RaftFactory | undefined): Adapter | undefined {
  return raft instanceof Adapter ? raft : undefined;
}

/** The first check of a server's view that fails. No run can try the correction, which may be one of the adapter's code. */
export async function findMismatch(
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
        await breathe();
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

/** Undefined if all declarations fit, or if that cannot be found out. */
export async function tryDeclarations<One extends Case>(
  adapter: Adapter,
  cases: readonly One[],
  signal: AbortSignal,
): Promise<Tried<One> | undefined> {
  try {
    const all = await correctionsFor(adapter, signal);
    if (all.length === 0) return undefined;
    const run = (some: readonly One[], corrections: readonly Correction[]) =>
      runCorrected(adapter, corrections, some, signal);
    let ended = await run(cases, all);
    const smallest = ended.passed.at(0) ?? ended.skipped.at(0);
    if (smallest === undefined) return undefined;
    // A field can be wrong without causing anything.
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
      hello: helloText(adapter.hello, needed),
    };
  } catch (error) {
    // The adapter has failed, or the corrections contradict the rest of its answer.
    if (error instanceof AdapterFailure) return undefined;
    throw error;
  }
}

async function runCorrected<One extends Case>(
  adapter: Adapter,
  corrections: readonly Correction[],
  cases: readonly One[],
  signal: AbortSignal,
): Promise<{ ran: number; passed: One[]; skipped: One[] }> {
  const corrected = new Adapter(adapter.open, (hello) => withCorrections(hello, corrections));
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

async function correctionsFor(adapter: Adapter, signal: AbortSignal): Promise<Correction[]> {
  const corrections: Correction[] = [];
  const connection = adapter.open();
  try {
    for (const part of PARTS) {
      for (const { correction, answered = '', failure } of checkConformance(
        connection,
        `${part}.`,
      )) {
        if (correction !== undefined) corrections.push({ ...correction, seen: answered });
        await breathe();
        if (failure !== undefined || signal.aborted) return corrections;
      }
    }
    return corrections;
  } finally {
    connection.end();
  }
}

function withCorrections(hello: HelloAnswer, corrections: readonly Correction[]): HelloAnswer {
  return corrections.reduce(
    (answer, { part, field, value }) => ({
      ...answer,
      [part]: { ...answer[part], [field]: value },
    }),
    hello,
  );
}

/** The whole of each field that changes, so that it can replace the old one. */
function helloText(hello: HelloAnswer, corrections: readonly Correction[]): string {
  const corrected = withCorrections(hello, corrections);
  return PARTS.filter((part) => corrections.some((one) => one.part === part))
    .map(
      (part) => `"${part}": ${JSON.stringify(corrected[part], null, 1).replace(/\s*\n\s*/g, ' ')}`,
    )
    .join(', ');
}
