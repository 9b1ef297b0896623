// The signals between the command and a worker thread: a request to stop, and the thread's regular
// signs of life. Those are called heartbeats here, and have nothing to do with Raft's.

const STOP_FLAG_INDEX = 0;
const BEAT_COUNT_INDEX = 1;
const CALL_COUNT_INDEX = 2;
const LIMIT_FLAG_INDEX = 3;

/** A stop flag and a counter of a worker thread's signs of life, in memory that threads share. */
export class ThreadHeartbeat {
  readonly cells: Int32Array<SharedArrayBuffer>;

  constructor(cells = new Int32Array(new SharedArrayBuffer(16))) {
    this.cells = cells;
  }

  /** Asks the thread to end its task early, and to return its partial result. */
  stop(): void {
    Atomics.store(this.cells, STOP_FLAG_INDEX, 1);
  }

  get isStopped(): boolean {
    return Atomics.load(this.cells, STOP_FLAG_INDEX) === 1;
  }

  /** Gives a sign of life. A worker thread that gives none for too long is terminated. */
  beat(): void {
    Atomics.add(this.cells, BEAT_COUNT_INDEX, 1);
  }

  get beats(): number {
    return Atomics.load(this.cells, BEAT_COUNT_INDEX);
  }

  /** Marks the start or the end of a call of the user's code. A thread that stays in one is terminated. */
  enterOrLeaveCall(): void {
    Atomics.add(this.cells, CALL_COUNT_INDEX, 1);
  }

  /** Identifies the call that the thread is in. Undefined between calls. */
  get call(): number | undefined {
    const count = Atomics.load(this.cells, CALL_COUNT_INDEX);
    return count % 2 === 0 ? undefined : count;
  }

  /** From now on, the thread itself cuts off a call that takes too long, and is not terminated for one. */
  limitCalls(): void {
    Atomics.store(this.cells, LIMIT_FLAG_INDEX, 1);
  }

  get limitsCalls(): boolean {
    return Atomics.load(this.cells, LIMIT_FLAG_INDEX) === 1;
  }
}

/**
 * The message that gives a worker thread a task (`order`), with the shared memory (`cells`) for its
 * stop flag and its signs of life.
 */
export interface ThreadTaskMessage<Order> {
  readonly order: Order;
  readonly cells: Int32Array<SharedArrayBuffer>;
}

/** Makes the default export of a thread's file, which answers each task by calling `work`. */
export function createThreadTaskHandler<Order, Answer>(
  work: (order: Order, heartbeat: ThreadHeartbeat) => Answer | Promise<Answer>,
): (envelope: ThreadTaskMessage<Order>) => Promise<Answer> {
  return async ({ order, cells }) => {
    const heartbeat = new ThreadHeartbeat(cells);
    heartbeat.beat();
    return work(order, heartbeat);
  };
}
