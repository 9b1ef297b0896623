// Report texts that several rules share: for a lost write, a stale read, and an incomplete quorum.

import type { LogIndex, NodeId, RequestId } from '../../../core/index.ts';
import { endpointName, endpointNames } from '../../common/endpoint.ts';
import { isSameRequest } from '../../common/packet.ts';
import type { HistoryOperation } from '../../linearizability/index.ts';
import type { Breach } from '../rule.ts';
import type { Ledger } from './ledger.ts';
import type { CheckedWorld } from '../checked-world.ts';

type HeadlineAndStory = Pick<Breach, 'headline' | 'story'>;

/**
 * A client's request as an operation of the linearizability check, with the ids and ticks that a report
 * needs.
 */
export interface HistoryRequest {
  readonly operation: HistoryOperation;
  readonly request: RequestId;
  readonly sentAt: number;
  /** The node that answered the request, and the tick; null while the request is open. */
  readonly answer: { readonly by: NodeId; readonly tick: number } | null;
}

/** The report's sentence on which peers have given a node their votes or acknowledgements. */
export function supportText(what: string, peers: readonly NodeId[]): string {
  if (peers.length === 0) return `it has no ${what} from other nodes`;
  return `of the other nodes, it has ${what} only from ${endpointNames(peers)}`;
}

/**
 * The headline "Lost write" if the committed entry at `index` is a command. Empty for a no-op or a
 * configuration.
 */
export function lostWriteHeadline({ committed, seen }: Ledger, index: LogIndex): HeadlineAndStory {
  const chain = committed.at(index)?.chain;
  const entry = chain === undefined ? undefined : seen.withChain(index, chain)?.entry;
  return entry?.kind === 'command' ? { headline: 'Lost write' } : {};
}

/**
 * The headline and summary "Stale read" if a non-linearizable window ends with a write, followed by a read of
 * an older value. Otherwise empty.
 */
export function staleReadHeadline(
  world: CheckedWorld,
  window: readonly HistoryRequest[],
): HeadlineAndStory {
  const [write, read] = window.slice(-2);
  if (window.length < 2 || write.answer === null || read.answer === null) return {};
  const { call, outcome, returnedAt, invokedAt } = write.operation;
  const key = write.operation.key ?? 'the register';
  const { result } = read.operation;
  const did = call.kind === 'write' ? `${key} = ${call.value ?? '""'}` : `the deletion of ${key}`;
  const isUpdate = (call.kind === 'write' || call.kind === 'delete') && outcome === 'ok';
  const isLater = read.operation.call.kind === 'read' && returnedAt < read.operation.invokedAt;
  const earlier = window.slice(0, -2).map(({ operation }) => operation);
  const wasThere =
    result === null ||
    earlier.some(({ call: old }) => old.kind === 'write' && old.value === result);
  if (!isUpdate || !isLater || !wasThere || earlier.some((old) => old.returnedAt > invokedAt))
    return {};
  const first = leaderTermAt(world, write);
  const second = leaderTermAt(world, read);
  const still = first !== undefined && second !== undefined && second < first ? 'still ' : '';
  const writer = `${endpointName(write.answer.by)}${first === undefined ? '' : `, leader of term ${first},`}`;
  const reader = `${endpointName(read.answer.by)}${second === undefined ? '' : `, ${still}leader of term ${second},`}`;
  return {
    headline: 'Stale read',
    story: `${writer} acknowledged ${did}. Then ${reader} answered that ${key} is ${result ?? 'unset'}.`,
  };
}

/** The term that a node led as it answered a request. Undefined if it did not lead, or no trace shows it. */
function leaderTermAt(
  { trace }: CheckedWorld,
  { request, answer }: HistoryRequest,
): number | undefined {
  let term: number | undefined;
  for (const { node, kind, change, message } of trace?.events ?? []) {
    if (node !== answer?.by) continue;
    if (change?.kind === 'role') term = change.to === 'leader' ? change.term : undefined;
    else if (change?.kind === 'start') term = undefined;
    else if (kind === 'send' && message?.kind === 'client-response' && message.answer.ok) {
      if (isSameRequest(message.request, request)) return term;
    }
  }
  return undefined;
}
