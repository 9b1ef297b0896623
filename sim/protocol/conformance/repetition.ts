// Makes the calls of a conformance check again, to new nodes, and finds the first answer that differs.

import type { Connection } from '../connection.ts';
import type { AdapterOutput, Call, TickAnswer } from '../messages.ts';
import { Mismatch, isSameJson, toSortedJson } from './mismatch.ts';
import type { Exchange } from './transcript.ts';

/** What a conformance check needs to replay its calls on new nodes. */
export interface ReplayContext {
  /** The calls and answers of the check so far. Calls made through `recorded` are appended. */
  readonly exchanges: readonly Exchange[];
  readonly recorded: Pick<Connection, 'call'>;
  readonly unrecorded: Pick<Connection, 'call'>;
  readonly takeNumber: (id: number) => number;
  /**
   * Whether writes are left out of the comparison. With `unseenSyncs`, files may have timestamps or random
   * names.
   */
  readonly ignoresWrites: boolean;
  /** Lets real time pass. */
  readonly pause: (milliseconds: number) => void;
  /** Runs `run` on a fresh process of the adapter, and then ends that process. */
  readonly inNewProcess: (run: (context: ReplayContext) => void) => void;
}

/** A recorded call of one node, with its answer. */
interface RecordedCall {
  readonly node: number;
  readonly call: Exclude<Call, { call: 'hello' }>;
  readonly outcome: RecordedAnswer;
}

type RecordedAnswer = AdapterOutput & { readonly ticks?: number };

/** How a replay differs from the original run, such as by real pauses between the calls. */
export interface ReplayVariation {
  readonly when: string;
  /** The likely causes if an answer differs in this variation, for the advice. */
  readonly suspects: string;
  readonly isNodeByNode?: true;
  readonly isVerbose?: true;
  readonly pauses?: true;
}

/**
 * Short pauses give a stray real thread time to run. The long one outlasts the usual real-time timeouts and
 * leases.
 */
const PAUSE_MILLISECONDS = { short: 3, long: 1100 };
const SHORT_PAUSES = 50;
const SHOWN_CHARACTERS_MAX = 120;

/** Repeats the calls so far once for each variation. Errors: a `Mismatch` at the first difference. */
export function ensureSameOnReplay(
  context: ReplayContext,
  variations: readonly ReplayVariation[],
): void {
  const steps = context.exchanges.flatMap(recordedCallsOf);
  for (const variation of variations) {
    const copies = new Map<number, { number: number; id: number; calls: number }>();
    try {
      const ordered = variation.isNodeByNode ? steps.toSorted((a, b) => b.node - a.node) : steps;
      for (const { node, call, outcome } of variation.pauses
        ? withRealPauses(ordered, context)
        : ordered) {
        if (call.call === 'start')
          copies.set(node, { number: context.takeNumber(call.id), id: call.id, calls: 0 });
        const copy = copies.get(node);
        if (copy === undefined) continue;
        copy.calls += 1;
        if (call.call === 'stop') copies.delete(node);
        const verbose = call.call === 'start' &&
          variation.isVerbose && { verbose: true, stacks: true };
        const again = replayCall(context, copy.number, { ...call, ...verbose });
        const [was, is] = [outcome, again].map((one) =>
          context.ignoresWrites ? { ...one, write: null } : one,
        );
        if (isSameJson(was, is)) continue;
        const which = `answer ${copy.calls} of n${copy.id}, to \`${call.call}\``;
        throw new Mismatch(
          `${which}, is the first that differs ${variation.when}: ${differenceOf(was, is)}`,
          `look for ${variation.suspects}`,
        );
      }
    } catch (error) {
      // An adapter that has failed takes no more calls.
      if (!(error instanceof Mismatch)) copies.clear();
      throw error;
    } finally {
      for (const { number } of copies.values())
        context.unrecorded.call({ call: 'stop', node: number });
    }
  }
}

/** Splits an exchange into one recorded call for each node, since a `tick` can address several. */
function recordedCallsOf({ call, answer }: Exchange): RecordedCall[] {
  if (call.call === 'hello') return [];
  if (call.call !== 'tick')
    return [{ node: call.node, call, outcome: comparableOutput(answer as AdapterOutput) }];
  const { ticks, outputs = [] } = answer as TickAnswer;
  return call.nodes.map((node) => ({
    node,
    call: { ...call, count: ticks },
    outcome: { ticks, ...comparableOutput(outputs.find((output) => output.node === node)) },
  }));
}

/** Yields the calls with real pauses between them. The long pause follows the first committed command. */
function* withRealPauses(
  steps: readonly RecordedCall[],
  { pause }: ReplayContext,
): Generator<RecordedCall> {
  const long = steps.findIndex(
    ({ outcome: { committed = [], applied = [] } }) =>
      applied.length > 0 || committed.some(({ kind }) => !kind),
  );
  const busy = steps.filter(({ outcome }) => Object.keys(outcome).some((key) => key !== 'ticks'));
  const short = new Set(busy.slice(0, SHORT_PAUSES));
  for (const [at, step] of steps.entries()) {
    yield step;
    if (at === long) pause(PAUSE_MILLISECONDS.long);
    else if (short.has(step)) pause(PAUSE_MILLISECONDS.short);
  }
}

function replayCall(
  { recorded }: ReplayContext,
  node: number,
  call: RecordedCall['call'],
): RecordedAnswer {
  if (call.call !== 'tick') return comparableOutput(recorded.call({ ...call, node }));
  // A log line also ends a `tick` early, so keep ticking until there is real output or the count is reached.
  for (let ticks = 0; ;) {
    const answer = recorded.call({ ...call, nodes: [node], count: call.count - ticks });
    const output = comparableOutput(answer.outputs?.[0]);
    ticks += answer.ticks;
    const isOver = ticks >= call.count || answer.ticks === 0 || Object.keys(output).length > 0;
    if (isOver) return { ticks, ...output };
  }
}

/** An output without the node's handle, log lines, view and stacks, which may differ in a replay. */
function comparableOutput(output: AdapterOutput & { node?: number } = {}): AdapterOutput {
  const { node: _node, log: _log, view: _view, stacks: _stacks, ...rest } = output;
  return rest;
}

/** Names the first field in which two values differ. */
function differenceOf(first: unknown, again: unknown, path = ''): string {
  if (isObject(first) && isObject(again)) {
    for (const key of new Set([...Object.keys(first), ...Object.keys(again)])) {
      if (isSameJson(first[key], again[key])) continue;
      const below = Array.isArray(first) ? `${path}[${key}]` : `${path}${path && '.'}${key}`;
      return differenceOf(first[key], again[key], below);
    }
  }
  const was = toSortedJson(first);
  const is = toSortedJson(again);
  let common = 0;
  while (common < was.length && was[common] === is[common]) common += 1;
  const from = common < SHOWN_CHARACTERS_MAX / 2 ? 0 : common - SHOWN_CHARACTERS_MAX / 4;
  const cut = (text: string): string =>
    `${from > 0 ? '…' : ''}${text.slice(from, from + SHOWN_CHARACTERS_MAX)}${text.length > from + SHOWN_CHARACTERS_MAX ? '…' : ''}`;
  return `\`${path}\` was ${cut(was)} at first, and now it is ${cut(is)}`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
