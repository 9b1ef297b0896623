// The result of a test, as data. Reports in text, JSON, JUnit and TAP are computed from it.

import type { RequestId } from '../../../core/index.ts';
import type {
  CoverageData,
  Divergence,
  EvidenceKind,
  Finding,
  Gap,
  Level,
  NodeStack,
  Panic,
  ReportedAt,
  Reason,
  Report,
  RuleWarning,
  Stage,
  StageSuggestion,
  StateRow,
  Step,
  Subjects,
  ToldClause,
  Tolerated,
  TraceEvent,
} from '../../../sim/index.ts';
import type { Warning } from '../../warnings/warning.ts';
import type { Span } from '../../syntax/diagnostics.ts';

/**
 * How a test ended. `failed`: a check, wait or statement failed. `violated`: a safety property was violated, or the
 * implementation under test crashed or has a livelock. `stalled`: the cluster did not recover after the last statement, or the implementation
 * under test did not answer. `broken`: an assertion of the built-in Raft failed, or a limit was reached.
 * `skipped`: the implementation under test cannot do what the test needs, or the run could not continue. `interrupted`: the user stopped the test.
 */
export type Verdict =
  'passed' | 'failed' | 'violated' | 'stalled' | 'broken' | 'skipped' | 'interrupted';

/** Reasons, and hints in words. */
export type Why = readonly (Reason | string)[];

/** What keeps a statement from being carried out, or a test from passing. */
export interface Problem {
  /** Of a property: see `Violation`. */
  readonly rule?: string;
  readonly facts?: readonly string[];
  readonly details?: readonly string[];
  /** Also of a failed claim. A line without it could not be done. */
  readonly evidence?: EvidenceKind;
  /** See `Violation`. */
  readonly headline?: string;
  readonly story?: string;
  /** One sentence. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** Reasons, the most important first. As a function, they are computed only if the problem is reported. */
  readonly why?: Why | (() => Why);
  /** See `Failure`. `node` is where a property broke. */
  readonly symptom?: string;
  readonly unexpected?: string;
  readonly about?: Subjects;
  readonly node?: number;
  /** Whether the state of the cluster explains the problem, so that the report contains its diagnosis. */
  readonly isOfCluster?: boolean;
  /** Golden lines and what was printed instead, see `goldenDifference`. */
  readonly difference?: readonly string[];
  /** If an operation was refused, the error as `expect error` names it. */
  readonly refusal?: string;
  /** The place to show, if it is not the statement. */
  readonly span?: Span;
  /** The request whose answer was wrong. */
  readonly request?: RequestId;
  readonly panic?: Panic;
  readonly reportedAt?: ReportedAt;
}

