// The texts that an editor shows about runs.

import type { Failure, ClusterStateAfterLine, LiveRun, TestCase } from '../../../dsl/index.ts';
import { counted, reportFactsOf, grouped, printable } from '../../../sim/view/index.ts';

/** The runs of one test, one for each combination of its `for` values. */
export interface Tally {
  readonly all: number;
  ran: number;
  passed: number;
  failed: number;
}

export function stateText({ tick, leader, term, commitIndex }: ClusterStateAfterLine): string {
  const leads = leader === null ? 'no leader' : `n${leader} leads`;
  // Without the arrow, it would read like more of the statement.
  return `→ tick ${grouped(tick)} · ${leads} · term ${term} · commit ${commitIndex}`;
}

/** What stands beside the first line of a test; undefined if the test is incomplete. */
export function verdictText({ all, passed, failed }: Tally, shown: LiveRun): string | undefined {
  const { result, isOverBudget } = shown;
  if (failed > 0) return all === 1 ? '✗ fails' : `✗ ${failed} of ${all} fail`;
  if (isOverBudget) return 'stopped';
  if (result === undefined) return undefined;
  if (result.skipped !== undefined) return `skipped: ${result.skipped.reason}`;
  if (all === 1) return `✓ passes in ${counted(result.ticks, 'tick')}`;
  return passed === all ? `✓ all ${all} pass` : `${passed} of ${all} pass so far`;
}

/** The headline and the facts of a report. */
export function failureText(failure: Failure, test: TestCase): string {
  const { cause, symptom, message, difference, property } = failure;
  // Without a property, the first fact is the line that is marked.
  const facts = reportFactsOf(failure).slice(property === undefined ? 1 : 0);
  const lines = [
    cause?.sentence ?? symptom ?? message,
    ...(difference ?? facts.map(([label, text]) => `${label}: ${text}`)),
    ...(test.variables.size === 0 ? [] : [`test: ${test.name}`]),
  ];
  return lines.map(printable).join('\n');
}

export function withHint(message: string, hint: string | undefined): string {
  return hint === undefined ? message : `${message}\nhint: ${hint}`;
}
