// Finds out whether a server fails only because POSIX lets a power cut lose a synced file whose folder is not synced.

import { unnamedFileHint, unnamedFileText } from '../results/explained.ts';
import type { Cause, Failure } from '../results/result.ts';
import type { RunStarter } from '../run/run-starter.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { isSameFailure, type ProgressTask, RerunBudget } from './trials.ts';

/**
 * Reruns the test as if the adapter declared `SyncKeepsName`, for at most `ticks`. Returns the failure without
 * its hint about that, and what the rerun has shown instead. The hint stays if the rerun decides nothing.
 */
export function* tryKeepingNames(
  test: TestCase,
  failure: Failure,
  runner: RunStarter,
  ticks: number,
): ProgressTask<{ readonly failure: Failure; readonly facts: Cause['facts'] }> {
  const { unnamedFile } = failure;
  const undecided = { failure, facts: [] };
  if (unnamedFile === undefined) return undecided;
  const raft = runner.setup.raft?.keepingNames?.();
  if (raft === undefined) return undecided;
  let result;
  try {
    result = yield* new RerunBudget(runner, ticks).finish(runner.with({ raft }).start(test));
  } finally {
    raft.end();
  }
  const other = result?.failure;
  if (other === undefined && result?.verdict !== 'passed') return undecided;
  const hint = unnamedFileHint(unnamedFile);
  const decided = {
    ...failure,
    why: failure.why.filter((text) => text !== hint),
    ...(failure.reasons && { reasons: failure.reasons.filter(([{ text }]) => text !== hint) }),
  };
  const fact = unnamedFileText(unnamedFile);
  if (other === undefined) {
    const text = `only POSIX’s stricter rule fails this test: ${fact}, and the test passes if that sync also keeps the file’s name, as on ext4 and XFS; sync the folder too, or declare \`SyncKeepsName: true\` in the adapter`;
    return { failure: decided, facts: [['files', text]] };
  }
  // A terminal has printed the hint before this search, so the report must take it back.
  if (!failure.why.includes(hint)) return undecided;
  const how = isSameFailure(failure, other) ? 'the same way' : `another way: ${other.message}`;
  const text = `if the sync of a file also keeps its name, the test fails in ${how}`;
  return { failure: decided, facts: [['files', text]] };
}
