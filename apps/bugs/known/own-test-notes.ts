// Notes for a test whose failure looks like a known bug. An equal signature does not prove an equal
// cause.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import {
  endpointNames,
  type KnownPattern,
  matchKnownBugs,
  namesTest,
  patternsApplyingIn,
  patternsWithRules,
  type TestBeingMatched,
} from '../../../sim/index.ts';
import { shellQuoted } from '../../command-line/index.ts';
import type { BareEngine } from '../../system/runs/engine.ts';
import { runToEnd } from '../../system/runs/execute.ts';
import { type StalledMajority, findStalledMajority } from './stranded.ts';

interface KnownListInfo {
  readonly patterns: readonly KnownPattern[];
  /** The path of the list of known bugs, as the user gave it. */
  readonly shown: string;
  /** The title of each known bug, by its index in the list. */
  readonly titles: readonly string[];
}

/**
 * A note for each known bug that has the signature of one of a test's violations, but does not list
 * that test.
 */
export function signatureOnlyMatchNotes(
  list: KnownListInfo,
  result: TestResult,
  place: TestBeingMatched,
  namesakeLine?: number,
): string[] {
  const { patterns, shown, titles } = list;
  const { entries, isAccepted } = matchKnownBugs(patterns, result, place);
  const notes = entries
    .filter((entry) => !patterns.some((one) => one.entry === entry && namesTest(one, place)))
    .map((entry) => `only the signature matched “${titles[entry]}”, so this can be another bug`);
  if (namesakeLine !== undefined && !isAccepted && result.failure?.finding !== undefined)
    return [
      ...notes,
      `${shellQuoted(shown)} cannot name this test, because the test in line ${namesakeLine} has the same name; to list this failure, rename this test, and \`run\` it with --update-known`,
    ];
  const alike = isAccepted ? undefined : knownBugTitleBySignature(list, result);
  if (alike === undefined) return notes;
  const next = 'if this is that bug, `run` the test with --update-known';
  return [
    ...notes,
    `this failure has the signature of “${alike}”, but ${shellQuoted(shown)} does not name this test for it; ${next}`,
  ];
}

/**
 * A note for a failed test of the suite that the list of known bugs does not name. An upgrade of
 * Whitewater can add a new test that shows an old, known bug.
 */
export function unlistedSuiteTestNote(
  list: KnownListInfo,
  result: TestResult,
  place: TestBeingMatched,
): string | undefined {
  const { patterns, shown } = list;
  if (place.suiteName === undefined || result.failure?.finding === undefined) return undefined;
  if (patterns.length === 0 || matchKnownBugs(patterns, result, place).isAccepted) return undefined;
  const unnamed = `${shellQuoted(shown)} does not name this test`;
  const alike = knownBugTitleBySignature(list, result);
  if (alike !== undefined)
    return `this failure has the signature of “${alike}”, but ${unnamed} for it; if this is that bug, run \`suite\` with --update-known`;
  // A failed statement has no signature to compare, so it could be any known bug.
  const isUnknown = result.verdict === 'failed' && !patterns.some((one) => namesTest(one, place));
  return isUnknown
    ? `${unnamed}; if it shows a listed bug, run \`suite\` with --update-known`
    : undefined;
}

interface FinalCheckResult extends TestResult {
  readonly stranded?: StalledMajority | undefined;
}

/**
 * Repeats a test up to its failed statement, and then runs the final check that the failure had
 * skipped.
 */
export async function rerunWithFinalCheck(
  { runner }: BareEngine,
  test: TestCase,
  seed: string,
  patterns: readonly KnownPattern[],
  signal: AbortSignal,
): Promise<FinalCheckResult> {
  const known = patternsWithRules(patternsApplyingIn(patterns));
  const run = runner.start(test, { seed, known, open: true });
  const failed = await runToEnd(run, signal, {});
  if (failed.verdict !== 'failed' || !run.reopen()) return failed;
  const stranded = findStalledMajority(run.scope.world);
  run.close();
  return { ...(await runToEnd(run, signal, {})), stranded };
}

/**
 * A note that names the known bug, if any, that the final check hit when it ran after a failed
 * statement.
 */
export function finalCheckKnownBugNotes(list: KnownListInfo, result: FinalCheckResult): string[] {
  const title = knownBugTitleBySignature(list, result);
  if (title === undefined)
    return result.stranded ? stalledMajorityNotes(list, result.stranded) : [];
  return [
    `after this line, the final check fails too, with the signature of the listed bug “${title}”`,
  ];
}

function stalledMajorityNotes(
  list: KnownListInfo,
  { nodes, tolerated, finding }: StalledMajority,
): string[] {
  const stall = { verdict: 'stalled', tolerated, failure: { message: '', finding } };
  const title = knownBugTitleBySignature(list, stall);
  if (title === undefined) return [];
  return [
    `after this line, ${endpointNames(nodes)} cannot recover without the other nodes, and that stall has the signature of the listed bug “${title}”`,
  ];
}

function knownBugTitleBySignature(
  { patterns, titles }: KnownListInfo,
  result: Parameters<typeof matchKnownBugs>[1],
): string | undefined {
  const { entries, isAccepted } = matchKnownBugs(patterns, result);
  return isAccepted ? titles[entries[entries.length - 1]] : undefined;
}
