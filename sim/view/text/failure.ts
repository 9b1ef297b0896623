// The report of a failure: its cause in one sentence, the facts, the steps that led there, and the state of the nodes.

import {
  type Ending,
  findRule,
  isAdapterHint,
  isProbe,
  type Level,
  type NodeStack,
  type Panic,
  type ReportedAt,
  type StateRow,
  type Step,
  stepsTo,
  type RenderedClause,
  type Tolerated,
} from '../../index.ts';
import { inStandardRaftTerms, withFinalCheckRequestsNamed } from './field-terms.ts';
import { type LabelledFact, renderFacts } from './facts.ts';
import { stackLines, stacksOf } from './frames.ts';
import {
  allLogs,
  briefLogs,
  lastLogsAndViews,
  logLinesPerStep,
  logText,
  withoutIdleSyncLines,
} from './library-lines.ts';
import { printable } from './printable.ts';
import { quotedStack, withoutStack } from './stack.ts';
import { renderState, renderStateDifferences } from './state-table.ts';
import { PLAIN, type Style } from './style.ts';
import { wrappedWithHangingIndent, indented } from './words.ts';

/** How a failure is shown. */
export interface FailureRenderOptions {
  readonly style?: Style;
  /** The width at which sentences are wrapped. */
  readonly columns: number;
  /**
   * The hard limit on a line's width. Commands are exempt, because users copy them. If it is absent, the first
   * line and tables are never broken, because programs search for them.
   */
  readonly width?: number;
  /**
   * `brief`: only what leads to the bug, with a library's last log lines, and without the findings
   * of the search for the cause. `all`: everything, with every log line. Default: everything, with
   * the log lines near each step of the timeline.
   */
  readonly detail?: 'brief' | 'all' | undefined;
}

/** The fields of a test's `Failure` (see dsl/) that reports show. Empty texts are not printed. */
export interface ShownFailure extends Ending {
  readonly file: string;
  readonly span: { readonly line: number };
  readonly statement: string;
  readonly property?: {
    readonly name: string;
    readonly statement: string;
    readonly source: string;
  };
  readonly level?: Level;
  readonly finding?: { readonly property: string; readonly rule: string };
  readonly noteKind?: string;
  readonly inFinalCheck?: true;
  readonly evidence?: string;
  readonly isOfService?: true;
  readonly headline?: string;
  readonly story?: string;
  readonly after?: readonly Tolerated[];
  readonly symptom?: string;
  readonly unexpected?: string;
  readonly reasons?: readonly (readonly RenderedClause[])[];
  readonly difference?: readonly string[];
  readonly refusal?: string;
  readonly panic?: Panic;
  readonly reportedAt?: ReportedAt;
  readonly stacks?: readonly NodeStack[];
  readonly state: readonly StateRow[];
  readonly cause?:
    | undefined
    | {
        readonly sentence: string;
        readonly covered?: readonly string[];
        readonly lines: readonly { readonly file: string; readonly line: number }[];
        readonly blame?: string;
        readonly edits?: readonly Edit[];
        readonly otherEdits?: readonly Edit[];
        readonly reference?: { readonly text?: string } | null;
        readonly facts: readonly LabelledFact[];
        readonly steps: readonly Step[];
      };
}

type Edit = Record<
  'lines' | 'options' | 'dependent',
  readonly { readonly file: string; readonly line: number; readonly text: string }[]
>;

/** How many reasons a report lists if the cause is known. `--json` has them all. */
const REASONS_MAX = 2;
/**
 * The codes of clauses about client requests. They are never cut, since no other part of a report has that
 * information.
 */
const REQUEST_CLAUSE_CODES = ['waiting', 'queued', 'ended', 'transfer-began', 'transfer-given-up'];

export const SEVERITY_NAMES: Readonly<Record<Level, string>> = {
  harm: 'user-visible failure',
  rule: 'invariant violation',
  expectation: 'unmet expectation',
};

/** A failure in one line: the place to look at, and the cause if it is known. */
export function headlineOf({ file, span, message, symptom, refusal, cause }: ShownFailure): string {
  const place = (refusal === undefined ? cause?.lines[0] : undefined) ?? { file, line: span.line };
  const sentence = printable(
    withFinalCheckRequestsNamed(cause?.sentence ?? symptom ?? withoutStack(message)),
  );
  return file === '' ? sentence : `${printable(place.file)}:${place.line}: ${sentence}`;
}

/**
 * What went wrong, in one sentence. For a failed condition, it prefers what was observed to the generic
 * `message`.
 */
