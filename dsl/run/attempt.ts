// A test's first run and, if that fails, the second run that must confirm the failure. One of the two keeps a
// trace, so that the report can show what led to the failure.

import { grouped } from '../../sim/index.ts';
import type { Failure, TestResult } from '../results/result.ts';
import { NOT_REPEATED_HEADLINE, whyRunsDiffer } from '../context/nondeterminism.ts';
import type { RunOptions } from '../context/run-options.ts';

/** The longest run that is repeated with a trace. A longer trace would fill the memory. */
export const TRACED_TICKS_MAX = 50_000;

/** Finish `run`, then the run of `repeat` if there is one, and give their results to `resultOf`. */
export class Attempt<Run> {
  readonly run: Run;
  private readonly start: (options: RunOptions) => Run;
  private readonly options: RunOptions;

  constructor(start: (options: RunOptions) => Run, options: RunOptions) {
    this.start = start;
    this.options = options;
    this.run = start(options);
  }

  /** Starts the second run. Undefined if the first has no failure to confirm. */
  repeat(first: TestResult): Run | undefined {
    if (first.failure === undefined || first.verdict === 'interrupted') return undefined;
    const trace = this.lacksEvents(first) && first.ticks <= TRACED_TICKS_MAX;
    // Each run of an adapter that hangs waits for its whole timeout.
    if (!trace && isAdapterTimeout(first)) return undefined;
    return this.start({ ...this.options, trace });
  }

  /** The result of the test. A failure stays one, whatever the second run says. */
  resultOf(first: TestResult, second?: TestResult): TestResult {
    if (first.failure === undefined || first.verdict === 'interrupted') return first;
    if (second !== undefined && second.verdict !== 'interrupted' && !isSameRun(first, second))
      return notRepeated(first, second, this.options);
    if (!this.lacksEvents(first)) return first;
    if (first.ticks <= TRACED_TICKS_MAX) return second?.failure === undefined ? first : second;
    const most = grouped(TRACED_TICKS_MAX);
    const note = `no events are shown: the run has more than ${most} ticks; --trace shows them all`;
    return { ...first, notes: [...first.notes, note] };
  }

  private lacksEvents({ failure }: TestResult): boolean {
    return this.options.trace !== true && failure?.events.length === 0;
  }
}

/** Whether a run ended because the implementation did not answer. */
export function isAdapterTimeout({ verdict, failure }: TestResult): boolean {
  return verdict === 'stalled' && failure !== undefined && failure.property === undefined;
}

/** Whether two runs of one test came to the same end. */
export function isSameRun(
  one: Pick<TestResult, 'hash' | 'verdict'>,
  other: Pick<TestResult, 'hash' | 'verdict'>,
): boolean {
  return one.hash === other.hash && one.verdict === other.verdict;
}

/**
 * The result of a test whose second run differed from its failed first. It keeps the verdict, but has no finding,
 * so that no list of known bugs accepts it.
 */
export function notRepeated(
  first: TestResult,
  second: TestResult,
  options: RunOptions,
): TestResult {
  const { failure } = first;
  // A state machine that is not deterministic fails in another place each time, and says so itself.
  if (failure === undefined || (failure.isOfService && failure.property === undefined))
    return first;
  const { file, span, statement, inFinalCheck, level, evidence, property, state, events } = failure;
  const { problem, reason } = whyRunsDiffer(options, [first, second].some(isAdapterTimeout));
  return {
    ...first,
    failure: {
      ...{ file, span, statement, state, events },
      ...(inFinalCheck && { inFinalCheck }),
      ...(level && { level }),
      ...(evidence && { evidence }),
      ...(property && { property }),
      secondRun: { verdict: second.verdict, ticks: second.ticks, hash: second.hash },
      headline: NOT_REPEATED_HEADLINE,
      message: `two runs of the same test differ: ${problem}`,
      expected: 'the same result in both runs',
      observed: bothEndingsText(first, second),
      why: [reason],
    },
  };
}

/** What a report needs to know about the end of a run. */
type Ending = Pick<TestResult, 'verdict' | 'ticks' | 'hash'> & {
  readonly failure?: Pick<Failure, 'message'> | undefined;
};

export function bothEndingsText(first: Ending, second: Ending): string {
  return `the first run ${endingText(first)}; the second ${endingText(second)}`;
}

/** How a run ended, as the rest of a sentence about it. */
export function endingText({ verdict, ticks, hash, failure }: Ending): string {
  const message = failure === undefined ? '' : ` (${failure.message.split('\n', 1)[0]})`;
  return `ended as ${verdict} at tick ${grouped(ticks)} with hash ${hash}${message}`;
}
