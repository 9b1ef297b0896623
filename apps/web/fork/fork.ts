// Writes a change into a scenario. Each way to write it is run before it is accepted, the most
// readable first, so a fork never changes the past.

import { parseFile } from '../../../dsl/index.ts';
import { endpointNamed, isClient, NEWEST_EDITION, type TraceEvent } from '../../../sim/index.ts';
import { Draft } from './draft.ts';
import { type Edit, insertBefore, unfold, writeInto, writeRecovery } from './edits.ts';
import type { Offer } from './offers.ts';
import { eventCount, type Scenario, testOf, tracedRun } from './scenario.ts';
import { arrivalOf, type Gap, isAfter, type Survey, survey } from './survey.ts';

/** The new text, or a sentence that says why there is none. */
export type Fork =
  | {
      readonly ok: true;
      readonly text: string;
      /** The lines that are new or rewritten, from 1. */
      readonly lines: readonly number[];
      /** The first event of the change. The events before it are those of the old run. */
      readonly event: number;
    }
  | { readonly ok: false; readonly reason: string };

type Change = Pick<Offer, 'statement' | 'sent'>;

/** A change, and the text and run that it goes into. */
interface Job {
  readonly scenario: Scenario;
  readonly draft: Draft;
  readonly old: Survey;
  readonly moment: number;
  readonly tick: number;
  readonly change: Change;
}

/** The final recovery ends all faults. If it is this close, the test gets more ticks to show the change. */
const CLOSE_TICKS = 10;
const EXTRA_TICKS = 60;
/** The most points inside ticks that are tried, and the most between them. Each costs a run or two. */
const POINTS_MAX = 4;
const BY_READABILITY = ['line', 'tick', 'event', 'block'] as const;
const NO_PLACE: Fork = {
  ok: false,
  reason: 'No statement can run at this moment. Go to an earlier one.',
};

/**
 * Makes a statement happen right after the step that contains the event `moment`, or before that
 * step if it ends the run. Inside the final recovery, the text gains the lines that stand for it:
 * its `phase` event disappears, and its write comes from an ordinary client. `tick` moves the
 * change to a later tick, if no event comes in between.
 */
export function fork(scenario: Scenario, moment: number, change: Change, tick = 0): Fork {
  return forkDraft({ scenario, draft: Draft.of(scenario.text), moment, tick, change }, []);
}

/** `past` has the events that a rewritten text must still lead to. */
function forkDraft(request: Omit<Job, 'old'>, past: readonly TraceEvent[]): Fork {
  const { scenario, draft, change } = request;
  const test = testOf({ ...scenario, text: draft.text });
  if (typeof test === 'string') return refusal(change, test);
  const old = survey(test, scenario.seed);
  if (!past.every((event, i) => isAlike(event, old.events.at(i)))) return NO_PLACE;
  const job = { ...request, old };
  const { end } = old;
  const gap = pointsAfter(job).at(0)?.[0];
  if (end === undefined || gap === undefined || end.tick - gap.tick >= CLOSE_TICKS)
    return place(job);
  if (gap.events > end.events) return forkRecovery(job, end);
  const longer = insertBefore(draft, test, null, [`tick ${EXTRA_TICKS}`]).draft;
  return forkDraft({ ...request, draft: longer, moment: gap.events - 1, tick: gap.tick }, []);
}

/** The first attempt that works, or that shows the statement to be impossible. */
function place(job: Job): Fork {
  for (const result of attempts(job)) if (result !== NO_PLACE) return result;
  return NO_PLACE;
}

function* attempts(job: Job): Generator<Fork> {
  const { old, moment, change } = job;
  // If another message of its kind arrives first, only `drop it` can name this one.
  const isDrop = change.sent !== undefined && change.statement.startsWith('drop');
  const arrival = isDrop ? arrivalOf(old.events, change.sent, moment + 1) : undefined;
  const arriving = old.gaps.findLast(
    ({ kind, events }) => kind === 'event' && events === arrival?.i,
  );
  for (const [offset, gaps] of pointsAfter(job).entries()) {
    for (const gap of gaps) yield attempt(job, gap, change.statement);
    if (offset === 0 && arriving !== undefined) yield attempt(job, arriving, 'drop it');
    const unfolded = unfold(job.draft, old.test, gaps[0]);
    if (unfolded === undefined) continue;
    yield forkDraft({ ...job, draft: unfolded }, old.events.slice(0, moment + 1));
    return;
  }
}

/** The next points of the trace that have gaps, each with its best gap of every kind. */
function pointsAfter({ old: { gaps }, moment, tick }: Job): Gap[][] {
  const after = gaps.filter((gap) => isAfter(gap, moment, tick));
  const later =
    after.length > 0 ? after : gaps.filter(({ events }) => events === gaps.at(-1)?.events);
  const points = [later, later.filter(({ kind }) => kind !== 'event')].flatMap((some) =>
    [...new Set(some.map(({ events }) => events))].slice(0, POINTS_MAX),
  );
  return [...new Set(points)].map((point) => {
    const here = later.filter(({ events }) => events === point);
    // The last gap of a kind comes after the checks that describe the past.
    return BY_READABILITY.flatMap(
      (kind) => here.findLast((gap) => gap.kind === kind && gap.tick === here[0].tick) ?? [],
    );
  });
}

