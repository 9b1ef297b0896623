// The page's side of the simulator: calls to a worker, which is replaced if it stops answering.

import { type EngineWorker, startEngine } from '../common/host.ts';
import type { Reply, Request, Service } from './protocol.ts';

/** Seconds that a worker gets to answer, in addition to the time that it may compute. */
const GRACE_SECONDS = 20;

export class Engine {
  readonly bug: string | undefined;
  /** Seconds that a call may compute. */
  seconds = 0;
  private worker: Promise<EngineWorker> | null = null;
  private readonly waiting = new Map<number, (reply: Reply) => void>();
  private lastId = 0;

  constructor(bug: string | undefined) {
    this.bug = bug;
  }

  /** False if the simulator shares the thread of the page. */
  async hasWorker(): Promise<boolean> {
    return (await this.started()).isWorker;
  }

  /** Errors: rejects with a sentence for the user. */
  async call<Method extends keyof Service>(
    method: Method,
    ...parameters: Parameters<Service[Method]>
  ): Promise<Awaited<ReturnType<Service[Method]>>> {
    const { port } = await this.started();
    const id = (this.lastId += 1);
    const limit = setTimeout(() => this.close(), (this.seconds + GRACE_SECONDS) * 1000);
    const reply = await new Promise<Reply>((resolve) => {
      this.waiting.set(id, resolve);
      port.postMessage({ id, method, parameters } satisfies Request);
    });
    clearTimeout(limit);
    this.waiting.delete(id);
    if ('error' in reply) throw new Error(reply.error);
    return reply.value as Awaited<ReturnType<Service[Method]>>;
  }

  /** Ends the worker, and fails its calls. The next call starts a new one. */
  close(): void {
    this.worker?.then(
      (worker) => worker.terminate(),
      () => undefined,
    );
    this.worker = null;
    const error =
      'This is too much work for the viewer, so it was stopped. Make the scenario smaller, or download it and use `whitewater run`.';
    for (const [id, answer] of this.waiting) answer({ id, error });
  }

  private async started(): Promise<EngineWorker> {
    try {
      const worker = await (this.worker ??= startEngine(this.bug));
      worker.port.onmessage = ({ data }: MessageEvent<Reply>) => this.waiting.get(data.id)?.(data);
      return worker;
    } catch (error) {
      this.worker = null;
      throw error;
    }
  }
}
