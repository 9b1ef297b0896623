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
  type ToldClause,
  type Tolerated,
} from '../../index.ts';
import { inFieldTerms, withFinalRequests } from './field-terms.ts';
import { type Fact, renderFacts } from './facts.ts';
import { stackLines, stacksOf } from './frames.ts';
import { allLogs, briefLogs, lastWords, logsBeside, logText } from './library-lines.ts';
import { printable } from './printable.ts';
import { quotedStack, withoutStack } from './stack.ts';
import { renderState } from './state-table.ts';
import { PLAIN, type Style } from './style.ts';
import { hanging, indented } from './words.ts';

/** How a failure is shown. */
export interface FailureLook {
  readonly style?: Style;
  /** The width at which sentences are wrapped. */
  readonly columns: number;
  /**
   * The hard limit on a line's width. Commands are exempt, because users copy them. If it is absent, the first
   * line and tables are never broken, because programs search for them.
   */
  readonly width?: number;
  /**
   * How much of a library's output is shown. `brief`: its last log lines, and one line of a crash's output.
   * `all`: every log line. Default: the log lines near each step of the timeline.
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
  readonly finding?: { readonly rule: string };
  readonly doubt?: string;
  readonly inFinalCheck?: true;
  readonly evidence?: string;
  readonly headline?: string;
  readonly story?: string;
  readonly after?: readonly Tolerated[];
  readonly symptom?: string;
  readonly unexpected?: string;
  readonly reasons?: readonly (readonly ToldClause[])[];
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
        readonly facts: readonly Fact[];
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
const OF_REQUESTS = ['waiting', 'queued', 'ended', 'transfer-began', 'transfer-given-up'];

export const LEVELS: Readonly<Record<Level, string>> = {
  harm: 'user-visible failure',
  rule: 'invariant violation',
  expectation: 'unmet expectation',
};

/** A failure in one line: the place to look at, and the cause if it is known. */
export function headlineOf({ file, span, message, symptom, refusal, cause }: ShownFailure): string {
  const place = (refusal === undefined ? cause?.lines[0] : undefined) ?? { file, line: span.line };
  const sentence = printable(
    withFinalRequests(cause?.sentence ?? symptom ?? withoutStack(message)),
  );
  return file === '' ? sentence : `${printable(place.file)}:${place.line}: ${sentence}`;
}

/**
 * What went wrong, in one sentence. For a failed condition, it prefers what was observed to the generic
 * `message`.
 */
export function symptomOf({
  message,
  symptom,
  observed,
  refusal,
  unexpected = observed,
}: ShownFailure): string {
  if (refusal !== undefined && symptom === undefined) return inFieldTerms(message);
  if (symptom === undefined) return withFinalRequests(withoutStack(message));
  return unexpected === '' || unexpected.includes('\n') ? symptom : unexpected;
}

/** The timeline of a failure for a report, in at most five steps. */
export function stepsOf(failure: ShownFailure): readonly Step[] {
  const steps = failure.cause?.steps ?? stepsTo(failure);
  const { events } = failure;
  return steps.map((step) => {
    // Check the client and not just the text: a test may send its own command named `converged`.
    const client = events[step.event - (events.at(0)?.i ?? 0)]?.request?.client ?? 0;
    const text = isProbe(client)
      ? step.text.replace(/(@\d+) converged\b/, '$1, the final check’s write')
      : step.text;
    return { ...step, text: inFieldTerms(text) };
  });
}

/**
 * The non-empty sections of a report below its headline: facts, timeline, stacks, node states and logs. If the
 * output of `show` differs from the expected lines, the only section is the diff.
 */
export function failureSections(
  failure: ShownFailure,
  look: FailureLook,
  facts = factsOf(failure),
): string[][] {
  const { style = PLAIN, columns, width = Infinity, detail } = look;
  if (failure.difference !== undefined) {
    const lines = failure.difference.flatMap((line) => {
      const mark = line.startsWith('-') ? style.bad : line.startsWith('+') ? style.good : String;
      return hanging(printable(line), width - 2).map((part) => mark(part));
    });
    const title = hanging('- expected output, + what `show` prints now:', width);
    const advice = failure.why.flatMap((sentence) => hanging(printable(sentence), width));
    const place = renderFacts(
      facts.filter(([label]) => label === 'where'),
      columns,
      style,
      width,
    );
    return [[...place, ...title, ...indented(lines), ...advice]];
  }
  const way = stepsOf(failure);
  const logs = logsBeside(way, detail === undefined ? failure.events : []);
  const steps = way.flatMap(({ tick, text }, at) =>
    [text, ...logs[at].map(logText)].map((line): Fact => [`tick ${tick}`, line]),
  );
  const frames = stacksOf(failure).flatMap(stackLines);
  const stackText = frames.length > 0 ? frames : quotedStack(failure.message);
  const stacks = stackText.map((line): Fact => ['stack', line]);
  const { state, request, property, statement } = failure;
  const topic = property === undefined ? { statement } : { property: property.name };
  // Omit the node states for a wrong answer to a client. It is found at the end of the run, when they have long
  // changed.
  const showsState = state.length > 0 && request === undefined;
  const libraryFacts = (): readonly Fact[] => {
    if (detail === 'all') return allLogs(failure.events);
    const until = request === undefined ? undefined : way.at(-1)?.tick;
    if (detail === 'brief') return briefLogs(failure.events, until ?? Infinity);
    return showsState ? lastWords(failure.events, logs.flat()) : [];
  };
  const sections = [
    renderFacts(facts, columns, style, width),
    renderFacts(steps, columns, style, width),
    renderFacts(stacks, Infinity, style, width),
    showsState ? renderState(state, topic, style, width) : [],
    renderFacts(libraryFacts(), columns, style, width),
  ];
  return sections.filter((section) => section.length > 0);
}

/** The labelled lines of a failure's report, without what the `headline` already says. */
export function factsOf(failure: ShownFailure, headline = headlineOf(failure)): readonly Fact[] {
  const { statement, span, property, expected, observed, cause } = failure;
  // A failure after the last statement is attributed to `cluster of`, whose line number would only mislead.
  const place = /^(cluster of|$)/i.test(statement) ? '' : `, at line ${span.line}`;
  const isSaid = (text: string): boolean =>
    headline.includes(text.includes(' ') ? text : `(got ${text})`);
  const isPlain =
    property === undefined
      ? statement.includes(expected)
      : expected === property.statement || failure.request !== undefined || isSaid(expected);
  const facts: readonly Fact[] = [
    property === undefined
      ? [`line ${span.line}`, statement]
      : ['violates', `${violatedText(property, failure.finding?.rule)}${place}`],
    ['level', failure.level === undefined ? '' : LEVELS[failure.level]],
    ...(failure.after ?? []).map(({ tick, message }): Fact => [
      'after',
      `a known finding in tick ${tick}: ${message}`,
    ]),
    ['expected', isPlain ? '' : expected],
    ['observed', isSaid(observed) ? '' : observed],
    ...reasonsOf(failure).map((reason): Fact => ['why', reason.map(({ text }) => text).join('; ')]),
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
}: ShownFailure): readonly (readonly ToldClause[])[] {
  const all = why.map((text, at) => reasons?.[at] ?? [{ code: 'remark', nodes: [], text }]);
  if (cause === undefined) return all;
  const untold = all.map((reason) =>
    reason.filter(({ text }) => cause.covered?.includes(text) !== true),
  );
  const shapes = untold.map((reason) =>
    reason
      .map(({ code, text }) => (code === 'remark' || OF_REQUESTS.includes(code) ? text : code))
      .join(),
  );
  return untold
    .filter((reason, at) => reason.length > 0 && shapes.indexOf(shapes[at]) === at)
    .filter(
      ([{ code, text }], at) =>
        at < REASONS_MAX ||
        refusal !== undefined ||
        OF_REQUESTS.includes(code) ||
        isAdapterHint(text),
    );
}
