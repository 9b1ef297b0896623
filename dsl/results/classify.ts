// Gives a failure its level, and the signature by which lists of known bugs match it.

import {
  evidenceOf,
  findingOf,
  levelOf,
  type PropertyId,
  type Tolerated,
  type Violation,
  type CheckedWorld,
} from '../../sim/index.ts';
import type { TestCase } from '../syntax/test-case.ts';
import type { Failure, Problem, Verdict } from './result.ts';

/** How a test has failed. `id` is the violated property, if there is one. */
interface UnclassifiedFailure extends Pick<Failure, 'file' | 'span' | 'statement'> {
  readonly verdict: Verdict;
  readonly id: PropertyId | undefined;
  readonly problem: Problem;
}

export function classifyFailure(
  failing: UnclassifiedFailure,
  test: TestCase,
  after: readonly Tolerated[],
): Pick<Failure, 'level' | 'evidence' | 'finding' | 'after'> {
  const { verdict, id, problem, statement } = failing;
  const earlier = after.length === 0 ? {} : { after };
  if (id !== undefined) {
    const { function: site, line = 0 } = problem.panic?.frames.at(0) ?? {};
    const finding = {
      ...findingOf({ ...problem, property: id }, after),
      ...(site !== undefined && { site }),
      ...(line > 0 && { line }),
    };
    return { level: levelOf(id, finding.rule), evidence: evidenceOf(problem), finding, ...earlier };
  }
  if (verdict === 'broken') return earlier;
  if (problem.finding !== undefined)
    return { level: 'harm', evidence: 'outcome', finding: problem.finding, ...earlier };
  // Only a violated custom invariant or a hung implementation gets here. Both are user-visible failures.
  if (verdict !== 'failed') return { level: 'harm', evidence: 'outcome', ...earlier };
  const occurrence = occurrenceOf(failing, test);
  const facts = [
    ...(occurrence > 1 ? [`occurrence-${occurrence}`] : []),
    ...(problem.refusal === undefined ? [] : [problem.refusal]),
  ];
  const finding = findingOf({ property: 'statement', rule: statement, facts }, after);
  const { evidence } = problem;
  return { level: 'expectation', ...(evidence && { evidence }), finding, ...earlier };
}

/**
 * The verdict for a violation. A failed assertion or livelock is `broken`, an error in Whitewater, on the
 * built-in Raft. In a library, it is `violated`.
 */
export function verdictOf({ property, rule, about }: Violation, { raft }: CheckedWorld): Verdict {
  // A library's crash always names its node, so a crash without one is Whitewater's own.
  const isOwnCrash = rule === 'crash' && about === undefined;
  const isOurs = property === 'assertion' && (raft.library === undefined || isOwnCrash);
  return isOurs ? 'broken' : 'violated';
}

/**
 * Returns n if the failed line is the nth with this text in its test. Unlike a line number, n survives most
 * edits.
 */
function occurrenceOf({ file, span, statement }: UnclassifiedFailure, test: TestCase): number {
  const first = file === test.file && test.line <= span.line ? test.line : 1;
  const lines = (test.sources.get(file) ?? '').split(/\r\n|\n|\r/).slice(first - 1, span.line - 1);
  return 1 + lines.filter((line) => line.split('#', 1)[0].trim() === statement).length;
}
