// A test that cannot have tested its claim fails. With several seeds or `for` values, a line fails it
// only if it tested nothing with any of them.

import type { TestResult, UntestedLine } from '../results/result.ts';
import type { RunStarter } from '../run/run-starter.ts';
import { type PausableTask, slicesOf } from '../run/slices.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { noteAsFailure, noteText } from '../results/note.ts';

/**
 * The results with each value of a test's `for` lines. Each of its tests needs all of them, so they
 * are kept for as long as the test's own result is among them.
 */
const resultsByValues = new WeakMap<object, Map<unknown, RunSummary>>();

type RunSummary = Pick<TestResult, 'hash' | 'verdict' | 'untested'>;

/** The lines that tested nothing in a run that has passed, nor with any other `for` value. */
export function* untestedWithEveryValue(
  test: TestCase,
  result: TestResult,
  reruns: RunStarter,
): PausableTask<readonly UntestedLine[]> {
  // A known bug may be the reason.
  if (result.verdict !== 'passed' || result.tolerated !== undefined) return [];
  const { combinations, variables } = test;
  let lines = result.untested ?? [];
  if (lines.length === 0 || combinations === undefined) return lines;
  const kept = resultsByValues.get(combinations);
  const results =
    kept?.get(variables)?.hash === result.hash ? kept : new Map<unknown, RunSummary>();
  resultsByValues.set(combinations, results.set(variables, summaryOf(result)));
  for (const others of combinations) {
    let other = results.get(others);
    if (other === undefined) {
      const run = reruns.start({ ...test, variables: others });
      yield* slicesOf(run);
      other = summaryOf(run.result());
      if (other.verdict !== 'interrupted') results.set(others, other);
    }
    if (other.verdict !== 'skipped') lines = linesInBoth(lines, other.untested ?? []);
    if (lines.length === 0) break;
    yield;
  }
  return lines;
}

export function linesInBoth(
  lines: readonly UntestedLine[],
  others: readonly UntestedLine[],
): readonly UntestedLine[] {
  return lines.filter((one) => others.some((other) => isSameLine(one, other)));
}

/** Fails a result at the first of some lines, and notes the others. Without lines, it stays as it is. */
export function failedOn(
  lines: readonly UntestedLine[],
  test: TestCase,
  result: TestResult,
): TestResult {
  const [first, ...others] = lines;
  if (first === undefined) return result;
  const replaced = (result.lineNotes ?? [])
    .filter((note) => lines.some((line) => isSameLine(line, note)))
    .map((note) => noteText(note, test));
  return {
    ...result,
    verdict: 'failed',
    notes: [
      ...others.map((line) => noteText(line, test)),
      ...result.notes.filter((note) => !replaced.includes(note)),
    ],
    failure: { ...noteAsFailure(first), headline: 'The test cannot have tested its claim' },
  };
}

function summaryOf({ hash, verdict, untested = [] }: TestResult): RunSummary {
  return { hash, verdict, untested };
}

function isSameLine(one: UntestedLine, other: UntestedLine): boolean {
  return one.file === other.file && one.span.line === other.span.line;
}
