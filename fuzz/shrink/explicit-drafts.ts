// Rewrites a draft so that it forces what happened by chance in a failing run. For example, if n2 happened to
// win an election during `tick 30`, that line becomes `elect 2` and the rest of the wait.

import type { TraceEvent } from '../../sim/index.ts';
import {
  actionOf,
  type PartRewriter,
  type ScenarioLine,
  numberOperand,
  rewriteLines,
  scenarioText,
  spliceLines,
  rewrittenText,
  ticksOf,
} from '../scenario/index.ts';
import type { ShrinkDraft } from './draft.ts';
import type { FinishedDraftRun } from './reproducer.ts';
import { waitOf } from './waits.ts';

/** A line, and what happened while the line ran. */
export interface TracedLine {
  readonly line: ScenarioLine;
  /** The tick in which the line began. */
  readonly start: number;
  readonly events: readonly TraceEvent[];
}

/**
 * Returns the lines to replace a traced line with, or undefined to keep it. `timeout` is the longest election
 * timeout.
 */
type TracedLineRewrite = (step: TracedLine, timeout: number) => readonly string[] | undefined;

const REWRITES: readonly TracedLineRewrite[] = [
  (step) => asExplicitElect(step, waitOf),
  (step) => asExplicitElect(step, () => ['settle']),
  (step, timeout) => lengthenWait(step, () => timeout),
  (step) => asExplicitCampaign(step, 'campaign'),
  (step) => asExplicitCampaign(step, 'time out'),
  (step) => asImmediateTimeout(step),
  (step) => asExplicitElect(step, () => []),
  (step) => asWaitForRole(step, waitOf),
  (step) => asWaitForRole(step, () => []),
  (step) => lengthenWait(step, (ticks) => ticks),
  (step, timeout) => lengthenWait(step, () => 4 * timeout),
  (step) => halveWait(step),
];

/** Two ways to make a random statement deterministic: fix it at its strongest effect, or at its weakest. */
const DERANDOMIZERS: readonly PartRewriter[] = [
  (part) => {
    if ('percent' in part) return { ...part, percent: numberOperand(100) };
    return part.kind === 'range' ? part.high : undefined;
  },
  (part) => {
    if (part.kind === 'resume') return { ...part, order: null };
    return part.kind === 'range' ? part.low : undefined;
  },
];

/**
 * Yields rewrites that may depend less on the seed, the most promising first. `lucky` is a traced run of the
 * draft that shows the bug, and `unlucky` a run with another seed that does not.
 */
export function* derandomizedDrafts(
  draft: ShrinkDraft,
  lucky: FinishedDraftRun,
  unlucky: FinishedDraftRun,
): Generator<ShrinkDraft> {
  const { trace = [] } = lucky.result;
  const timeout = lucky.world.nodes[0].options.electionTimeoutTicksMax;
  const steps = tracedLinesOf(draft, lucky);
  const changes = REWRITES.map((rewrite) => steps.map((step) => rewrite(step, timeout)));
  const changed = (texts: (typeof changes)[number], places: readonly number[]): ShrinkDraft[] => {
    if (places.every((at) => texts[at] === undefined)) return [];
    return [rewriteLines(draft, (_, at) => (places.includes(at) ? texts[at] : undefined))];
  };
  const all = [...steps.keys()];
  const suspects = divergences(lucky, unlucky);
  const first = trace.find(isElectionWin);
  if (first !== undefined && !steps.some((step) => startsElectionBefore(first, step)))
    yield spliceLines(draft, 0, 0, `elect ${first.node}`);
  for (const certain of DERANDOMIZERS) {
    const sure = rewriteLines(draft, (line) => rewrittenText(line, certain));
    if (scenarioText(sure) !== scenarioText(draft)) yield sure;
  }
  for (const at of suspects) for (const texts of changes) yield* changed(texts, [at]);
  // If the last election happened during the final recovery (line 0), try it as a last line.
  const last = trace.findLast(isElectionWin);
  if (last?.line === 0 && lucky.at === steps.length) {
    for (const end of [[`elect ${last.node}`], ['heal', `elect ${last.node}`]])
      yield spliceLines(draft, steps.length, 0, ...end);
  }
  for (const texts of changes) yield* changed(texts, all);
  for (const texts of changes)
    for (const at of all) if (!suspects.includes(at)) yield* changed(texts, [at]);
}

