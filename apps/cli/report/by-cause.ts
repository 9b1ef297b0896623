// Makes the report for people tell each kind of failure once, as soon as it occurs. Further
// failures of that kind are named at the end, the most frequent kind first.

import type { TraceEvent } from '../../../sim/index.ts';
import type { TraceStart } from '../../../sim/view/index.ts';
import {
  type Diagnosed,
  type Reporter,
  type RunHeader,
  runKeyOf,
  type RunSummary,
  type TestOutcome,
} from './reporter.ts';
import type { TextReporter } from './text.ts';

export function bySize(one: TestOutcome, other: TestOutcome): number {
  const [a, b] = [one, other].map(({ statements = [] }) => statements.length);
  return a - b || one.result.ticks - other.result.ticks;
}

export class ByCauseReporter implements Reporter {
  private readonly text: TextReporter;
  private readonly kinds = new Map<string, { first: TestOutcome; repeats: TestOutcome[] }>();
  /** A trace must be followed by its test. */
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

  diagnosed(parsed: Diagnosed, refusals: readonly string[]): void {
    this.text.diagnosed(parsed, refusals);
  }

  traced(start: TraceStart, events: readonly TraceEvent[]): void {
    this.isTraced = true;
    this.text.traced(start, events);
  }

  failing(outcome: TestOutcome): void {
    if (this.isNews(outcome)) this.text.failing(outcome);
  }

  tested(outcome: TestOutcome): void {
    const { group = '', turn } = outcome;
    if (!this.isNews(outcome)) this.kinds.get(group)?.repeats.push(outcome);
    else if (turn === 'later' && outcome.group !== undefined) this.text.later(outcome);
    else this.text.tested(outcome);
    const kind = this.kinds.get(group);
    // Only now does the first outcome have its place in the suite.
    if (kind !== undefined && runKeyOf(kind.first) === runKeyOf(outcome)) kind.first = outcome;
  }

  end(summary: RunSummary): void {
    const kinds = [...this.kinds.values()].filter(({ repeats }) => repeats.length > 0);
    for (const { first, repeats } of kinds.sort((a, b) => b.repeats.length - a.repeats.length))
      this.text.repeated(first, repeats.toSorted(bySize));
    this.text.end(summary);
  }

  /** Whether an outcome gets a report of its own. The first of a kind is remembered. */
  private isNews(outcome: TestOutcome): boolean {
    const { group, seeds, path } = outcome;
    if (group === undefined || this.isTraced || seeds !== undefined || path !== undefined)
      return true;
    const kind = this.kinds.get(group) ?? { first: outcome, repeats: [] };
    this.kinds.set(group, kind);
    return runKeyOf(kind.first) === runKeyOf(outcome);
  }
}
