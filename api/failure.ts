// What is thrown: a `RaftFailure` when a cluster violates a property or something does not hold, and a `ScenarioError` when
// a text is wrong.

import {
  type Diagnostic,
  type Failure,
  renderDiagnostic,
  type TestResult,
  type Verdict,
} from '../dsl/index.ts';
import { failureSections, printable, withoutStack } from '../sim/view/index.ts';

/** Columns at which texts are wrapped. */
const COLUMNS = 100;

/** A failure, and the run it belongs to. */
export interface FailedRun extends Pick<TestResult, 'verdict' | 'ticks' | 'seed' | 'hash'> {
  readonly failure: Failure;
  /** The Raft that ran, such as `the built-in Raft`. */
  readonly raft?: string;
}

/** A cluster violated a property, or something failed. The message is the report. */
export class RaftFailure extends Error {
  override readonly name = 'RaftFailure';
  /**
   * `failed`: a check, wait or statement; `violated`: a property; `stalled`: the cluster does not recover; `broken`: an error
   * in the simulator or in a state machine.
   */
  readonly verdict: Verdict;
  /** Name of the violated property; undefined for other failures. */
  readonly property: string | undefined;
  readonly expected: string;
  readonly observed: string;
  /** Reasons in words, the most important first. */
  readonly why: readonly string[];
  readonly tick: number;
  readonly seed: string;
  readonly hash: string;
  /** All of it, with the state of all nodes and the events up to the failure. */
  readonly failure: Failure;

  constructor(failed: FailedRun) {
    super(failureText(failed));
    const { verdict, failure, ticks, seed, hash } = failed;
    this.verdict = verdict;
    this.failure = failure;
    // Test runners print every enumerable property of an error, and the events can have megabytes.
    Object.defineProperty(this, 'failure', { enumerable: false });
    this.property = failure.property?.name;
    this.expected = failure.expected;
    this.observed = failure.observed;
    this.why = failure.why;
    this.tick = ticks;
    this.seed = seed;
    this.hash = hash;
  }

  /** All but `failure`. Without this method, vitest 4 also prints what is not enumerable. */
  toJSON(): object {
    return Object.fromEntries(Object.entries(this));
  }
}

/** The report of a failure: what went wrong, why, the state of all nodes, and the events before it. */
export function failureText({ failure, seed, hash, raft }: FailedRun): string {
  const sections = [
    [printable(failure.cause?.sentence ?? withoutStack(failure.message))],
    ...failureSections(failure, { columns: COLUMNS }),
    [`seed ${seed}, hash ${hash}${raft === undefined ? '' : `, on ${printable(raft)}`}`],
  ];
  return sections.map((lines) => lines.join('\n')).join('\n\n');
}

/** A text of the scenario language is wrong, and nothing of it was carried out. The message shows each mistake. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  readonly diagnostics: readonly Diagnostic[];

  /** `linesAbove` counts lines above the text that the places of the diagnostics count, too. */
  constructor(
    found: { readonly diagnostics: readonly Diagnostic[]; readonly linesAbove: number },
    { name, text }: { readonly name: string; readonly text: string },
  ) {
    const diagnostics = found.diagnostics.map((diagnostic) => {
      const { span } = diagnostic;
      const line = span.line - found.linesAbove;
      const endLine = span.endLine - found.linesAbove;
      return { ...diagnostic, file: name, span: { ...span, line, endLine } };
    });
    super(diagnostics.map((each) => renderDiagnostic(each, text)).join('\n\n'));
    this.diagnostics = diagnostics;
  }
}