export function symptomSentenceOf({
  message,
  symptom,
  observed,
  refusal,
  unexpected = observed,
}: ShownFailure): string {
  if (refusal !== undefined && symptom === undefined) return inStandardRaftTerms(message);
  if (symptom === undefined) return withFinalCheckRequestsNamed(withoutStack(message));
  return unexpected === '' || unexpected.includes('\n') ? symptom : unexpected;
}

/** The timeline of a failure for a report, in at most five steps. */
export function reportTimelineOf(failure: ShownFailure): readonly Step[] {
  if (failure.isOfService) return [];
  const steps = failure.cause?.steps ?? stepsTo(failure);
  const { events } = failure;
  return steps.map((step) => {
    // Check the client and not just the text: a test may send its own command named `converged`.
    const client = events[step.event - (events.at(0)?.i ?? 0)]?.request?.client ?? 0;
    const text = isProbe(client)
      ? step.text.replace(/(@\d+) converged\b/, '$1, the final check’s write')
      : step.text;
    return { ...step, text: inStandardRaftTerms(text) };
  });
}

/**
 * The non-empty sections of a report below its headline: facts, timeline, stacks, node states and logs. If the
 * output of `show` differs from the expected lines, the only section is the diff.
 */
export function failureSections(
  failure: ShownFailure,
  look: FailureRenderOptions,
  facts = reportFactsOf(failure),
): string[][] {
  const { style = PLAIN, columns, width = Infinity, detail } = look;
  if (failure.difference !== undefined) {
    const lines = failure.difference.flatMap((line) => {
      const mark = line.startsWith('-') ? style.bad : line.startsWith('+') ? style.good : String;
      return wrappedWithHangingIndent(printable(line), width - 2).map((part) => mark(part));
    });
    const title = wrappedWithHangingIndent('- expected output, + what `show` prints now:', width);
    const advice = failure.why.flatMap((sentence) =>
      wrappedWithHangingIndent(printable(sentence), width),
    );
    const place = renderFacts(
      facts.filter(([label]) => label === 'where'),
      columns,
      style,
      width,
    );
    return [[...place, ...title, ...indented(lines), ...advice]];
  }
  const way = reportTimelineOf(failure);
  const relevant = withoutIdleSyncLines(failure.events, failure.finding?.property);
  const logs = logLinesPerStep(way, detail === undefined ? relevant : []);
  const steps = way.flatMap(({ tick, text }, at) =>
    [text, ...logs[at].map(logText)].map((line): LabelledFact => [`tick ${tick}`, line]),
  );
  const frames = stacksOf(failure).flatMap(stackLines);
  const stackText = frames.length > 0 ? frames : quotedStack(failure.message);
  const stacks = stackText.map((line): LabelledFact => ['stack', line]);
  const { state, request, property, statement } = failure;
  const topic = property === undefined ? { statement } : { property: property.name };
  // Omit the node states for a wrong answer to a client. It is found at the end of the run, when they have long
  // changed.
  const showsState = state.length > 0 && request === undefined && !failure.isOfService;
  const libraryFacts = (): readonly LabelledFact[] => {
    if (detail === 'all') return allLogs(failure.events);
    const until = request === undefined ? undefined : way.at(-1)?.tick;
    if (detail === 'brief') return briefLogs(failure.events, relevant, until ?? Infinity);
    return showsState ? lastLogsAndViews(relevant, logs.flat()) : [];
  };
  const [known, timeline, log] = [facts, steps, libraryFacts()].map((part) =>
    renderFacts(part, columns, style, width),
  );
  const stack = renderFacts(stacks, Infinity, style, width);
  const table = (): string[] =>
    detail === 'brief'
      ? renderStateDifferences(state, topic, { style, width, columns })
      : renderState(state, topic, style, width);
  const nodes = showsState ? table() : [];
  const sections =
    detail === 'brief'
      ? [known, stack, log, timeline, nodes]
      : [known, timeline, stack, nodes, log];
  return sections.filter((section) => section.length > 0);
}

/** The part of `reportFactsOf` that leads to the bug, and needs no search. */
export function briefFactsOf(failure: ShownFailure, headline: string): readonly LabelledFact[] {
  const { property, request, expected } = failure;
  const unsearched = { ...failure, cause: undefined };
  const facts = reportFactsOf(unsearched, headline);
  const labelled = (wanted: string) => facts.filter(([label]) => label === wanted);
  // What a rule observed is hard to read without what it expected.
  const isPaired = property !== undefined && request === undefined && expected !== '';
  return [
    ...labelled('after'),
    ...(isPaired && labelled('observed').length > 0
      ? [['expected', expected] as const]
      : labelled('expected')),
    ...labelled('observed'),
    ...briefReasonsOf(unsearched).map(reasonFact),
  ];
}

