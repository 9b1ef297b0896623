// A trace event as a line: number, tick, where, what. The one format of `show trace`, `--trace` and
// reports.

import { endpointName } from '../common/endpoint.ts';
import type { TraceEvent } from './trace.ts';

/** How wide the columns of a list of events are. */
export interface EventWidths {
  readonly number: number;
  readonly tick: number;
  readonly node: number;
}

/** The widths that a list of events needs. */
export function eventWidths(events: readonly TraceEvent[]): EventWidths {
  const widest = (text: (event: TraceEvent) => string): number =>
    events.reduce((width, event) => Math.max(width, text(event).length), 0);
  return {
    number: widest((event) => String(event.i)) + 1,
    tick: widest((event) => String(event.tick)),
    node: widest((event) => endpointName(event.node)),
  };
}

/** An event's number, such as `#12`, padded to its column. */
export function eventNumber({ i }: TraceEvent, { number }: EventWidths): string {
  return `#${i}`.padStart(number);
}

/** An event's tick and node, such as `tick 17  n0`, padded to their columns. */
export function eventPlace(event: TraceEvent, { tick, node }: EventWidths): string {
  return `tick ${String(event.tick).padStart(tick)}  ${endpointName(event.node).padEnd(node)}`;
}

/** An event's text. For a message, it omits the sender or receiver that the line's node column already shows. */
export function eventText({ kind, node, message, text, said }: TraceEvent): string {
  if (said === 'own') return `own.${text}`;
  if (said !== undefined) return `${said === 'log' ? 'logs' : 'own view'}: ${text}`;
  if (kind === 'phase') return `— ${text} —`;
  if (message === null) return text;
  const ends = `${endpointName(message.from)} -> ${endpointName(message.to)} `;
  if (!text.startsWith(ends)) return text;
  const rest = text.slice(ends.length);
  if ((kind === 'send' || kind === 'lose') && node === message.from) {
    return `to ${endpointName(message.to)}: ${kind === 'send' ? rest.slice(0, -' is sent'.length) : rest}`;
  }
  if (kind === 'deliver' && node === message.to) {
    return `from ${endpointName(message.from)}: ${rest.slice(0, -' arrives'.length)}`;
  }
  return text;
}

/**
 * Formats events, one per line. Adds `<- #12` for an event's cause if that is in the list, but not on the line
 * above.
 */
export function eventLines(events: readonly TraceEvent[]): readonly string[] {
  const widths = eventWidths(events);
  const listed = new Set(events.map(({ i }) => i));
  return events.map((event, at) => {
    const namesCause = listed.has(event.cause) && event.cause !== events[at - 1]?.i;
    const cause = namesCause ? `  <- #${event.cause}` : '';
    return `${eventNumber(event, widths)}  ${eventPlace(event, widths)}  ${eventText(event)}${cause}`;
  });
}
