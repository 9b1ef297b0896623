// Requests of clients, and the answers that statements wait for.

import type { Ask } from '../../core/client/index.ts';
import {
  clientOf,
  decodeCommand,
  isUntidy,
  submit,
  Unsupported,
  type World,
} from '../../sim/index.ts';
import { quoted } from '../syntax/operands.ts';
import type { NumberOperand, Operand } from '../syntax/ast.ts';
import { noMatchProblem } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import { nodesOf, numberOf } from '../scope/scope.ts';

/** The fields that all client statements share: the client, the node to ask, and whether to follow redirects. */
export interface ClientRequestFields {
  readonly client: NumberOperand;
  readonly to: Operand | null;
  readonly redirects: boolean;
}

/**
 * Skips a test whose value would reach a server in a tidier form than its line says.
 * Errors: throws `Unsupported`.
 */
export function requireValueAsWritten(value: string, { world }: Run): void {
  const { server } = world.raft.about;
  if (server === undefined) return;
  if (isUntidy(value) && server.anyValues !== true)
    throw new Unsupported(
      `its adapter has \`anyValues\` off, so it cannot be sent ${quoted(value)}`,
    );
  // The text that identifies a write comes first in the stored value.
  if (!/^\S/.test(value))
    throw new Unsupported('a server cannot be sent a value that is empty or begins with a space');
}

/** Queues a client request. Returns a problem if its target matches no node. */
export function submitClientRequest(
  request: ClientRequestFields,
  run: Run,
  asked: Ask,
  isPinned = false,
): Problem | undefined {
  const { world } = run;
  const client = numberOf(request.client, run);
  const to = request.to === null ? null : nodesOf(request.to, run)[0];
  if (request.to !== null && to === undefined) return noMatchProblem(request.to, run);
  if (asked.kind === 'command') {
    const command = decodeCommand(asked.command);
    if (command.kind === 'write' || command.kind === 'value')
      requireValueAsWritten(command.value, run);
  }
  const operation = { ask: asked, to: to ?? null, redirects: request.redirects };
  submit(world, client, isPinned ? { ...operation, isPinned } : operation);
  run.outcome.noteRequest(client, run.place);
  return undefined;
}

/** Locates the future outcome of a request: it will be at `ended + position` in the client's `ended` list. */
export interface AwaitedResponse {
  readonly client: number;
  /** How many of the client's requests had ended when this one was made. */
  readonly ended: number;
  /** How many more of the client's requests will end before this one. */
  readonly position: number;
  readonly since: number;
  /** The log index of the committed configuration when the request was made. */
  readonly configuration: number;
}

/** Locates the outcome of the client's next request, which ends after all queued ones unless it is a retry. */
export function locateNextResponse(client: number, world: World, isRetry = false): AwaitedResponse {
  const { ended, outstanding, queue } = clientOf(world, client);
  const running = outstanding === null ? 0 : 1;
  const position = running + (isRetry ? 0 : queue.length);
  const configuration = world.checker.committedConfiguration.index;
  return { client, ended: ended.length, position, configuration, since: world.now };
}
