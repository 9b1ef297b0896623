// Where a failure happened, which can be long before the checks notice it.

import type { RequestId } from '../../../core/index.ts';
import type { Failure } from '../../../dsl/index.ts';
import {
  clientNumber,
  faultVerb,
  isClient,
  isProbe,
  isSameRequest,
  type TraceEvent,
} from '../../../sim/index.ts';
import { faultKindOf } from './faults.ts';

/** Each is -1 if there is no such event. */
export interface DecisiveRows {
  /** The violation, or the sending of the wrong answer. */
  readonly outcome: number;
  /** Where the faults of the test were ended for it, before the outcome. */
  readonly healing: number;
  /** The outcome. If the healing overtook the request, the last that happened to the request before that. */
  readonly shown: number;
}

export function decisiveRows({ request, events, isOfService }: Failure): DecisiveRows {
  const command = isOfService ? failedCommandRow(events) : -1;
  if (command >= 0) return { outcome: command, healing: -1, shown: command };
  const answer = request === undefined ? -1 : answerRow(events, request);
  const outcome = answer >= 0 ? answer : events.findIndex(({ kind }) => kind === 'violation');
  const past = outcome < 0 ? events : events.slice(0, outcome);
  const calm = past.findLastIndex((event) => faultVerb(event) === 'calm');
  const faulty = past.slice(0, Math.max(0, calm));
  const healing = faulty.some((event) => faultKindOf(event) === 'fault') ? calm : -1;
  const asked =
    healing < 0 || answer < 0
      ? -1
      : faulty.findLastIndex(
          (event) => event.message?.kind === 'client-request' && isOf(event, request),
        );
  return { outcome, healing, shown: asked < 0 ? outcome : asked };
}

/** The row in which a node applied the command on which its service failed; -1 if none did. */
function failedCommandRow(events: readonly TraceEvent[]): number {
  const violation = events.at(-1);
  if (violation?.kind !== 'violation') return -1;
  return events.findLastIndex(
    (event) =>
      event.kind === 'apply' &&
      event.node === violation.node &&
      isOf(event, violation.request ?? undefined),
  );
}

/** The row in which a node sent the answer that ended a request, or else that of its end; -1 if it is open. */
export function answerRow(events: readonly TraceEvent[], request: RequestId): number {
  const end = events.findLastIndex((event) => event.kind === 'client' && isOf(event, request));
  const sent = chainOf(events, end).find(
    ({ kind, message }) => kind === 'send' && message?.kind === 'client-response',
  );
  return sent === undefined ? end : sent.i - events[0].i;
}

function isOf(event: TraceEvent, request: RequestId | undefined): boolean {
  return request !== undefined && event.request !== null && isSameRequest(event.request, request);
}

/** An event, its cause, the cause of that, and so on. */
export function chainOf(events: readonly TraceEvent[], row: number): TraceEvent[] {
  const chain: TraceEvent[] = [];
  for (let at = row; at >= 0; at = Math.min(at - 1, events[at].cause - events[0].i))
    chain.push(events[at]);
  return chain;
}

/** Whether an endpoint is a client of the final check. */
export function isProbeEndpoint(endpoint: number): boolean {
  return isClient(endpoint) && isProbe(clientNumber(endpoint));
}

/** Whether a failure comes from a request of the final check, or that request has not ended in a stall. */
export function concernsProbe({ events, about, request, property }: Failure, row: number): boolean {
  if (property?.name === 'convergence')
    return events.findLast(({ node }) => isProbeEndpoint(node))?.kind !== 'client';
  const requests = [
    request,
    ...(about?.requests ?? []),
    ...chainOf(events, row).map((event) => event.request),
  ];
  return requests.some((each) => each && isProbe(each.client));
}
