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

const shown = (text: string): string => printable(text.slice(0, TEXT_MAX));

/** The requests among consecutive events, in the order in which they were first sent. */
export function requestsOf(events: readonly TraceEvent[]): ClientRequest[] {
  const requests = new Map<string, ClientRequest>();
  for (const [row, { node, kind, request, message, change }] of events.entries()) {
    if (request === null) continue;
    const name = requestName(request);
    const known = requests.get(name);
    known?.rows.push(row);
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
      if (change.status !== 'ok') known.result = shown(change.reason);
    } else if (kind === 'deliver' && message !== null) known.result = shown(valueIn(message));
  }
  return [...requests.values()];
}

/** What a response says of a key's value; empty if nothing. */
function valueIn(message: Packet): string {
  if (message.kind !== 'client-response' || !message.answer.ok) return '';
  const { answer } = message;
  if (answer.kind === 'read') return answer.value || 'unset';
  if (answer.kind !== 'applied' || answer.result.outcome === 'done') return '';
  return `refused, is ${answer.result.value || 'unset'}`;
}

/** A request with its result: `read of x → 5`. */
export function operationText({ text, result }: ClientRequest): string {
  return result === '' ? text : `${text} → ${result}`;
}
