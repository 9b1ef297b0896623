// The entry point of the worker that runs the simulator.

import type { Reply, Request } from './engine/protocol.ts';
import { service } from './engine/service.ts';

if (!('document' in (self as object))) self.onmessage = answer;

async function answer({ data: { id, method, parameters } }: MessageEvent<Request>): Promise<void> {
  const serve = service[method].bind(service) as (...given: readonly unknown[]) => Promise<unknown>;
  try {
    self.postMessage({ id, value: await serve(...parameters) } satisfies Reply);
  } catch (error) {
    self.postMessage({
      id,
      error: error instanceof Error ? error.message : String(error),
    } satisfies Reply);
  }
}