/** Why a test did not pass, with everything a report needs. */
export interface Failure {
  /** How much it matters; absent if the test reached a limit, or Whitewater failed. */
  readonly level?: Level;
  /** What shows it; absent unless a rule broke or a claim failed. */
  readonly evidence?: EvidenceKind;
  /** What known findings are matched by; absent if it cannot be accepted as known. */
  readonly finding?: Finding;
  /** The known rules and expectations that broke before it; absent if none did. */
  readonly after?: readonly Tolerated[];
  /** The file of the failing statement, which can be one that the test uses. */
  readonly file: string;
  /** The place of the failing statement. */
  readonly span: Span;
  /** Its text. */
  readonly statement: string;
  /** Present if it failed in the final check, and no line had failed. The statement is then `cluster of`. */
  readonly inFinalCheck?: true;
  /** What happened, in a few words. Absent if that follows from the rule or the line. */
  readonly headline?: string;
  /** The same in a sentence or two, if a user of the cluster would not put it as `message` does. */
  readonly story?: string;
  /** One sentence: what went wrong. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** Reasons, the most important first. */
  readonly why: readonly string[];
  /** The clauses of each of them, with a code, nodes and an event. Hints have the code `remark`. */
  readonly reasons?: readonly (readonly ToldClause[])[];
  /** The nodes, the entry and the term that it is about. */
  readonly about?: Subjects;
  /** If a condition failed: the message with that condition in place of `this`. */
  readonly symptom?: string;
  /** If a condition failed: the part of `observed` that makes it fail. */
  readonly unexpected?: string;
  /** The violated property; absent for other failures. */
  readonly property?: {
    readonly name: string;
    readonly statement: string;
    readonly source: string;
  };
  /** Golden lines and what `show` printed instead, see `goldenDifference`; absent for other failures. */
  readonly difference?: readonly string[];
  /** The error of a refused operation, as `expect error` names it; absent for other failures. */
  readonly refusal?: string;
  /** Present if the run suggests that the Raft is not written this far. */
  readonly suggestedStage?: StageSuggestion;
  /** The kind of warning that failed a strict run; absent for other failures. */
  readonly doubt?: Warning['kind'];
  /** The state of all nodes when the test failed. */
  readonly state: readonly StateRow[];
  /** All events up to the failure; empty if the run kept no trace. */
  readonly events: readonly TraceEvent[];
  /** The request whose answer was wrong; absent for other failures. */
  readonly request?: RequestId;
  /** The library's panic as data; absent for other failures, and before version 4 of the protocol. */
  readonly panic?: Panic;
  /** Where the library called its adapter as it broke the rule; absent without a trace, or if its adapter does not say. */
  readonly stacks?: readonly NodeStack[];
  /** Where the adapter reported the violation of a rule of its own; absent for other failures. */
  readonly reportedAt?: ReportedAt;
  /** What `findCause` has found; absent without a search. */
  readonly cause?: Cause;
}

