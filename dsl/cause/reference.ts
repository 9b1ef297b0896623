// Compares a failure of a library or a planted bug with the built-in Raft's result on the same test.

import { divergenceOf, findRule } from '../../sim/index.ts';
import type { Failure, Reference, TestResult } from '../results/result.ts';
import { lineLabel } from './sentence.ts';
import { isSameFailure } from './trials.ts';

/**
 * `result` is that of the built-in Raft. `isUnplanted` means that `failure` comes from a copy of it with a planted
 * bug.
 */
export function builtInComparisonOf(
  failure: Failure,
  result: TestResult,
  isUnplanted: boolean,
): Reference {
  const other = result.failure;
  const [outcome, does] = describeBuiltInResult(failure, result);
  return {
    passes: outcome === 'passes',
    outcome,
    text: `${isUnplanted ? 'without the bug, ' : ''}the built-in Raft ${does}`,
    ...(other && {
      failure: {
        file: other.file,
        line: other.span.line,
        text: other.statement,
        message: other.symptom ?? other.message,
        ...(other.refusal !== undefined && { refusal: other.refusal }),
      },
    }),
    // A library's trace differs from the first message on, so only a planted bug's trace is worth comparing.
    divergence: isUnplanted ? divergenceOf(failure.events, result.trace ?? []) : null,
  };
}

function describeBuiltInResult(
  failure: Failure,
  { verdict, failure: other, gaps = [] }: TestResult,
): readonly [NonNullable<Reference['outcome']>, string] {
  if (verdict === 'passed') {
    const skips = gaps.some(({ code }) => /^(statements|options)\//.test(code));
    return ['passes', skips ? 'passes, but skips what it does not support' : 'passes'];
  }
  if (other === undefined) return ['skips', 'cannot run this test'];
  if (isSameFailure(failure, other))
    return ['same', other.property ? 'breaks the same rule' : 'fails at the same line'];
  if (other.property !== undefined) {
    const what = findRule(other.finding?.rule)?.code ?? other.property.name;
    return ['other', `fails in another way (${what})`];
  }
  const line = lineLabel({ file: other.file, line: other.span.line }, failure);
  if (other.refusal === undefined) return ['other', `fails in another way, at ${line}`];
  const survives = failure.finding?.rule === 'crash' ? ' and does not crash' : '';
  return ['other', `rejects ${line} (${other.refusal})${survives}`];
}
