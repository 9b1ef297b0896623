// Events as sentences with a subject.

import { endpointName, requestName, WORLD } from '../common/endpoint.ts';
import { answerText } from '../common/text/describe-requests.ts';
import { isHeartbeat, kindText, packetBody } from './describe.ts';
import { fateTextsOf } from './fates.ts';
import { faultVerb } from './find-event.ts';
import type { TraceEvent } from './trace.ts';

/** Faults that happen to a link. */
const LINK_FAULT_VERBS = ['cut', 'clog'];

/**
 * The grammatical subject of an event's text: the node (`crashes`), a part of it (`its disk is full`), or
 * another.
 */
export function grammaticalSubjectOf(event: TraceEvent): 'node' | 'part' | 'other' {
  const { node, kind, said, text } = event;
  const verb = faultVerb(event);
  if (kind === 'timer' || (kind === 'fault' && text.startsWith('its '))) return 'part';
  const hasOwn = kind === 'client' || kind === 'violation' || kind === 'sync' || said !== undefined;
  return node === WORLD || hasOwn || LINK_FAULT_VERBS.includes(verb) ? 'other' : 'node';
}

/** An event as a sentence with a subject. */
export function sentenceOf(event: TraceEvent, namesHeartbeats = true): string {
  const { node, kind, text, message } = event;
  if (message !== null && kind !== 'send' && kind !== 'deliver') {
    const what = namesHeartbeats && isHeartbeat(message) ? 'heartbeat' : kindText(message);
    return `${endpointName(message.from)}’s ${what} to ${endpointName(message.to)} ${fateTextsOf(event).text}`;
  }
  const name = endpointName(node);
  if (kind === 'timer') return `${name} times out`;
  const subject = grammaticalSubjectOf(event);
  if (subject === 'node' || kind === 'sync') return `${name} ${actionPhraseOf(event)}`;
  return subject === 'part' ? `${name}’s ${text.slice('its '.length)}` : text;
}

/** An event as a phrase that follows its node's name, such as `receives n1’s vote-request`. */
export function actionPhraseOf(event: TraceEvent): string {
  const { kind, message, change, text } = event;
  if (change?.kind === 'sync')
    return `makes term ${change.term} and the log up to ${change.lastIndex} durable`;
  if (message === null) return text;
  const body = packetBody(message);
  const what = body === '' ? kindText(message) : `${kindText(message)} (${body})`;
  if (kind === 'deliver') return `receives ${endpointName(message.from)}’s ${what}`;
  if (kind !== 'send') return sentenceOf(event);
  if (message.kind === 'client-response')
    return `answers ${requestName(message.request)}: ${answerText(message.answer)}`;
  return `sends ${endpointName(message.to)} its ${what}`;
}
