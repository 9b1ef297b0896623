// Makes the text report show each kind of failure once, as soon as it occurs. Further failures of
// that kind are listed at the end, the most frequent kind first.

import type { TraceEvent } from '../../../../sim/index.ts';
import type { TraceStart } from '../../../../sim/view/index.ts';
import {
  type FileWithDiagnostics,
  type Reporter,
  type RunHeader,
  runKeyOf,
  type RunSummary,
  type TestOutcome,
} from './reporter.ts';
import type { TextReporter } from './text.ts';

export function compareByTestSize(one: TestOutcome, other: TestOutcome): number {
  const [a, b] = [one, other].map(({ statements = [] }) => statements.length);
  return a - b || one.result.ticks - other.result.ticks;
}

export class FailureGroupingReporter implements Reporter {
  private readonly text: TextReporter;
  private readonly kinds = new Map<string, { first: TestOutcome; repeats: TestOutcome[] }>();
  /**
   * Whether a trace was printed. If so, failures are no longer grouped, because each trace must be
   * followed by its own test's report.
   */
  private isTraced = false;

  constructor(text: TextReporter) {
    this.text = text;
  }

  begin(header: RunHeader): void {
    this.text.begin(header);
  }

  unreadable(file: string, problem: string): void {
    this.text.unreadable(file, problem);
  }

  diagnosed(parsed: FileWithDiagnostics, refusals: readonly string[]): void {
    this.text.diagnosed(parsed, refusals);
  }

  traced(start: TraceStart, events: readonly TraceEvent[]): void {
    this.isTraced = true;
    this.text.traced(start, events);
  }

  failing(outcome: TestOutcome): void {
    if (this.getsOwnReport(outcome)) this.text.failing(outcome);
  }

  tested(outcome: TestOutcome): void {
    const { group = '', turn } = outcome;
    if (!this.getsOwnReport(outcome)) this.kinds.get(group)?.repeats.push(outcome);
    else if (turn === 'later' && outcome.group !== undefined) this.text.later(outcome);
    else this.text.tested(outcome);
    const kind = this.kinds.get(group);
    // Replace the outcome that `failing` recorded earlier for this run, because only the one passed
    // to `tested` has the test's location in the suite.
    if (kind !== undefined && runKeyOf(kind.first) === runKeyOf(outcome)) kind.first = outcome;
  }

  end(summary: RunSummary): void {
    const kinds = [...this.kinds.values()].filter(({ repeats }) => repeats.length > 0);
    for (const { first, repeats } of kinds.sort((a, b) => b.repeats.length - a.repeats.length))
      this.text.repeated(first, repeats.toSorted(compareByTestSize));
    this.text.end(summary);
  }

  /**
   * Whether a test gets a report of its own, instead of being listed under a similar failure. Also
   * remembers the test if it is the first with its kind of failure.
   */
  private getsOwnReport(outcome: TestOutcome): boolean {
    const { group, seeds, path } = outcome;
    if (group === undefined || this.isTraced || seeds !== undefined || path !== undefined)
      return true;
    const kind = this.kinds.get(group) ?? { first: outcome, repeats: [] };
    this.kinds.set(group, kind);
    return runKeyOf(kind.first) === runKeyOf(outcome);
  }
}