/**
 * A few reasons about the cluster, the requests that are still open, and the last that has ended.
 */
function briefReasonsOf(failure: ShownFailure): readonly (readonly RenderedClause[])[] {
  const all = reasonsOf(failure);
  const isOfRequest = ([{ code }]: readonly RenderedClause[]) =>
    REQUEST_CLAUSE_CODES.includes(code);
  const ofCluster = mainReasons(
    all.filter((reason) => !isOfRequest(reason)),
    failure,
    REASONS_MAX + 1,
  );
  const lastEnded = all.findLast(([{ code }]) => code === 'ended');
  return all.filter((reason, at) => {
    if (!isOfRequest(reason)) return ofCluster.includes(reason);
    const [{ code, text }] = reason;
    return code === 'ended'
      ? reason === lastEnded
      : all.findIndex(([first]) => first.text === text) === at;
  });
}

function reasonFact(reason: readonly RenderedClause[]): LabelledFact {
  return ['why', reason.map(({ text }) => text).join('; ')];
}

/** The labelled lines of a failure's report, without what the `headline` already says. */
export function reportFactsOf(
  failure: ShownFailure,
  headline = headlineOf(failure),
): readonly LabelledFact[] {
  const { statement, span, property, expected, observed, cause } = failure;
  // A failure after the last statement is attributed to `cluster of`, whose line number would only mislead.
  const place = /^(cluster of|$)/i.test(statement) ? '' : `, at line ${span.line}`;
  const isSaid = (text: string): boolean =>
    headline.includes(text.includes(' ') ? text : `(got ${text})`);
  const isPlain =
    property === undefined
      ? statement.includes(expected)
      : expected === property.statement || failure.request !== undefined || isSaid(expected);
  const facts: readonly LabelledFact[] = [
    property === undefined
      ? [`line ${span.line}`, statement]
      : ['violates', `${violatedText(property, failure.finding?.rule)}${place}`],
    ['level', failure.level === undefined ? '' : SEVERITY_NAMES[failure.level]],
    ...(failure.after ?? []).map(({ tick, message }): LabelledFact => [
      'after',
      `a known bug in tick ${tick}: ${message}`,
    ]),
    ['expected', isPlain ? '' : expected],
    ['observed', isSaid(observed) ? '' : observed],
    ...reasonsOf(failure).map(reasonFact),
    ...(cause?.facts ?? []),
  ];
  return facts.filter(([, text]) => text !== '');
}

/**
 * Names the violated property with its source. A run's limits and an adapter's own rules are filed under
 * `assertion`, although no assertion failed, so for those it describes the rule instead.
 */
function violatedText({ name, source }: { name: string; source: string }, code?: string): string {
  const bound = name === 'assertion' && code !== 'crash' ? findRule(code) : undefined;
  if (bound === undefined) return `${name} (${source.split(';', 1).join()})`;
  return `${bound.source}: ${bound.says[0].toLowerCase()}${bound.says.slice(1, -1)}`;
}

/**
 * The `why` lines of a report. If the cause is known, keeps only a few that repeat neither the cause nor each
 * other.
 */
export function reasonsOf({
  why,
  reasons,
  cause,
  refusal,
}: ShownFailure): readonly (readonly RenderedClause[])[] {
  const all = why.map((text, at) => reasons?.[at] ?? [{ code: 'remark', nodes: [], text }]);
  if (cause === undefined) return all;
  const untold = all.map((reason) =>
    reason.filter(({ text }) => cause.covered?.includes(text) !== true),
  );
  return mainReasons(untold, { refusal }, REASONS_MAX);
}

/**
 * The first `most` reasons that differ in more than their nodes and numbers, and those that are
 * never cut.
 */
function mainReasons(
  reasons: readonly (readonly RenderedClause[])[],
  { refusal }: { readonly refusal?: string | undefined },
  most: number,
): readonly (readonly RenderedClause[])[] {
  const shapes = reasons.map((reason) =>
    reason
      .map(({ code, text }) =>
        code === 'remark' || REQUEST_CLAUSE_CODES.includes(code) ? text : code,
      )
      .join(),
  );
  return reasons
    .filter((reason, at) => reason.length > 0 && shapes.indexOf(shapes[at]) === at)
    .filter(
      ([{ code, text }], at) =>
        at < most ||
        refusal !== undefined ||
        REQUEST_CLAUSE_CODES.includes(code) ||
        isAdapterHint(text),
    );
}
