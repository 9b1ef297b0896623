// Adjusts the client history of a whole server to the guarantees that its adapter declares.

import { isSentAsWritten } from '../../../common/declared/whole-server.ts';
import { requestName } from '../../../common/endpoint.ts';
import type { HistoryRequest } from '../report-texts.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/**
 * A local read may be stale. And without sessions, each attempt at a write is an operation of its own:
 *
 * 1. c1 sends `x = 1` to n0, hears nothing, and sends it again.
 * 2. The second attempt succeeds, and c2 then writes `x = 2`.
 * 3. The first attempt arrives late, and x is 1 again.
 */
export function withServerSemantics(
  world: CheckedWorld,
  all: readonly HistoryRequest[],
): readonly HistoryRequest[] {
  const { server } = world.raft.about;
  if (server === undefined) return all;
  return all.flatMap((asked) => {
    const { operation, request } = asked;
    if (operation.call.kind === 'read')
      return server.reads === 'local'
        ? { ...asked, operation: { ...operation, stale: true } }
        : asked;
    const { taken = 0, indexes = [] } = world.history.attempts.get(requestName(request)) ?? {};
    // If the entry does not name its request, every attempt may have taken effect.
    const { call } = operation;
    const isUnnamed =
      call.kind === 'delete' ||
      (call.kind === 'write' && isSentAsWritten(String(call.value), server.anyValues));
    const logged = isUnnamed ? Infinity : indexes.length;
    const effects = Math.min(taken, logged, server.sessions ? 1 : Infinity);
    const others = Math.max(0, operation.outcome === 'fail' ? effects : effects - 1);
    return [asked, ...Array.from({ length: others }, () => withUnknownOutcome(asked))];
  });
}

function withUnknownOutcome(asked: HistoryRequest): HistoryRequest {
  const operation = {
    ...asked.operation,
    outcome: 'unknown',
    returnedAt: Infinity,
    result: null,
  } as const;
  return { ...asked, operation, answer: null };
}
