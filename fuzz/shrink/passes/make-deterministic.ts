// Replaces randomness by what it did to single messages in the run that failed: a lost message is
// dropped, and a late one has its link slowed down while it is sent. Then deletion finds the few
// that matter. Few tests still have random lines when this pass runs.

import { traitsOf } from '../../../dsl/index.ts';
import { endpointName, isClient, type TraceEvent } from '../../../sim/index.ts';
import {
  actionOf,
  type ScenarioLine,
  numberIn,
  ticksOf,
  verbOf,
  withLines,
  type LineOrText,
} from '../../scenario/index.ts';
import { type ShrinkDraft, isSmaller } from '../draft.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';
import { removeChunks } from './remove-lines.ts';

/** If randomness affected more messages, the random lines stay. */
const MESSAGES_MAX = 240;

/** A line to insert at a certain time, after the lines that are there already. */
interface Insertion {
  /** The tick after which the line runs. -1 puts it before all other lines. */
  readonly tick: number;
  readonly text: string;
}

/** Replaces random loss by explicit `drop` lines, and then random latency by explicit `delay` lines. */
export function* makeDeterministic(search: ShrinkSearch): ShrinkPass {
  yield* replaceLines(search, (line) => verbOf(line) === 'lose', dropsIn);
  yield* replaceLines(search, isDelay, delaysIn);
}

function isDelay(line: ScenarioLine): boolean {
  return (
    ['delay', 'reorder'].includes(verbOf(line)) || line.text.startsWith('set network.latency ')
  );
}

function* replaceLines(
  search: ShrinkSearch,
  isReplaced: (line: ScenarioLine) => boolean,
  insertionsIn: (trace: readonly TraceEvent[]) => readonly Insertion[],
): ShrinkPass {
  const before = search.current;
  const kept = before.lines.filter((line) => !(isReplaced(line) && traitsOf(line.action).isRandom));
  if (kept.length === before.lines.length) return;
  const insertions = insertionsIn(
    search.reproducer.run(before, { trace: true }).result.trace ?? [],
  );
  if (insertions.length > MESSAGES_MAX) return;
  const larger = withInsertions(withLines(before, kept), insertions);
  if (!(yield { larger })) return;
  yield* removeChunks(search);
  if (isSmaller(before, search.current)) search.current = before;
}

function dropsIn(trace: readonly TraceEvent[]): readonly Insertion[] {
  return trace.flatMap(({ kind, tick, fate, message }) => {
    if (kind !== 'lose' || message === null || fate !== 'lost') return [];
    // A `drop` affects messages on arrival, and those sent in this tick arrive later.
    const link = `from ${nameOf(message.from)} to ${nameOf(message.to)}`;
    return [{ tick, text: `drop next ${message.kind} ${link}` }];
  });
}

/** Slows down the links of messages that took more than a tick, only while those messages were sent. */
function delaysIn(trace: readonly TraceEvent[]): readonly Insertion[] {
  const latencies = new Map<number, Map<string, number>>();
  const sent = new Map(trace.flatMap((event) => (event.kind === 'send' ? [[event.i, event]] : [])));
  for (const { kind, tick, cause, message } of trace) {
    const sending = kind === 'deliver' ? sent.get(cause) : undefined;
    if (sending === undefined || message === null || tick <= sending.tick + 1) continue;
    const link = `on ${nameOf(message.from)} -> ${nameOf(message.to)}`;
    const links = latencies.getOrInsert(sending.tick, new Map());
    links.set(link, Math.max(links.get(link) ?? 0, tick - sending.tick));
  }
  const insertions: Insertion[] = [];
  for (const tick of [...latencies.keys()].sort((a, b) => a - b)) {
    for (const [link, ticks] of latencies.get(tick) ?? []) {
      insertions.push({ tick: tick - 1, text: `delay ${ticks} ${link}` });
      const staysSlow = latencies.get(tick + 1)?.has(link) ?? false;
      if (!staysSlow) insertions.push({ tick, text: `delay 1 ${link}` });
    }
  }
  return insertions.sort((a, b) => a.tick - b.tick);
}

/** The name of a node or a client as statements write it: `0` or `c1`. */
function nameOf(endpoint: number): string {
  return isClient(endpoint) ? endpointName(endpoint) : String(endpoint);
}

/** Inserts lines at their times. All waits become absolute times. */
function withInsertions(draft: ShrinkDraft, insertions: readonly Insertion[]): ShrinkDraft {
  const lines: LineOrText[] = [];
  let now = -1;
  let next = 0;
  const advanceTo = (time: number): void => {
    for (let one = insertions[next]; one !== undefined && one.tick < time; one = insertions[next]) {
      if (one.tick > now) lines.push(`tick to ${one.tick}`);
      now = Math.max(now, one.tick);
      lines.push(one.text);
      next += 1;
    }
    if (time > Math.max(0, now)) lines.push(`tick to ${time}`);
    now = Math.max(now, time);
  };
  advanceTo(0);
  for (const line of draft.lines) {
    const ticks = ticksOf(line);
    const time = ticks === undefined ? numberIn(actionOf(line, 'tickTo')?.time) : now + ticks;
    if (time === undefined) lines.push(line);
    else advanceTo(time);
  }
  const last = insertions.at(-1);
  if (last !== undefined) advanceTo(last.tick + 1);
  return withLines(draft, lines);
}