/** Replaces each wait in which the traced run elected a leader by an `elect` of that node. */
export function withElectLines(draft: ShrinkDraft, lucky: FinishedDraftRun): ShrinkDraft {
  const steps = tracedLinesOf(draft, lucky);
  return rewriteLines(draft, (line, at) =>
    ticksOf(line) === undefined ? line : asExplicitElect(steps[at], waitOf),
  );
}

export function tracedLinesOf(
  { lines }: ShrinkDraft,
  { starts, result: { trace = [] } }: FinishedDraftRun,
): TracedLine[] {
  return lines.map((line, at) => ({
    line,
    start: starts[at]?.tick ?? 0,
    events: trace.filter((event) => event.line === at + 1),
  }));
}

/** The indexes of the first line after which two runs differ in their leaders, and the first for any role. */
function divergences(one: FinishedDraftRun, other: FinishedDraftRun): readonly number[] {
  const views = [(state: string) => String(state === 'leader'), (state: string) => state];
  const places = views.map((view) => {
    const after = ({ starts }: FinishedDraftRun, at: number): string | undefined =>
      starts[at + 1]?.states.map(view).join();
    return one.starts.keys().find((at) => after(one, at) !== after(other, at));
  });
  return [...new Set(places)].flatMap((at) => at ?? []);
}

function isElectionWin({ change }: TraceEvent): boolean {
  return change?.kind === 'role' && change.to === 'leader';
}

/** Whether the line explicitly starts an election, and began no later than the win `won`. */
function startsElectionBefore(won: TraceEvent, { line, start }: TracedLine): boolean {
  return (
    start <= won.tick && actionOf(line, 'elect', 'campaign', 'timeOut', 'nominate') !== undefined
  );
}

/** Returns the lines that replace the remaining `ticks` of a wait. */
type RemainingWaitLines = (ticks: number) => readonly string[];

function asExplicitElect(
  step: TracedLine,
  rest: RemainingWaitLines,
): readonly string[] | undefined {
  const won = step.events.findLast(isElectionWin);
  if (won === undefined || step.line.action.kind === 'elect') return undefined;
  return [`elect ${won.node}`, ...rest(ticksAfter(won, step))];
}

/** Splits a wait at the tick in which a timer started an election, and starts that election there with `verb`. */
function asExplicitCampaign(step: TracedLine, verb: string): readonly string[] | undefined {
  const began = campaignIn(step);
  if (began === undefined) return undefined;
  const before = waitOf(began.tick - step.start);
  return [...before, `${verb} ${began.node}`, ...waitOf(ticksAfter(began, step))];
}

/** Times out the node that campaigned during a wait right at its start, before any other timer can expire. */
function asImmediateTimeout(step: TracedLine): readonly string[] | undefined {
  const began = campaignIn(step);
  return began && [`time out ${began.node}`, ...waitOf(ticksAfter(began, step))];
}

/** The campaign that led to the last win during a wait, or else the wait's first campaign. */
function campaignIn({ line, events }: TracedLine): TraceEvent | undefined {
  if (ticksOf(line) === undefined) return undefined;
  const starts = events.filter(
    ({ change }) =>
      change?.kind === 'role' && change.from === 'follower' && change.to.endsWith('candidate'),
  );
  const won = events.findLast(isElectionWin);
  return starts.findLast(({ node, i }) => node === won?.node && i < won.i) ?? starts.at(0);
}

/** Replaces a fixed wait by a `tick until` for the last role change that happened in it. */
function asWaitForRole(step: TracedLine, rest: RemainingWaitLines): readonly string[] | undefined {
  const last = step.events.findLast(({ change }) => change?.kind === 'role');
  if (last?.change?.kind !== 'role' || ticksOf(step.line) === undefined) return undefined;
  return [`tick until ${last.node}.state is ${last.change.to}`, ...rest(ticksAfter(last, step))];
}

function lengthenWait(
  { line }: TracedLine,
  more: (ticks: number) => number,
): readonly string[] | undefined {
  const ticks = ticksOf(line);
  return ticks === undefined ? undefined : waitOf(ticks + more(ticks));
}

/** Halves a wait, because with other seeds a timer may expire too early. */
function halveWait({ line }: TracedLine): readonly string[] | undefined {
  const ticks = ticksOf(line) ?? 0;
  return ticks > 3 ? waitOf(ticks >> 1) : undefined;
}

/** The ticks of a wait after one of its events. */
function ticksAfter({ tick }: TraceEvent, { line, start }: TracedLine): number {
  return start + (ticksOf(line) ?? 0) - tick;
}
