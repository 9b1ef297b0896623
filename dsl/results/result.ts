// The result of a test, as data. Reports in text, JSON, JUnit and TAP are computed from it.

import type { RequestId } from '../../core/index.ts';
import type {
  CoverageData,
  Divergence,
  EvidenceKind,
  Finding,
  Gap,
  Lack,
  Level,
  NodeStack,
  Panic,
  ReportedAt,
  Reason,
  AdapterReport,
  RuleWarning,
  Stage,
  StageSuggestion,
  StateRow,
  Step,
  Subjects,
  RenderedClause,
  Tolerated,
  TraceEvent,
  ServiceTally,
} from '../../sim/index.ts';
import type { Span } from '../syntax/diagnostics.ts';

/**
 * How a test ended. `failed`: a check, wait or statement failed. `violated`: a safety property was violated, or the
 * implementation under test crashed or has a livelock. `stalled`: the cluster did not recover after the last statement, or the implementation
 * under test did not answer. `broken`: an assertion of the built-in Raft failed, or a limit was reached.
 * `skipped`: the implementation under test cannot do what the test needs, or the run could not continue. `interrupted`: the user stopped the test.
 */
export type Verdict =
  'passed' | 'failed' | 'violated' | 'stalled' | 'broken' | 'skipped' | 'interrupted';

/** Explanations of a problem: structured reasons, and hints as plain text. */
export type Why = readonly (Reason | string)[];

/** What keeps a statement from being carried out, or a test from passing. */
export interface Problem {
  /** The code of the violated rule. See `Violation`, also for `facts` and `details`. */
  readonly rule?: string;
  readonly facts?: readonly string[];
  readonly details?: readonly string[];
  /** How directly a violation or a failed assertion shows. Absent if a line merely could not be executed. */
  readonly evidence?: EvidenceKind;
  /** The report's title. See `Failure`, also for `story`. */
  readonly headline?: string;
  readonly story?: string;
  /** What went wrong, in one sentence. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** Reasons, the most important first. As a function, they are computed only if the problem is reported. */
  readonly why?: Why | (() => Why);
  /**
   * These three fields are copied to the `Failure`, which describes them. `node` is where a property was
   * violated.
   */
  readonly symptom?: string;
  readonly unexpected?: string;
  readonly about?: Subjects;
  readonly node?: number;
  /** Whether the state of the cluster explains the problem, so that the report contains its diagnosis. */
  readonly isOfCluster?: boolean;
  /** See `Failure`. */
  readonly isOfService?: true;
  /** The signature of a bug of the user's service. */
  readonly finding?: Finding | undefined;
  /** Golden lines and what was printed instead, see `goldenDifference`. */
  readonly difference?: readonly string[];
  /** If an operation was rejected, the error as `expect error` names it. */
  readonly refusal?: string;
  /** A legal design that explains the problem. The suite then skips the test. */
  readonly lack?: Lack;
  /** Set if a wait may have been over, had the library told more. Any test is then skipped. */
  readonly undecided?: Lack;
  /** The place to show, if it is not the statement. */
  readonly span?: Span;
  /** The request whose answer was wrong. */
  readonly request?: RequestId;
  readonly panic?: Panic;
  readonly reportedAt?: ReportedAt;
}

