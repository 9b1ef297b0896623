// Writes a trace as a log for ShiViz, which draws what happened before what. Each event has a
// vector clock: a host's own count rises with each of its events, and a message carries the clock
// of its sender. Folded heartbeats also carry it, but are not events of the log. Source:
// https://bestchai.bitbucket.io/shiviz/

import { endpointName, type TraceEvent, WORLD } from '../../index.ts';
import { noteFactOf } from './facts.ts';
import { dropFirst, HeartbeatFilter } from '../text/heartbeats.ts';
import type { DiagramWindow } from './model.ts';
import { printable } from '../text/printable.ts';
import { messageText } from './words.ts';

/** The most messages whose clocks are remembered. */
const IN_FLIGHT_CLOCKS_MAX = 50_000;

/** The ShiViz host to which cluster-wide events and lost or held messages are assigned. */
const NETWORK_HOST = 'network';

type VectorClock = ReadonlyMap<string, number>;

interface InFlightClock {
  readonly clock: VectorClock;
  copies: number;
}

/** What the log contains. */
export interface ShivizOptions {
  readonly window: DiagramWindow;
  readonly heartbeats: boolean;
}

/** Turns events into the lines of a log. */
export class ShivizLog {
  /** The number of events outside the window. */
  leftOut = 0;
  private readonly window: DiagramWindow;
  private readonly filter: HeartbeatFilter | null;
  private readonly clocks = new Map<string, VectorClock>();
  private readonly underWay = new Map<number, InFlightClock>();

  constructor({ window, heartbeats }: ShivizOptions) {
    this.window = window;
    this.filter = heartbeats ? null : new HeartbeatFilter();
  }

  /**
   * The first two lines of a file: the expression with which ShiViz reads it, and an empty
   * separator between executions.
   */
  head(): string[] {
    return ['(?<host>\\S+) (?<clock>\\{[^}]*\\}) (?<tick>\\d+) (?<event>.*)', ''];
  }

  /** Processes the next event, and returns its ShiViz line. Empty if the event is not shown. */
  lines(event: TraceEvent): string[] {
    const { tick } = event;
    // The filter also has to see heartbeats before the window, to recognize the responses in it.
    const isFolded = this.filter?.isFolded(event) === true;
    if (tick < this.window.from || tick > this.window.to) {
      this.leftOut += 1;
      return [];
    }
    return event.message === null ? this.other(event) : this.message(event, isFolded);
  }

  private message(event: TraceEvent, isFolded: boolean): string[] {
    const { kind, message, node } = event;
    if (message === null) return [];
    const text = messageText(message);
    switch (kind) {
      case 'send': {
        const from = endpointName(node);
        const what = `sends to ${endpointName(message.to)}: ${text}`;
        const lines = isFolded ? [] : [this.line(from, event, what)];
        this.underWay.set(event.i, { clock: this.clockOf(from), copies: 1 });
        if (this.underWay.size > IN_FLIGHT_CLOCKS_MAX) dropFirst(this.underWay);
        return lines;
      }
      case 'duplicate': {
        const sent = this.underWay.get(event.cause);
        if (sent !== undefined) sent.copies += 1;
        return [];
      }
      case 'deliver': {
        const to = endpointName(node);
        this.receive(to, event.cause);
        const what = `receives from ${endpointName(message.from)}: ${text}`;
        return isFolded ? [] : [this.line(to, event, what)];
      }
      case 'lose':
      case 'hold':
        // A lost or held message does not reach its receiver, so the receiver's clock stays as it is.
        if (isFolded) {
          if (kind === 'lose') this.forget(event.cause);
          return [];
        }
        this.receive(NETWORK_HOST, event.cause, kind === 'hold');
        return [this.line(NETWORK_HOST, event, printable(event.text))];
      default:
        return [];
    }
  }

  private other(event: TraceEvent): string[] {
    const fact = noteFactOf(event);
    if (fact === null || fact.sort === 'storage') return [];
    const host = event.node === WORLD ? NETWORK_HOST : endpointName(event.node);
    return [this.line(host, event, printable(fact.text))];
  }

  private clockOf(host: string): VectorClock {
    return this.clocks.get(host) ?? new Map<string, number>();
  }

  /** Merges the clock of a message's sender into that of a host. */
  private receive(host: string, sentAt: number, staysUnderWay = false): void {
    const sent = this.underWay.get(sentAt);
    if (sent === undefined) return;
    if (!staysUnderWay) this.forget(sentAt);
    const clock = new Map(this.clockOf(host));
    for (const [other, time] of sent.clock) {
      clock.set(other, Math.max(time, clock.get(other) ?? 0));
    }
    this.clocks.set(host, clock);
  }

  /** Removes one copy of a message. */
  private forget(sentAt: number): void {
    const sent = this.underWay.get(sentAt);
    if (sent === undefined) return;
    sent.copies -= 1;
    if (sent.copies <= 0) this.underWay.delete(sentAt);
  }

  private line(host: string, { tick }: TraceEvent, what: string): string {
    const clock = new Map(this.clockOf(host));
    clock.set(host, (clock.get(host) ?? 0) + 1);
    this.clocks.set(host, clock);
    const own = [...clock].map(([name, time]) => `"${name}":${time}`);
    return `${host} {${own.join(',')}} ${tick} ${what}`;
  }
}
