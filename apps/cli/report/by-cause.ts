// Makes the report for people tell each cause once, the most frequent first. Counts are known only at the end, so from the
// first failure that others may share, the report waits.

import type { TraceEvent } from '../../../sim/index.ts';
import type { TraceStart } from '../../../sim/view/index.ts';
import type { Diagnosed, Reporter, RunHeader, RunSummary, TestOutcome } from './reporter.ts';
import type { TextReporter } from './text.ts';

/** The outcomes of each group, the smallest case first, and the largest group first. */
function groupsOf<Outcome extends TestOutcome>(outcomes: readonly Outcome[]): Outcome[][] {
  const groups = new Map<string, Outcome[]>();
  for (const outcome of outcomes.toSorted(bySize)) {
    const { group } = outcome;
    if (group === undefined) continue;
    if (!groups.has(group)) groups.set(group, []);
    groups.get(group)?.push(outcome);
  }
  return [...groups.values()].sort((one, other) => other.length - one.length);
}

export function bySize(one: TestOutcome, other: TestOutcome): number {
  const [a, b] = [one, other].map(({ statements = [] }) => statements.length);
  return a - b || one.result.ticks - other.result.ticks;
}

export class ByCauseReporter implements Reporter {
  private readonly text: TextReporter;
  private readonly waiting: TestOutcome[] = [];
  /** A trace must be followed by its test. */
  private isTraced = false;
  /** The first failure of a server, which has been reported ahead of all others. */
  private first: TestOutcome | undefined;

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

  tested(outcome: TestOutcome): void {
    if (outcome.turn === 'first') {
      this.first = outcome;
      return this.text.tested(outcome);
    }
    // A series of seeds may take hours.
    const mayWait = !this.isTraced && outcome.seeds === undefined && outcome.path === undefined;
    if (this.waiting.length > 0 || (mayWait && outcome.group !== undefined))
      this.waiting.push(outcome);
    else this.text.tested(outcome);
  }

  end(summary: RunSummary): void {
    const { text } = this;
    const isListed = ({ turn, group }: TestOutcome) => turn === 'later' && group !== undefined;
    const waiting = this.waiting.filter((outcome) => !isListed(outcome));
    const later = this.waiting.filter(isListed);
    const others = later.filter(({ group }) => group !== this.first?.group);
    text.list(
      later.length - others.length,
      groupsOf(others).map(([smallest, ...sameCause]) => ({ ...smallest, sameCause })),
    );
    if (summary.commonCause !== undefined && this.first === undefined)
      text.lead(summary.commonCause);
    const groups = groupsOf(waiting).filter(({ length }) => length > 1);
    for (const [smallest, ...sameCause] of groups) text.tested({ ...smallest, sameCause });
    const told = new Set(groups.flat());
    for (const outcome of waiting) if (!told.has(outcome)) text.tested(outcome);
    text.end(summary);
  }
}
