// What `whitewater/sim` exported in 0.1.0.

import * as histories from '../../../sim/linearizability/index.ts';
import { historyRequestsOf } from '../../../sim/checks/facts/clients/client-history.ts';
import * as sim from '../../../sim/index.ts';
import { chainedHashAfter as chain } from '../../../sim/checks/facts/replication/seen-entries.ts';
import { type NewTraceEvent, TraceLog as Log } from '../../../sim/trace/trace.ts';
import './sim-members.ts';

/** @deprecated Use `explainStall`. */
export const diagnose = sim.explainStall;
/** @deprecated Use `drawIsolatedQuorum`. */
export const drawMajority = sim.drawIsolatedQuorum;
/** @deprecated Use `checkIsolatedQuorum`. */
export const judgeMajority = sim.checkIsolatedQuorum;
/** @deprecated Use `checkClientHistory`. */
export const judgeHistory = sim.checkClientHistory;
/** @deprecated Use `Server`. */
export type SimulatedNode = sim.Server;
/** @deprecated Use `checksumAfter` of `whitewater/core`. */
export const chainAfter = chain;

/** @deprecated Use `whitewater history`. */
export const checkHistory = histories.checkHistory;
/** @deprecated Use `whitewater history`. */
export const HISTORY_STEPS_MAX = histories.HISTORY_STEPS_MAX;
/** @deprecated Use `whitewater history`. */
export const readHistory = histories.readHistory;
/** @deprecated Use `whitewater history`. */
export const windowLines = histories.windowLines;
/** @deprecated Use `whitewater history`. */
export const windowSentence = histories.windowSentence;
/** @deprecated Use `whitewater history`. */
export type HistoryCall = histories.HistoryCall;
/** @deprecated Use `whitewater history`. */
export type HistoryJudgement = histories.HistoryCheck;
/** @deprecated Use `whitewater history`. */
export type HistoryOperation = histories.HistoryOperation;
/** @deprecated Use `whitewater history`. */
export type HistoryOutcome = histories.HistoryOutcome;
/** @deprecated Use `whitewater history`. */
export type HistoryRead = histories.HistoryRead;
/** @deprecated Use `whitewater history`. */
export type HistoryReadOptions = histories.HistoryReadOptions;
/** @deprecated Use `whitewater history`. */
export type HistoryValue = histories.HistoryValue;
/** @deprecated Use `whitewater history`. */
export type ViolationWindow = histories.ViolationWindow;

/** @deprecated Use `world.history.records`. */
export function historyOf(world: sim.World): readonly HistoryOperation[] {
  return historyRequestsOf(world).map(({ operation }) => operation);
}

/** @deprecated Every run checks the property `exactly once`. */
export interface RequestEffect {
  readonly client: number | string;
  readonly sequence: number;
  readonly response: string;
}

/** @deprecated Every run checks the property `exactly once`. */
export function exactlyOnceProblem(
  effects: readonly RequestEffect[],
  answers: readonly RequestEffect[] = [],
): string | undefined {
  const responses = new Map<string, string>();
  for (const [offset, { client, sequence, response }] of [...effects, ...answers].entries()) {
    const name = `request ${sequence} of ${typeof client === 'number' ? `client ${client}` : client}`;
    const earlier = responses.get(name);
    if (earlier === undefined) responses.set(name, response);
    else if (offset < effects.length) return `${name} took effect twice`;
    else if (earlier !== response)
      return `${name} was answered "${response}" where "${earlier}" was the answer`;
  }
  return undefined;
}

/** @deprecated Create the world with `trace: true`, and read `world.trace`. */
export class TraceLog extends Log {
  cause = -1;

  constructor() {
    // Of its world, a log reads only the tick and the cause, which `record` sets.
    super({} as sim.WorldView);
  }

  override record(recorded: NewTraceEvent): number;
  override record(tick: number, recorded: NewTraceEvent): number;
  override record(...given: [NewTraceEvent] | [tick: number, NewTraceEvent]): number {
    const [now, recorded] = given.length === 1 ? [0, ...given] : given;
    Object.assign(this.world, { now, cause: this.cause });
    return super.record(recorded);
  }

  copy(): TraceLog {
    return Object.assign(new TraceLog(), this, { events: this.events.slice() });
  }
}
