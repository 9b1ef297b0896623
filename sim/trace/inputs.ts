// What a node was handling when it broke a rule, and where that came from.

import type { RequestId } from '../../core/index.ts';
import { endpointName } from '../common/endpoint.ts';
import { isSameRequest } from '../common/packet.ts';
import type { Step } from './chain.ts';
import { actionPhraseOf, sentenceOf } from './sentence.ts';
import type { TraceEvent } from './trace.ts';

type Events = readonly TraceEvent[];

/** An event as a sentence. For a delivery, adds the tick in which the message was sent. */
export function inputText(event: TraceEvent, events: Events): string {
  const sent = sendEventOf(event, events);
  return `${sentenceOf(event)}${sent === undefined ? '' : `, sent in tick ${sent.tick}`}`;
}

/**
 * The timeline steps that give the context of the call that violated a rule: the disk write or the client
 * request behind it. `reaction` has the events of that call, and `requests` are those that the failure is
 * about.
 */
export function contextStepsOfCall(
  reaction: Events,
  events: Events,
  requests: readonly RequestId[] = [],
): Step[] {
  const first = reaction.at(0);
  if (first === undefined) return [];
  if (first.kind === 'sync') return stepsAroundWrite(first, events);
  return requests.length === 1 ? stepsAroundRequest(first, events, requests[0]) : [];
}

/**
 * The context of a violation at the end of a disk write. A library may act on a message only then, so this
 * shows the message that caused the write, and one that arrived during the write.
 */
function stepsAroundWrite(end: TraceEvent, events: Events): Step[] {
  const write = causeOf(end, events);
  if (write?.kind !== 'write') return [];
  const origin = causingDeliveryOf(write, events);
  const during = events.filter(({ i, node }) => node === end.node && i > write.i && i < end.i);
  const arrivals = during.filter(({ kind }) => kind === 'deliver');
  const effectOf = ({ i }: TraceEvent): TraceEvent | undefined =>
    during.find(({ cause, change }) => cause === i && change !== undefined);
  const arrival = arrivals.findLast((one) => effectOf(one) !== undefined) ?? arrivals.at(-1);
  const steps = [
    origin === undefined
      ? stepAt(write, sentenceOf(write))
      : stepAt(origin, `${inputText(origin, events)}, then ${actionPhraseOf(write)}`),
  ];
  if (arrival === undefined) return steps;
  const effect = effectOf(arrival);
  const then = effect === undefined ? '' : `, then ${actionPhraseOf(effect)}`;
  return [...steps, stepAt(arrival, `during that write, ${inputText(arrival, events)}${then}`)];
}

/**
 * The context of a violation about one client request: when the request arrived, and when the RPC was sent
 * whose response the node is handling. That order matters, since only an RPC sent after a read began can
 * confirm the read.
 */
function stepsAroundRequest(input: TraceEvent, events: Events, request: RequestId): Step[] {
  const begun = events.find(
    ({ kind, node, message }) =>
      kind === 'deliver' &&
      node === input.node &&
      message?.kind === 'client-request' &&
      isSameRequest(message.request, request),
  );
  if (begun === undefined || begun.i >= input.i) return [];
  const steps = [stepAt(begun, inputText(begun, events))];
  const response = input.message?.kind.endsWith('-response')
    ? sendEventOf(input, events)
    : undefined;
  const arrival = response && causingDeliveryOf(response, events);
  const asked = arrival && sendEventOf(arrival, events);
  if (response === undefined || asked?.node !== input.node) return steps;
  const answered = `which ${endpointName(response.node)} answers in tick ${response.tick}`;
  return [...steps, stepAt(asked, `${sentenceOf(asked)}, ${answered}`)];
}

/** The event in which a delivered message was sent. */
function sendEventOf(delivery: TraceEvent, events: Events): TraceEvent | undefined {
  let event = delivery.kind === 'deliver' ? causeOf(delivery, events) : undefined;
  while (event?.kind === 'hold' || event?.kind === 'duplicate') event = causeOf(event, events);
  const sent = event?.message;
  const arrived = delivery.message;
  const isSame =
    sent?.kind === arrived?.kind && sent?.to === arrived?.to && sent?.id === arrived?.id;
  return event?.kind === 'send' && isSame ? event : undefined;
}

/** The delivery at the same node that led to an event, directly or through writes. */
function causingDeliveryOf(event: TraceEvent, events: Events): TraceEvent | undefined {
  let cause = causeOf(event, events);
  while (cause?.kind === 'sync' || cause?.kind === 'write') cause = causeOf(cause, events);
  return cause?.kind === 'deliver' && cause.node === event.node ? cause : undefined;
}

function causeOf({ cause }: TraceEvent, events: Events): TraceEvent | undefined {
  return cause < 0 ? undefined : events.findLast(({ i }) => i === cause);
}

function stepAt({ i, tick }: TraceEvent, text: string): Step {
  return { event: i, tick, text };
}
