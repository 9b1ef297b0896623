// Formats test results as the texts of the editor's diagnostics and inlay hints.

import type { Failure, ClusterStateAfterLine, LiveRun, TestCase } from '../../../dsl/index.ts';
import { counted, reportFactsOf, grouped, printable } from '../../../sim/view/index.ts';

/** The editor starts no adapter, so a verdict must not look like one about the project's Raft. */
const WHERE = 'on the built-in Raft';

/** Counts the runs of one test. A test with `for` lines has one run per combination of values. */
export interface TestRunCounts {
  readonly all: number;
  ran: number;
  passed: number;
  failed: number;
}

export function clusterStateHintText({
  tick,
  leader,
  term,
  commitIndex,
}: ClusterStateAfterLine): string {
  const leads = leader === null ? 'no leader' : `n${leader} leads`;
  // Begin with an arrow, or the inlay hint would look like part of the statement.
  return `→ tick ${grouped(tick)} · ${leads} · term ${term} · commit ${commitIndex}`;
}

/**
 * Returns the verdict that the editor shows beside a test's first line, such as "✗ fails". Returns
 * undefined while the test has no verdict yet.
 */
export function verdictHintText(
  { all, passed, failed }: TestRunCounts,
  shown: LiveRun,
): string | undefined {
  const { result, isOverBudget } = shown;
  if (failed > 0) return `${all === 1 ? '✗ fails' : `✗ ${failed} of ${all} fail`} ${WHERE}`;
  if (isOverBudget) return 'stopped';
  if (result === undefined) return undefined;
  if (result.skipped !== undefined) return `skipped: ${result.skipped.reason}`;
  if (all === 1) return `✓ passes in ${counted(result.ticks, 'tick')} ${WHERE}`;
  return passed === all ? `✓ all ${all} pass ${WHERE}` : `${passed} of ${all} pass so far`;
}

/**
 * Returns the editor's diagnostic message for a failure: its headline, then the labelled detail
 * lines of its report.
 */
export function failureDiagnosticText(failure: Failure, test: TestCase): string {
  const { cause, symptom, message, difference, property } = failure;
  // If no Raft property was violated, the first detail line only quotes the failing statement,
  // which the editor already underlines. Skip that detail line.
  const facts = reportFactsOf(failure).slice(property === undefined ? 1 : 0);
  const lines = [
    cause?.sentence ?? symptom ?? message,
    ...(difference ?? facts.map(([label, text]) => `${label}: ${text}`)),
    ...(test.variables.size === 0 ? [] : [`test: ${test.name}`]),
  ];
  return lines.map(printable).join('\n');
}

export function appendHintLine(message: string, hint: string | undefined): string {
  return hint === undefined ? message : `${message}\nhint: ${hint}`;
}
