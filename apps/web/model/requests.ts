// Follows each client's request from its first message to its outcome.

import {
  askText,
  isClient,
  type Packet,
  requestName,
  type TraceEvent,
} from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import type { ClientRequest } from './timeline.ts';

/** The most characters of a request, and of its result. */
const TEXT_MAX = 200;

const REFUSED = 'refused';

const shown = (text: string): string => printable(text.slice(0, TEXT_MAX));

/** The requests among consecutive events, in the order in which they were first sent. */
export function requestsOf(events: readonly TraceEvent[]): ClientRequest[] {
  const requests = new Map<string, ClientRequest>();
  /** By request: its last response. An earlier one may only open a session. */
  const responses = new Map<string, string>();
  const hasService = events.some(({ service }) => service !== undefined);
  for (const [row, { node, kind, request, message, change }] of events.entries()) {
    if (request === null) continue;
    const name = requestName(request);
    const known = requests.get(name);
    known?.rows.push(row);
    // The command on which a service fails gets no response, but it may have an answer.
    if (kind === 'violation' && known?.result === '')
      known.result = shown(appliedAnswerIn(events, known));
    if (!isClient(node)) continue;
    if (known === undefined) {
      if (kind !== 'send' || message === null || !('ask' in message)) continue;
      const text = shown(askText(message.ask));
      requests.set(name, {
        name,
        client: node,
        row,
        endRow: Infinity,
        rows: [row],
        text,
        status: 'unknown',
        result: '',
      });
    } else if (known.endRow < Infinity) continue;
    else if (change?.kind === 'ended') {
      known.endRow = row;
      known.status = change.status;
      const response = responses.get(name) ?? '';
      const isAnswer = change.status === 'ok' || (hasService && response.startsWith(REFUSED));
      known.result = shown(isAnswer ? response : change.reason);
    } else if (kind === 'deliver' && message !== null)
      responses.set(name, valueIn(message, hasService));
  }
  return [...requests.values()];
}

/** What a response says of a key's value; empty if nothing. */
function valueIn(message: Packet, hasService: boolean): string {
  if (message.kind !== 'client-response' || !message.answer.ok) return '';
  const { answer } = message;
  if (answer.kind === 'read') return answer.value || (hasService ? '""' : 'unset');
  if (answer.kind === 'applied' && hasService) return serviceAnswerText(answer.result);
  if (answer.kind !== 'applied' || answer.result.outcome === 'done') return '';
  return `refused, is ${answer.result.value || 'unset'}`;
}

function serviceAnswerText({ outcome, value }: { outcome: string; value: string }): string {
  if (outcome === 'done') return value || 'done';
  return value === '' ? REFUSED : `${REFUSED}: ${value}`;
}

/** What a service has returned when it applied a request; empty if it has not. */
function appliedAnswerIn(events: readonly TraceEvent[], { rows }: ClientRequest): string {
  for (const row of rows) {
    const { change } = events[row];
    if (change?.kind !== 'apply') continue;
    const value = change.answer ?? change.found;
    if (value !== undefined) return serviceAnswerText({ outcome: change.outcome, value });
  }
  return '';
}

/** A request with its result: `read of x → 5`. */
export function operationText({ text, result }: ClientRequest): string {
  return result === '' ? text : `${text} → ${result}`;
}
