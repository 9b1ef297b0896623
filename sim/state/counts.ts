// What a run counts of its own work. Most of it serves the bounds, which stop a livelock.

import { NEVER } from '../common/latency.ts';

export class Counts {
  /** The hard limit on the events of one tick. */
  readonly eventsPerTick: number;
  /** Events of the present tick so far: deliveries, timers and completed writes, counted from 1. */
  eventOrdinal = 0;
  /** The limit on the events of the current tick. There is no limit between two ticks. */
  eventsMax = NEVER;
  /** The running total of events beyond the usual budget per tick. */
  surplusEvents = 0;
  /** How many log entries the test accounts for: initial logs, client requests and direct proposals. */
  entriesAsked = 0;
  /** Id of the last request that was sent. */
  lastMessageId = 0;
  /** Requests for votes or pre-votes that were sent. */
  voteRequests = 0;

  constructor(eventsPerTick: number) {
    this.eventsPerTick = eventsPerTick;
  }

  beginTick(eventsMax: number): void {
    this.eventOrdinal = 0;
    this.eventsMax = eventsMax;
  }

  limitEvents(eventsMax: number): void {
    this.eventsMax = eventsMax;
  }

  addEvent(): void {
    this.eventOrdinal += 1;
  }

  /** Adds the tick's events beyond `budget` to the surplus. A quiet tick reduces it. */
  chargeTick(budget: number): void {
    this.surplusEvents = Math.max(0, this.surplusEvents + this.eventOrdinal - budget);
  }

  addEntriesAsked(count: number): void {
    this.entriesAsked += count;
  }

  addVoteRequest(): void {
    this.voteRequests += 1;
  }

  nextMessageId(): number {
    this.lastMessageId += 1;
    return this.lastMessageId;
  }

  /** A copy is between two ticks, even if the original is not. */
  copy(): Counts {
    return Object.assign(new Counts(this.eventsPerTick), this, { eventsMax: NEVER });
  }
}