/** Without the `phase` event, later events move down by one. */
function forkRecovery(job: Job, end: Gap): Fork {
  const { old, change } = job;
  const final = old.gaps.at(-1) ?? end;
  const last = Math.max(end.events, Math.min(job.moment, final.events - 1));
  const tick = Math.max(old.events[last].tick, Math.min(job.tick, final.tick));
  const past = old.events.slice(0, last + 1).filter(({ i }) => i !== end.events);
  const draft = writeRecovery(job.draft, old, end, tick);
  const { sent = -1 } = change;
  const moved = sent > end.events ? { ...change, sent: sent - 1 } : change;
  const result = forkDraft(
    { ...job, draft, moment: Math.max(last - 1, end.events), tick, change: moved },
    past,
  );
  if (result !== NO_PLACE) return result;
  // Lines such as `always` and `client.timeout` apply to the written form, but not to the real one.
  return refusal(
    change,
    `the test's lines would change the final recovery. Go back to tick ${end.tick}, before it begins`,
  );
}

function attempt(job: Job, gap: Gap, text: string): Fork {
  const edit = writeInto(job.draft, job.old.test, gap, text);
  return edit === undefined ? NO_PLACE : verify(job, gap, withAddedNodes(job, edit));
}

/** Only a plan can name the nodes that a random run adds, so the test becomes one if it must. */
function withAddedNodes({ scenario, old }: Job, edit: Edit): Edit {
  const { text } = edit.draft;
  const error = parseFile(scenario.path, text, scenario.files).diagnostics.at(0);
  if (error?.code !== 'no-such-node') return edit;
  const { line, column, endColumn } = error.span;
  const name =
    text
      .split('\n')
      .at(line - 1)
      ?.slice(column - 1, endColumn - 1) ?? '';
  if (!((endpointNamed(name) ?? Number(name)) < old.nodes)) return edit;
  // Without an edition, a plan would count as a recorded run of 0.5, whose generator draws other faults.
  const { writtenIn, clusterSpan } = old.test;
  const added = [...(writtenIn === undefined ? [`edition ${NEWEST_EDITION}`] : []), 'plan'];
  return { draft: edit.draft.replace(clusterSpan.line, 0, added), line: edit.line + added.length };
}

/** Runs an edit, and accepts it if its statement acts in the gap, and on the right message. */
function verify({ scenario, old, change }: Job, gap: Gap, { draft, line }: Edit): Fork {
  const test = testOf({ ...scenario, text: draft.text });
  if (typeof test === 'string') return refusal(change, test);
  let actedAt = -1;
  const run = tracedRun(test, scenario.seed, {
    onStatement: ({ file, statement: { span, action } }) => {
      const isWaiting = action.kind === 'atEvent';
      if (file === test.file && span.line === line && !isWaiting) actedAt = eventCount(run);
    },
  });
  const { sent } = change;
  const arrival = sent === undefined ? gap : arrivalOf(old.events, sent, gap.events);
  while (!run.advance(1) && run.ticks <= (arrival?.tick ?? Infinity)) continue;
  const { failure, trace: events = [] } = run.result();
  if (
    actedAt >= 0 &&
    run.ticks === gap.tick &&
    failure?.span.line === line &&
    failure.property === undefined
  ) {
    return refusal(change, failure.message);
  }
  const isPastKept = old.events
    .slice(0, gap.events)
    .every((event, i) => isAlike(event, events.at(i)) && event.text === events[i].text);
  const hasActed =
    sent === undefined
      ? actedAt === gap.events
      : hits(change.statement, sent, events.slice(gap.events));
  return isPastKept && hasActed
    ? { ok: true, text: draft.text, lines: draft.written, event: gap.events }
    : NO_PLACE;
}

/** Whether a statement did to a message what its verb says. */
function hits(statement: string, sent: number, events: readonly TraceEvent[]): boolean {
  const fate = events.find(({ cause, message }) => cause === sent && message !== null);
  if (statement.startsWith('deliver')) return fate !== undefined && fate === events[0];
  // A failing test may end before the message arrives.
  if (fate === undefined) return events.at(0)?.kind === 'fault';
  // A cut link loses a message before a rule can hold it.
  return fate.kind === 'lose' || (fate.kind === 'hold' && statement.startsWith('hold'));
}

/** Whether two events are of the same kind, tick and node. All clients count as one. */
function isAlike(one: TraceEvent, other: TraceEvent | undefined): boolean {
  if (one.tick !== other?.tick || one.kind !== other.kind) return false;
  return one.node === other.node || (isClient(one.node) && isClient(other.node));
}

function refusal({ statement }: Change, why: string): Fork {
  return { ok: false, reason: `\`${statement}\` cannot run here: ${why}.` };
}