/** Why a test did not pass, with everything a report needs. */
export interface Failure {
  /** Set if the cause is in the user's own code, so that a report leaves out what Raft did. */
  readonly isOfService?: true;
  /** The failure's severity. Absent if the test reached a limit, or Whitewater itself failed. */
  readonly level?: Level;
  /** How directly the failure shows. Present only for a violated rule or a failed assertion. */
  readonly evidence?: EvidenceKind;
  /** The signature that lists of known bugs match. Absent if no list can accept this failure. */
  readonly finding?: Finding;
  /** The known bugs that were accepted earlier in the run. Absent if there were none. */
  readonly after?: readonly Tolerated[];
  /** The file of the failing statement, which can be one that the test uses. */
  readonly file: string;
  /** The place of the failing statement. */
  readonly span: Span;
  /** The source text of the failing statement. */
  readonly statement: string;
  /** Present if every line passed and the final check failed. `statement` is then the `cluster of` line. */
  readonly inFinalCheck?: true;
  /** What happened, in a few words. Absent if that follows from the rule or the line. */
  readonly headline?: string;
  /** What happened from the point of view of the cluster's users, if that differs from `message`. */
  readonly story?: string;
  /** One sentence: what went wrong. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** Reasons, the most important first. */
  readonly why: readonly string[];
  /** `why` as data: each reason's clauses, with a code, nodes and an event. Hints have the code `remark`. */
  readonly reasons?: readonly (readonly RenderedClause[])[];
  /** The nodes, the entry and the term that the failure is about. */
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
  /** The error of a rejected operation, as `expect error` names it; absent for other failures. */
  readonly refusal?: string;
  /** Present if the Raft looks unfinished: the earlier stage at which to test it. */
  readonly suggestedStage?: StageSuggestion;
  /** The kind of note that failed a strict run, or a test that cannot have tested its claim; absent for other failures. */
  readonly noteKind?: Note['kind'];
  /** The state of all nodes when the test failed. */
  readonly state: readonly StateRow[];
  /** All events up to the failure; empty if the run kept no trace. */
  readonly events: readonly TraceEvent[];
  /** The request whose answer was wrong; absent for other failures. */
  readonly request?: RequestId;
  /** The library's panic as data; absent for other failures. */
  readonly panic?: Panic;
  /** The library's stack traces at the violation. Absent without a trace, or if the adapter reports none. */
  readonly stacks?: readonly NodeStack[];
  /** Where the adapter reported the violation of a rule of its own; absent for other failures. */
  readonly reportedAt?: ReportedAt;
  /** Present if a second run of the test differed from this one: how that run ended. */
  readonly secondRun?: { readonly verdict: Verdict; readonly ticks: number; readonly hash: string };
  /** Present if a server may have failed because POSIX lets a power cut lose this file. */
  readonly unnamedFile?: UnnamedFile;
  /** What `findCause` has found; absent without a search. */
  readonly cause?: Cause;
}

/** A file that a node has synced, but not the file's folder. */
export interface UnnamedFile {
  /** The node's name, such as `n0`. */
  readonly node: string;
  readonly path: string;
}

