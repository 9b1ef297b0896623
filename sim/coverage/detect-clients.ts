// Detects the coverage points of clients: reads, answers, and retried or abandoned requests.
// Source: paper section 8; thesis chapter 6.

import type { Ended, Refusal } from '../../core/client/index.ts';
import type { Entry, Output } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { clientNumber } from '../common/endpoint.ts';
import type { ClientResponse } from '../common/packet.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import type { ObservedCall, DetectorContext } from './call.ts';
import type { SituationId } from './catalogue.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** Runs before a node handles a ReadIndex request that a follower has forwarded. */
export function coverForwardedRead({ reach }: DetectorContext, core: NodeView): void {
  reach(core.role.kind === 'leader' ? 'read-through-follower' : 'read-asked-of-former-leader');
}

/** Detects the coverage points of reads, after a call into a node. */
export function coverReads(call: ObservedCall): void {
  const { core, out, message, request, reach } = call;
  if (out.reads.count > 0) coverReadOutcomes(call, out);
  if (request?.ask.kind === 'read') coverStaleOrLeaseRead(call, request.ask.manner);
  const isAsked = request?.ask.kind === 'read' || message?.kind === 'read-request';
  const role = internalStateOf(core)?.role;
  if (!isAsked || role?.kind !== 'leader') return;
  // A negative read index means that the leader does not know the index yet.
  if ((role.reads.at(-1)?.readIndex ?? 0) < 0) reach('read-waits-for-first-commit');
}

function coverReadOutcomes(
  { core, before, reach }: ObservedCall,
  { reads }: ReadOnly<Output>,
): void {
  for (const outcome of reads) {
    if (
      outcome.ok &&
      outcome.readIndex > (internalStateOf(core)?.handedOutIndex ?? core.commitIndex)
    )
      reach('read-waits-for-apply');
    if (!outcome.ok && before.role === 'leader' && core.role.kind !== 'leader') {
      reach('read-fails-with-its-leader');
    }
  }
}

function coverStaleOrLeaseRead(call: ObservedCall, manner: 'index' | 'lease' | 'stale'): void {
  const { world, host, core, out, reach } = call;
  if (manner === 'stale') {
    const isBehind = host.machine.lastApplied < world.checker.committedIndex;
    if (isBehind) reach('stale-read-behind');
  } else if (manner === 'lease' && core.options.leaseReads && core.role.kind === 'leader') {
    reach(out.reads.count > 0 ? 'lease-read-at-once' : 'lease-run-out');
  }
}

/** The coverage point that each reason for a rejection reaches. */
const COVERAGE_POINT_BY_REJECTION: Readonly<Partial<Record<Refusal['reason'], SituationId>>> = {
  'transfer-in-progress': 'request-refused-in-transfer',
  'change-in-progress': 'change-refused-in-progress',
  'not-caught-up': 'promotion-refused',
  superseded: 'request-superseded',
  'session-expired': 'session-expired',
};

/** Detects late answers, rejections and redirects, before a client handles a response. */
export function coverClientResponse(
  { world, memory, reach }: DetectorContext,
  { to, request, answer }: ClientResponse,
): void {
  const outstanding = world.clients.get(clientNumber(to))?.outstanding;
  if (outstanding?.request.sequence !== request.sequence) reach('late-answer-ignored');
  if (answer.ok) return;
  const situation = COVERAGE_POINT_BY_REJECTION[answer.reason];
  if (situation !== undefined) reach(situation);
  if (answer.reason !== 'not-leader') return;
  if (answer.leader >= 0) reach('client-redirected');
  else if (memory.led.size > 0) reach('no-leader-known');
}

/** Detects a failed compare-and-set or a timeout when a client's request ends. */
export function coverRequestEnd(
  { memory, reach }: DetectorContext,
  { request, outcome }: Ended,
): void {
  if (outcome.status === 'error' && outcome.reason === 'cas-mismatch') reach('compare-fails');
  if (outcome.status !== 'unknown' || outcome.reason !== 'timed-out') return;
  reach('request-times-out');
  memory.givenUp.add(`${request.client}/${request.sequence}`);
}

/**
 * Detects deduplicated and abandoned requests when an entry is applied. `hadEffect`: the command was executed.
 */
export function coverAppliedEntry(
  { memory, reach }: DetectorContext,
  entry: Entry,
  result: ApplyResult,
  hadEffect: boolean,
): void {
  if (entry.kind !== 'command') return;
  if (result.outcome === 'done' && !hadEffect) reach('request-applied-once');
  if (!hadEffect || memory.givenUp.size === 0) return;
  const { client, sequence } = entry.request;
  if (memory.givenUp.has(`${client}/${sequence}`)) reach('effect-after-giving-up');
}
