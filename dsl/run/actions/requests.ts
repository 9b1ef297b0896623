// Requests of clients, and the answers that statements wait for.

import type { Ask } from '../../../core/client/index.ts';
import { clientOf, submit, type World } from '../../../sim/index.ts';
import type { NumberOperand, Operand } from '../../syntax/ast.ts';
import { noMatch } from './each-node.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../run.ts';
import { nodesOf, numberOf } from '../scope.ts';

/** What every request of a client says. */
export interface Request {
  readonly client: NumberOperand;
  readonly to: Operand | null;
  readonly redirects: boolean;
}

/** Queues what a client asks for. */
export function ask(request: Request, run: Run, asked: Ask, isPinned = false): Problem | undefined {
  const { world } = run;
  const client = numberOf(request.client, run);
  const to = request.to === null ? null : nodesOf(request.to, run)[0];
  if (request.to !== null && to === undefined) return noMatch(request.to, run);
  const operation = { ask: asked, to: to ?? null, redirects: request.redirects };
  submit(world, client, isPinned ? { ...operation, isPinned } : operation);
  run.outcome.noteRequest(client, run.place);
  return undefined;
}

/** Where the answer to a request will come that a client is about to make. */
export interface Awaited {
  readonly client: number;
  /** Requests of the client that have ended. */
  readonly ended: number;
  /** Position of the awaited one among those that end from now on, from 0. */
  readonly position: number;
  readonly since: number;
  /** The index of the committed configuration at that time. */
  readonly configuration: number;
}

/** Everything queued before ends first. A retried request goes ahead of the queue. */
export function nextAnswer(client: number, world: World, isRetry = false): Awaited {
  const { ended, outstanding, queue } = clientOf(world, client);
  const running = outstanding === null ? 0 : 1;
  const position = running + (isRetry ? 0 : queue.length);
  const configuration = world.checker.committedConfiguration.index;
  return { client, ended: ended.length, position, configuration, since: world.now };
}