/** A statement, or an option of `cluster of`, that a failure depends on. */
export interface BlamedLine {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** What to delete from a test so that it passes. The test was run with exactly that text. */
export interface Edit {
  /** The lines to delete. */
  readonly lines: readonly BlamedLine[];
  /** The options of `cluster of` to delete. */
  readonly options: readonly BlamedLine[];
  /** Further lines to delete, because they fail without `lines` and `options`. */
  readonly dependent: readonly BlamedLine[];
}

/** Why a test failed, as runs of changed tests show. */
export interface Cause {
  /** What went wrong, and what changed tests have shown about it, if anything. */
  readonly sentence: string;
  /** The first part of `sentence`, which says what went wrong. */
  readonly symptom?: string;
  /** The second part of `sentence`, which names the cause. Absent if none was found. */
  readonly blame?: string;
  /** Clauses of the failure's reasons that `sentence` already includes, so that a report need not repeat them. */
  readonly covered?: readonly string[];
  /** Further lines for the report, each with a label such as `also` or `hint`. */
  readonly facts: readonly (readonly [label: string, text: string])[];
  /** The lines that are responsible; empty if none is. */
  readonly lines: readonly BlamedLine[];
  /** Whether removing any one of `lines` prevents the failure, or all must be removed. */
  readonly remove: 'any' | 'all';
  /** Each edit of the text with which the whole test passes, the likeliest first. Absent in results of earlier releases. */
  readonly edits?: readonly Edit[];
  /** Less likely causes: removing any one of them also prevents the failure. */
  readonly others: readonly BlamedLine[];
  /** `others`, in the form of edits. */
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
  /** The built-in Raft's result on this test, if a library or a planted bug failed it. */
  readonly reference: Reference | null;
  /** The events that led to the failure, in at most five steps. */
  readonly steps: readonly Step[];
  /** The changes that the budget did not allow, such as `without each pair of lines`. */
  readonly untried: readonly string[];
  /** How many changed tests were run, and how many simulated ticks they were allowed. */
  readonly runs: number;
  readonly budget: number;
}

/** The built-in Raft's result on a test that a library or a planted bug fails. */
export interface Reference {
  readonly passes: boolean;
  /**
   * `same` means that the built-in Raft violates the same rule, or fails at the same line. Absent in results
   * of earlier releases.
   */
  readonly outcome?: 'passes' | 'skips' | 'same' | 'other';
  /** The outcome in a few words, such as `the built-in Raft rejects line 4 (no-voters)`. */
  readonly text?: string;
  /** How the built-in Raft fails. Absent if it does not. */
  readonly failure?: BlamedLine & { readonly message: string; readonly refusal?: string };
  readonly divergence: Divergence | null;
}

/** The setup line at which a suite test became inconclusive, because the implementation did not get there. */
export interface Unreached {
  readonly file: string;
  readonly line: number;
  /** The line's source text. */
  readonly statement: string;
  readonly message: string;
  readonly observed: string;
  /** Reasons, the most important first. */
  readonly why: readonly string[];
}

/** What happened during a test's `run random` lines, summed over all of them. */
export interface RandomActivity {
  readonly ticks: number;
  /** Faults of nodes, the network, disks and clocks that were injected. Repairs do not count. */
  readonly faults: number;
  /** Elections that a node won. Absent if the adapter does not report the status of nodes. */
  readonly elections?: number | undefined;
  /** Committed membership changes. Absent if the adapter does not report disk writes. */
  readonly membershipChanges?: number | undefined;
  /** Commands for which a client got a successful response. */
  readonly acknowledgedWrites: number;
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
  /** The stage at which an unfinished Raft was tested. Absent if it was tested as a complete one. */
  readonly stage?: Stage;
  /**
   * @internal Present if the library applied a write. Reports then ignore other runs that suggest the stage
   * `elections`.
   */
  readonly appliedWrite?: true;
  readonly failure?: Failure;
  /** The known bugs that occurred and were accepted, so that the run continued. Absent if there are none. */
  readonly tolerated?: readonly Tolerated[];
  /** The rules that broke with weaker evidence than `failOn`, each once; absent if there are none. */
  readonly warnings?: readonly RuleWarning[];
  /** What the implementation cannot do, and the line that needs it. */
  readonly skipped?: {
    readonly reason: string;
    readonly line: number;
    /** The one further report of the adapter with which the test would run, if there is one. */
    readonly runsWith?: AdapterReport;
    /** Only if the run had begun and could not continue: the tick in which it ended. */
    readonly tick?: number;
  };
  /** @internal Why a run that has passed counts as skipped: a condition has read an assumed configuration. */
  readonly assumed?: Lack & { readonly line: number };
  /** In the suite: the line below which nothing was carried out. Unless something failed, the verdict is `skipped`. */
  readonly unreached?: Unreached;
  /** What was not checked, because it was skipped, exempt or not observable. Absent if everything was checked. */
  readonly gaps?: readonly Gap[];
  /** The exemptions and waivers that this run used, each as `rule/name`. Absent if there are none. */
  readonly waived?: readonly string[];
  /** All events; present only if the run kept its trace. */
  readonly trace?: readonly TraceEvent[];
  /** The coverage points that the run reached. Present only if it measured coverage. */
  readonly coverage?: CoverageData;
  /** What `run random` did. Absent if no such line has begun. */
  readonly random?: RandomActivity;
  /** With a service: how its commands ended, and which `sometimes` they reached. */
  readonly service?: ServiceTally;
  /** What `show` printed, in order. */
  readonly output: readonly { readonly line: number; readonly text: readonly string[] }[];
  /** Golden lines that differ from what `show` printed: what `--update` would write. */
  readonly golden: readonly GoldenUpdate[];
  /** Lines of `show`s with golden lines that a failing test did not reach, so they cannot be updated. */
  readonly unshown: readonly number[];
  /**
   * The notes on lines that tested less than they appear to. `notes` has them as text. Absent if there are
   * none, or if the test failed for another reason.
   */
  readonly lineNotes?: readonly Note[];
  /** @internal The lines that certainly tested nothing in this run. Absent if there are none. */
  readonly untested?: readonly UntestedLine[];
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

/** The content of a note, without its location. */
export interface Remark {
  readonly kind:
    'unknown-outcome' | 'no-effect' | 'already-true' | 'cannot-fail' | 'ambiguous' | 'substitute';
  /** The rest of a sentence that begins with the statement. */
  readonly message: string;
  /** How the test's author can fix the line. */
  readonly hint: string;
}

/** A line that tested less than it appears to. Reports print it, and a strict run fails on it. */
export interface Note extends Remark {
  readonly file: string;
  readonly span: Span;
  /** The text of the statement. */
  readonly statement: string;
}

/** A line that certainly tested nothing. `request` is set if the line's request was lost. */
export interface UntestedLine extends Note {
  readonly request?: RequestId;
}
