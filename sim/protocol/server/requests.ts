// Translates client and operator requests into calls of the adapter's functions, and their answers back.

import { sanitizedLine } from '../../index.ts';
import type { Call } from '../messages.ts';
import type { KitOutput, ServerOperation } from '../schema/server.ts';
import { parseRequestId } from '../translate.ts';
import type { ServerMemoryTracker } from './memory.ts';
import { addNotice, type DerivedOutput } from './output.ts';
import {
  keyValueOperationOf,
  KEYLESS_COMMAND_PREFIX,
  decodeStoredValue,
  namesItsRequest,
} from './values.ts';

export type RequestCall = Call<'propose' | 'read' | 'change' | 'transfer' | 'snapshot'>;
export type KitAnswer = NonNullable<KitOutput['answers']>[number];

export interface PendingServerRequest {
  readonly call: RequestCall;
  readonly operation: ServerOperation;
  /** The node's commit index when the request arrived. */
  readonly commit: number;
}

/** The server operation that carries out a call, or a string with the reason to reject the call. */
export function serverOperationFor(
  call: RequestCall,
  memory: ServerMemoryTracker,
  anyValues: boolean | undefined,
): ServerOperation | string {
  switch (call.call) {
    case 'propose':
      return keyValueOperationOf(call.data, anyValues);
    case 'read':
      return { op: 'get', key: KEYLESS_COMMAND_PREFIX };
    case 'snapshot':
      return { op: 'snapshot' };
    case 'transfer':
      return { op: 'transfer', id: call.to };
    case 'change': {
      const { voters } = call.members;
      const current = memory.log.last.members.voters;
      const changed = [...voters, ...current].filter(
        (id) => voters.includes(id) !== current.includes(id),
      );
      if (changed.length !== 1) return 'the adapter’s `change` adds or removes exactly one voter';
      return { op: 'change', voters, id: changed[0], adds: voters.includes(changed[0]) };
    }
  }
}

/** Adds the server's answer to a read, a proposal or a change to `out`. Answers to other requests are ignored. */
export function addServerAnswer(
  { call, operation, commit: earlierCommit }: PendingServerRequest,
  answer: KitAnswer,
  { log, status, applied }: ServerMemoryTracker,
  out: DerivedOutput,
): void {
  const error = answer.error === undefined ? undefined : sanitizedLine(answer.error, 300);
  if (call.call === 'read') {
    if (error === undefined) (out.reads ??= []).push({ request: call.request, index: applied });
    else (out.failed ??= []).push({ call: 'read', request: call.request, why: error });
  }
  if (operation.op === 'change' && error === undefined) {
    const change = { node: operation.id, adds: operation.adds, after: earlierCommit };
    addNotice(out, { kind: 'change-confirmed', change });
  }
  if (call.call !== 'propose') return;
  const own = log.last.after(earlierCommit).find(({ entry }) => entry.data === call.data);
  const { index, term } = own ?? log.last.upTo(Math.max(status?.commit ?? 0, applied)) ?? log.last;
  const value = operation.op === 'get' ? decodeStoredValue(operation.key, answer.value ?? '') : '';
  (out.served ??= []).push({ request: parseRequestId(call.data), error, value, index, term });
  if (operation.op === 'put' && error === undefined && namesItsRequest(operation.value))
    (out.confirmed ??= []).push(call.data);
}
