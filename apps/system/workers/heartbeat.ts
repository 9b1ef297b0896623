// What the command and a thread signal to each other during the work: a request to stop, and signs of life.

const STOP = 0;
const BEATS = 1;

/** Two numbers in memory that both sides see. */
export class Heartbeat {
  readonly cells: Int32Array<SharedArrayBuffer>;

  constructor(cells = new Int32Array(new SharedArrayBuffer(8))) {
    this.cells = cells;
  }

  /** Asks the thread to answer soon with what it has. */
  stop(): void {
    Atomics.store(this.cells, STOP, 1);
  }

  get isStopped(): boolean {
    return Atomics.load(this.cells, STOP) === 1;
  }

  /** Says that the work goes on. A thread that does not say so for long is ended. */
  beat(): void {
    Atomics.add(this.cells, BEATS, 1);
  }

  get beats(): number {
    return Atomics.load(this.cells, BEATS);
  }
}

/** What a thread is sent. Plain data. */
export interface Envelope<Order> {
  readonly order: Order;
  readonly cells: Int32Array<SharedArrayBuffer>;
}

/** The default export of a thread's file: answers one order after another, by `work`. */
export function serve<Order, Answer>(
  work: (order: Order, heartbeat: Heartbeat) => Answer | Promise<Answer>,
): (envelope: Envelope<Order>) => Promise<Answer> {
  return async ({ order, cells }) => {
    const heartbeat = new Heartbeat(cells);
    heartbeat.beat();
    return work(order, heartbeat);
  };
}
