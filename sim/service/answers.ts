// What the clients of a service have been told.

import type { Ended, Operation, Outcome } from '../../core/client/index.ts';
import type { RequestId } from '../../core/index.ts';
import { commandText } from '../common/command.ts';
import { isProbe } from '../common/endpoint.ts';
import type { ServiceWorld } from './service-world.ts';

/** How a command has ended for its client. `unknown`: it got no answer from the service. */
export interface WorkloadAnswer {
  readonly command: string;
  readonly outcome: 'done' | 'mismatch' | 'unknown';
  /** What `apply` or `rejects` returned. Empty if the outcome is unknown. */
  readonly value: string;
  /** The tick in which it ended. */
  readonly at: number;
}

/** A query that was answered. */
export interface WorkloadRead {
  readonly query: string;
  readonly value: string;
  readonly at: number;
}

/** What a client knows when it chooses its next request. */
export interface ClientKnowledge {
  /** The simulated time, in ticks. */
  readonly now: number;
  /** Its own commands that have ended, the oldest first. */
  readonly answers: readonly WorkloadAnswer[];
  /** Its own queries that were answered, the oldest first. */
  readonly reads: readonly WorkloadRead[];
}

/** A command that the client has repeated counts once, with its best answer. A damaged one does not count. */
export function answersOf({ clients, now, setup }: ServiceWorld, client: number): ClientKnowledge {
  const answers = new Map<number, WorkloadAnswer>();
  const reads: WorkloadRead[] = [];
  const all: readonly Ended[] = isProbe(client) ? [] : (clients.get(client)?.ended ?? []);
  for (const { request, operation, outcome, endedAt: at } of all) {
    const { ask } = operation;
    if (ask.kind === 'read' && outcome.status === 'ok')
      reads.push({ query: ask.query, value: outcome.value, at });
    const earlier = answers.get(request.sequence)?.outcome ?? 'unknown';
    if (ask.kind === 'command' && earlier === 'unknown')
      answers.set(request.sequence, { command: commandText(ask.command), ...told(outcome), at });
  }
  const isSound = ({ command }: WorkloadAnswer) => setup.service?.damaged.has(command) !== true;
  return { now, answers: [...answers.values()].filter(isSound), reads };
}

function told(outcome: Outcome): Pick<WorkloadAnswer, 'outcome' | 'value'> {
  if (outcome.status === 'ok') return { outcome: 'done', value: outcome.value };
  if (outcome.reason === 'cas-mismatch') return { outcome: 'mismatch', value: outcome.value };
  return { outcome: 'unknown', value: '' };
}

/**
 * The open request that has led to the last call of the state machine, unless several could have.
 * It may still be queued here, if a copy of the world has made that call.
 */
export function requestOfLastCall({ setup, clients }: ServiceWorld): RequestId | undefined {
  const text = setup.service?.lastCall?.text;
  const fits = ({ operation: { ask } }: { readonly operation: Operation }): boolean =>
    text === (ask.kind === 'command' ? commandText(ask.command) : ask.kind === 'read' && ask.query);
  const found = [...clients.values()].flatMap(({ number: client, outstanding, queue }) =>
    outstanding !== null && fits(outstanding)
      ? outstanding.request
      : queue.filter(fits).map(({ sequence }) => ({ client, sequence })),
  );
  return found.length === 1 ? found[0] : undefined;
}