/** A statement, or an option of `cluster of`, that a failure depends on. */
export interface BlamedLine {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** What to delete from a test so that it passes. The test was run with exactly that text. */
export interface Edit {
  /** Whole lines. */
  readonly lines: readonly BlamedLine[];
  /** Options of `cluster of`. */
  readonly options: readonly BlamedLine[];
  /** Whole lines that fail once those are gone, so that they must go as well. */
  readonly dependent: readonly BlamedLine[];
}

/** Why a test failed, as runs of changed tests show. */
export interface Cause {
  /** What went wrong, and what changed tests have shown about it, if anything. */
  readonly sentence: string;
  /** The start of that sentence, which says what went wrong. */
  readonly symptom?: string;
  /** The rest of that sentence; absent if there is none. */
  readonly blame?: string;
  /** The clauses of the failure's reasons that the sentence makes needless. */
  readonly covered?: readonly string[];
  /** The other findings in words, each with its label. */
  readonly facts: readonly (readonly [label: string, text: string])[];
  /** The lines that are responsible; empty if none is. */
  readonly lines: readonly BlamedLine[];
  /** Whether removing any one of them prevents the failure, or all must go. */
  readonly remove: 'any' | 'all';
  /** Each edit of the text with which the whole test passes, the likeliest first. Absent in results of earlier releases. */
  readonly edits?: readonly Edit[];
  /** Less likely causes: removing any one of them also prevents the failure. */
  readonly others: readonly BlamedLine[];
  /** The same as edits. */
  readonly otherEdits?: readonly Edit[];
  /** Lines that fail once `lines` are removed, so that they must go as well. */
  readonly broken: readonly BlamedLine[];
  /** If no line is responsible: all faults, if the test fails in the same way without their lines. */
  readonly needless?: readonly BlamedLine[];
  /** If `run random` is responsible, those of its statements that are enough for the failure. */
  readonly plan: readonly string[];
  /** After how many more ticks the failed condition holds, and the line that waits for it; null if it does not. */
  readonly later: { readonly ticks: number; readonly line: string } | null;
  /** How many other seeds were tried, and with which the test passes; null if none were tried. */
  readonly seeds: { readonly tried: number; readonly passing: readonly string[] } | null;
  /** Where the run first differs from the one without `lines`. */
  readonly divergence: Divergence | null;
  /** How the built-in Raft does, if another one or a planted bug is tested. */
  readonly reference: Reference | null;
  /** The way to the failure, in at most five steps. */
  readonly steps: readonly Step[];
  /** The changes that the budget did not allow, such as `without each pair of lines`. */
  readonly untried: readonly string[];
  /** How many changed tests were run, and how many simulated ticks they were allowed. */
  readonly runs: number;
  readonly budget: number;
}

/** What the built-in Raft makes of a test that fails on something else. */
export interface Reference {
  readonly passes: boolean;
  /** `same`: it breaks the same rule, or fails at the same line. Absent in results of earlier releases. */
  readonly outcome?: 'passes' | 'skips' | 'same' | 'other';
  /** That in a few words, such as `the built-in Raft rejects line 4 (no-voters)`. */
  readonly text?: string;
  /** How it fails; absent if it does not. */
  readonly failure?: BlamedLine & { readonly message: string; readonly refusal?: string };
  readonly divergence: Divergence | null;
}

/** A line of a suite test that could not be done on this implementation. */
export interface Unreached {
  readonly file: string;
  readonly line: number;
  /** Its text. */
  readonly statement: string;
  readonly message: string;
  readonly observed: string;
  /** Reasons, the most important first. */
  readonly why: readonly string[];
}

/** The result of one test, with one value for each `for` line. */
export interface TestResult {
  readonly file: string;
  /** The test's name, or `test at line N`, followed by its `for` values in brackets. */
  readonly test: string;
  /** The test's first line, from 1. */
  readonly line: number;
  readonly seed: string;
  readonly verdict: Verdict;
  /** Ticks of simulated time. */
  readonly ticks: number;
  /** A hash of everything that happened, 16 hex digits. */
  readonly hash: string;
  /** Absent if everything was tested. */
  readonly stage?: Stage;
  /** @internal Present if a library applied a write, which refutes the stage `elections` that another run suggests. */
  readonly appliedWrite?: true;
  readonly failure?: Failure;
  /** The known rules and expectations that the run went on past; absent if there are none. */
  readonly tolerated?: readonly Tolerated[];
  /** The rules that broke with weaker evidence than `failOn`, each once; absent if there are none. */
  readonly warnings?: readonly RuleWarning[];
  /** What the implementation cannot do, and the line that needs it. */
  readonly skipped?: {
    readonly reason: string;
    readonly line: number;
    /** The one further report of the adapter with which the test would run, if there is one. */
    readonly runsWith?: Report;
    /** Only if the run had begun and could not continue: the tick in which it ended. */
    readonly tick?: number;
  };
  /** In the suite: the line below which nothing was carried out. Unless something failed, the verdict is `skipped`. */
  readonly unreached?: Unreached;
  /** What was skipped, excused or unchecked. Absent if everything was tested. */
  readonly gaps?: readonly Gap[];
  /** The rules that let something pass, each as `rule/waiver`. Absent if there are none. */
  readonly waived?: readonly string[];
  /** All events; present only if the run kept its trace. */
  readonly trace?: readonly TraceEvent[];
  /** The situations that occurred; present only if the run recorded them. */
  readonly coverage?: CoverageData;
  /** What `show` printed, in order. */
  readonly output: readonly { readonly line: number; readonly text: readonly string[] }[];
  /** Golden lines that differ from what `show` printed: what `--update` would write. */
  readonly golden: readonly GoldenUpdate[];
  /** Lines of `show`s with golden lines that a failing test did not reach, so they cannot be updated. */
  readonly unshown: readonly number[];
  /** Lines that tested less than they appear to, which `notes` has as text. Absent if there are none, or something else failed. */
  readonly doubts?: readonly Warning[];
  /** Notes for every report, such as properties that cannot be checked because of a fault. */
  readonly notes: readonly string[];
}

/** New golden lines for a `show`. They replace lines `from` to `to`, from 1; there are none if `to` is smaller. */
export interface GoldenUpdate {
  readonly file: string;
  readonly from: number;
  readonly to: number;
  readonly lines: readonly string[];
}
