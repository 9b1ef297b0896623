// Traces what a call into a node changed, by comparing the node's state before and after the call.

import { type Entry, type LogIndex, NOBODY, type RequestId } from '../../core/index.ts';
import { entryContentText, entryText } from '../common/text/describe-entry.ts';
import { endpointName, requestName } from '../common/endpoint.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { requestsOf } from '../common/packet.ts';
import type { Before } from '../node/before.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import type { ApplyOutcome, LogEnd, TraceChange } from './trace-change.ts';
import type { TraceLog } from './trace.ts';
import type { AdapterReport } from '../common/declared/model.ts';
import type { HostView } from '../state/view.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** Records changes of term, vote, role, log and commitIndex. `changedFrom` is 0 when the log is as it was. */
export function traceStateChanges(
  trace: TraceLog,
  host: HostView,
  core: NodeView,
  before: ReadOnly<Before>,
  changedFrom: LogIndex,
): void {
  const { currentTerm: term, votedFor: candidate } = core;
  if (term !== before.term) {
    const text = `enters term ${term}, from ${before.term}`;
    const keepsVote = candidate === before.votedFor && candidate !== NOBODY;
    trace.note(host.id, 'term', text, {
      kind: 'term',
      from: before.term,
      to: term,
      ...(keepsVote && { keepsVote }),
    });
  }
  if (candidate !== before.votedFor && candidate !== NOBODY) {
    const whom = candidate === host.id ? 'itself' : endpointName(candidate);
    // Some implementations store the winner in place of their vote.
    const isWinner =
      internalStateOf(core) === undefined &&
      trace.arrived?.kind !== 'vote-request' &&
      candidate !== host.id &&
      candidate === core.leaderId;
    const text = isWinner
      ? `stores ${whom} as its vote of term ${term}`
      : `votes for ${whom} in term ${term}`;
    trace.note(host.id, 'vote', text, { kind: 'vote', candidate, term });
  }
  if (core.role.kind !== before.role) {
    const { kind: to } = core.role;
    const text = `becomes ${to} in term ${term}${whyFollowerText(before, core)}`;
    trace.note(host.id, 'role', text, { kind: 'role', from: before.role, to, term });
  }
  if (changedFrom > 0) traceLogChange(trace, host, core, before, changedFrom);
  if (core.commitIndex !== before.commitIndex) traceCommit(trace, host, core, before);
}

/**
 * Why a node became a follower, as the end of a sentence. Empty if its states before and after do not show why.
 */
function whyFollowerText(before: ReadOnly<Before>, core: NodeView): string {
  const { role, currentTerm, leaderId } = core;
  if (role.kind !== 'follower') return '';
  // Some implementations go on naming the leader of an earlier term.
  const isCurrent = internalStateOf(core) !== undefined || leaderId !== before.leaderId;
  if (leaderId !== NOBODY && isCurrent) return `: ${endpointName(leaderId)} leads it`;
  return currentTerm > before.term ? `: it is higher than ${before.term}` : '';
}

function traceCommit(
  trace: TraceLog,
  host: HostView,
  core: NodeView,
  before: ReadOnly<Before>,
): void {
  const { commitIndex: from } = before;
  const { commitIndex: to } = core;
  trace.record({
    kind: 'commit',
    node: host.id,
    text: `commits up to ${to}, from ${from}`,
    requests: requestsAfter(core, from, to),
    change: { kind: 'commit', from, to },
  });
}

/** The requests of a node's entries after `from`, up to `to`. */
export function requestsAfter(
  { log }: NodeView,
  from: LogIndex,
  to: LogIndex,
): readonly RequestId[] {
  const entries: Entry[] = [];
  for (let index = Math.max(from, log.baseIndex) + 1; index <= to; index++) {
    const entry = log.entryAt(index);
    if (entry !== undefined) entries.push(entry);
  }
  return requestsOf(entries);
}

/** Where a node's log ends. */
export function logEnd({ log }: NodeView): LogEnd {
  return { index: log.lastIndex, term: log.lastTerm };
}

function traceLogChange(
  trace: TraceLog,
  host: HostView,
  core: NodeView,
  before: ReadOnly<Before>,
  changedFrom: LogIndex,
): void {
  if (changedFrom <= before.lastIndex) {
    const text = `cuts its log off from index ${changedFrom}; it ended at ${before.lastIndex}`;
    const end = { index: changedFrom - 1, term: core.log.termAt(changedFrom - 1) ?? 0 };
    trace.note(host.id, 'truncate', text, {
      kind: 'truncate',
      from: changedFrom,
      to: before.lastIndex,
      end,
    });
  }
  const proposed = core.role.kind === 'leader';
  for (let index = changedFrom; index <= core.log.lastIndex; index++) {
    const entry = core.log.entryAt(index);
    if (entry === undefined) continue;
    trace.record({
      kind: 'append',
      node: host.id,
      text: `appends ${entryText(entry)}`,
      request: entry.request,
      change: {
        kind: 'append',
        index,
        term: entry.term,
        proposed,
        entry: entry.kind,
        content: entryContentText(entry),
      },
    });
  }
}

/**
 * Traces a node's start. A first start with an empty disk is left out, unless the adapter does not report
 * writes.
 */
export function traceStart(
  trace: TraceLog,
  host: HostView,
  core: NodeView,
  unreported: readonly AdapterReport[],
): void {
  const { role, currentTerm: term, votedFor, commitIndex } = core;
  const end = logEnd(core);
  const isFirst = host.life.incarnation === 1;
  const hasStatus = !unreported.includes('status');
  if (isFirst && term === 0 && end.index === 0 && !host.hasOpaqueDisk) return;
  const entries = end.index === 1 ? '1 entry' : `${end.index} entries`;
  const change: TraceChange = {
    kind: 'start',
    role: role.kind,
    term,
    votedFor,
    end,
    commitIndex,
    log: logShape(core),
    ...(host.hasOpaqueDisk && { unreported }),
  };
  const text = `starts${hasStatus ? ` in term ${term}` : ''}${host.hasOpaqueDisk ? '' : ` with ${entries}`}`;
  trace.note(host.id, isFirst ? 'note' : 'fault', text, change);
}

function logShape({ log }: NodeView): { base: LogIndex; terms: LogEnd[] } {
  const terms: LogEnd[] = [];
  for (let index = log.baseIndex + 1; index <= log.lastIndex; index++) {
    const term = log.termAt(index) ?? 0;
    if (index === log.lastIndex || log.termAt(index + 1) !== term) terms.push({ index, term });
  }
  return { base: log.baseIndex, terms };
}

/** Classifies the result of applying an entry. A command that succeeded without an effect was a duplicate. */
export function outcomeOf(entry: Entry, result: ApplyResult, hadEffect: boolean): ApplyOutcome {
  if (result.outcome !== 'done') return result.outcome;
  return entry.kind === 'command' && !hadEffect ? 'again' : 'done';
}

/** Why an applied entry had no effect, as the end of a sentence. Empty if it took effect. */
export function outcomeText(request: RequestId, outcome: ApplyOutcome, value = ''): string {
  switch (outcome) {
    case 'done':
      return '';
    case 'again':
      return `, without effect: ${requestName(request)} was done before`;
    case 'mismatch':
      return `, without effect: the value is ${value === '' ? 'unset' : value}`;
    case 'expired':
      return ', without effect: its session is over';
  }
}
