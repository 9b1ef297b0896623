// Clients that keep using a service while a random run waits. Each sends its next request only
// when the last one has ended, so that it can use the answer.

import type { World } from '../../sim/index.ts';
import { type Dice, drawExponentialGap, streamsOf } from './dice.ts';

/** The number of the first worker, above those of the generator's other clients. */
const FIRST_WORKER = 101;
const RUNS_WITH_WORKERS_PERCENT = 60;
/** The mean ticks between two requests of a worker. A lease may be short or long, so runs differ widely. */
const PACES = [1, 2, 5, 12, 30];
/** How many requests a run's workers make. Each costs several copies of the state machine. */
const BUDGETS = [10, 20, 40, 80];
const CALM_BUDGET = 250;
/** A worker sometimes pauses for this many times its pace, and so outlives its lease. */
const PAUSE = { percent: 8, times: 12 };
const QUERY_PERCENT = 15;
/** The ticks between two looks at a worker that waits for its answer. */
const POLL_TICKS = 2;

/** The state is replaced and never mutated, so a shallow copy is independent. */
export class Workers {
  private readonly dice: Dice;
  private readonly pace: number;
  /** How many workers the run has apart from its busy phases, and how many requests they have left. */
  private readonly usual: number;
  private budget: number;
  private busy = { clients: 0, until: 0 };
  /** By worker: the tick before which it sends nothing. */
  private restsUntil: Readonly<Record<number, number>> = {};
  private requests = 0;

  /** In a run without faults (`isCalm`), workers are all that happens, so they work more. */
  constructor(seed: string, isCalm: boolean) {
    this.dice = streamsOf(seed, 'workers')('all');
    this.usual = this.dice.chance(isCalm ? 100 : RUNS_WITH_WORKERS_PERCENT)
      ? this.dice.between(1, 4)
      : 0;
    this.pace = this.dice.pick(isCalm ? PACES.slice(0, 3) : PACES);
    this.budget = isCalm ? CALM_BUDGET : this.dice.pick(BUDGETS);
  }

  copy(): Workers {
    return Object.assign(Object.create(Workers.prototype) as Workers, this);
  }

  /** Lets so many workers send without a rest, until a tick. */
  keepBusy(clients: number, until: number): void {
    this.busy = { clients, until };
    if (clients > 0) this.restsUntil = {};
  }

  /** The line of a request that is due now, or else the tick in which to ask again. */
  next({ now, clients }: World): string | number {
    const busy = now < this.busy.until ? this.busy.clients : 0;
    const count = Math.max(busy, this.budget > 0 ? this.usual : 0);
    let soonest = Infinity;
    for (let worker = 0; worker < count; worker++) {
      const rest = this.restsUntil[worker] ?? 0;
      const isWaiting = (clients.get(FIRST_WORKER + worker)?.outstanding ?? null) !== null;
      if (!isWaiting && rest <= now) return this.request(worker, now, worker < busy);
      soonest = Math.min(soonest, Math.max(rest, now + POLL_TICKS));
    }
    return soonest;
  }

  private request(worker: number, now: number, isBusy: boolean): string {
    const dice = this.dice.at(++this.requests);
    const pace = this.pace * (dice.chance(PAUSE.percent) ? PAUSE.times : 1);
    const rest = isBusy ? 1 : Math.max(1, drawExponentialGap(dice, pace));
    this.restsUntil = { ...this.restsUntil, [worker]: now + rest };
    if (!isBusy) this.budget -= 1;
    return `client ${FIRST_WORKER + worker} ${dice.chance(QUERY_PERCENT) ? 'reads' : 'sends'} x`;
  }
}
