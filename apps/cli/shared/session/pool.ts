// The one scheduler of all commands. A source yields orders, such as the tests of files or ranges of
// seeds, and the pool keeps threads, shards or a queue's workers busy with them. Its caller takes the
// answers in the order of the source, so the number of workers never shows in a result.

/** Yields the next order, or undefined if there is none now. The pool asks again whenever it has room. */
export type RunSource<Order> = () => Order | undefined;

export function sourceOf<Order>(orders: Iterable<Order>): RunSource<Order> {
  const iterator = orders[Symbol.iterator]();
  return () => iterator.next().value as Order | undefined;
}

/** Whatever carries out the orders. */
export interface Executor<Order, Answer> {
  /** How many orders may be under way at once. It changes as a queue's workers come and go. */
  readonly width: number;
  /** How many orders may be under way or wait to be taken. Default: no limit. */
  readonly aheadMax?: number;
  make(order: Order): Promise<Answer>;
  /** Ends the orders under way, after an error. */
  stop(): void;
}

interface Job<Order, Answer> {
  readonly order: Order;
  readonly answer: Promise<Answer>;
}

type Take<Order, Answer> = (answer: Answer, order: Order) => void | Promise<void>;

export class RunPool<Order, Answer> {
  private readonly source: RunSource<Order>;
  private readonly executor: Executor<Order, Answer>;
  /** The jobs whose answers nobody has taken, in the order of the source. */
  private readonly untaken = new Set<Job<Order, Answer>>();
  private readonly underWay = new Set<Promise<unknown>>();
  private readonly failure = new AbortController();
  private isClosed = false;

  constructor(source: RunSource<Order>, executor: Executor<Order, Answer>) {
    this.source = source;
    this.executor = executor;
  }

  /**
   * Passes each answer to `take`, in the order of the source, until the source is empty. If `take` or an
   * order throws, the error is rethrown after all begun work has ended.
   */
  inOrder(take: Take<Order, Answer>): Promise<void> {
    return this.drain(([first]) => Promise.resolve(first), take);
  }

  /** Like `inOrder`, but an answer does not wait for an earlier one. */
  asReady(take: Take<Order, Answer>): Promise<void> {
    const firstReady = (jobs: Iterable<Job<Order, Answer>>) =>
      Promise.race([...jobs].map((job) => job.answer.then(() => job)));
    return this.drain(firstReady, take);
  }

  /**
   * For a caller that goes through the runs by itself: forgets the orders that it has passed, and returns
   * the first of the others.
   */
  skip(isPassed: (order: Order) => boolean): Job<Order, Answer> | undefined {
    for (const job of this.untaken) if (isPassed(job.order)) this.untaken.delete(job);
    this.fill();
    const [first] = this.untaken;
    return first;
  }

  /** Begins no further order. */
  close(): void {
    this.isClosed = true;
  }

  private async drain(
    pick: (jobs: Iterable<Job<Order, Answer>>) => Promise<Job<Order, Answer>>,
    take: Take<Order, Answer>,
  ): Promise<void> {
    try {
      for (this.fill(); this.untaken.size > 0; this.fill()) {
        const job = await pick(this.untaken);
        const answer = await job.answer;
        if (this.failure.signal.aborted) break;
        this.untaken.delete(job);
        await take(answer, job.order);
      }
    } catch (error) {
      this.fail(error);
    }
    this.close();
    await Promise.all(this.underWay);
    this.failure.signal.throwIfAborted();
  }

  private fill(): void {
    const { executor, untaken, underWay } = this;
    const hasRoom = (): boolean =>
      underWay.size < executor.width && untaken.size < (executor.aheadMax ?? Infinity);
    while (!this.isClosed && (untaken.size === 0 || hasRoom())) {
      const order = this.source();
      if (order === undefined) return;
      this.begin(order);
    }
  }

  private begin(order: Order): void {
    const answer = this.executor.make(order);
    const settle = (): void => {
      this.underWay.delete(settled);
      // A caller that waits for this answer sees it first, because it may end the source.
      setImmediate(() => this.fill());
    };
    const settled = answer.then(settle, (error: unknown) => {
      this.fail(error);
      settle();
    });
    this.underWay.add(settled);
    this.untaken.add({ order, answer });
  }

  private fail(error: unknown): void {
    if (this.failure.signal.aborted) return;
    this.failure.abort(error);
    this.close();
    this.executor.stop();
  }
}
