import type { LogIndex, NodeId, VoteRequest } from '../../../core/index.ts';
import { positionName } from '../../common/endpoint.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../node/before.ts';
import {
  deferForNewerLeader,
  STORING_NEWER_TERM_EXEMPTION,
  termAfterPendingWrites,
} from '../facts/elections/hidden-terms.ts';
import { hasStoredEntry } from '../facts/replication/disks.ts';
import { logText } from '../facts/replication/logs.ts';
import { type Breach, type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

export const leaderReplacesEntries = rule({
  property: 'leader-append-only',
  code: 'leader-replaces-entries',
  headline: 'Leader overwrites its own log',
  evidence: 'convention',
  paperReliesOnIt: true,
  isActIf: 'it replaces an entry that a follower has stored and acknowledged to it',
  says: 'A leader only appends to its log.',
  source: 'paper Figure 3',
  reports: ['status', 'writes'],
  exemptions: {
    'during-write': STORING_NEWER_TERM_EXEMPTION,
  },
  on: {
    overwriting(check, host, node, before, from) {
      if (!ledTermBeforeCall(node, before)) return;
      const { id, currentTerm: term } = node;
      const breach = replacedLogBreach(host, node, before, from);
      const deferred = { id, term, code: 'leader-replaces-entries', breach };
      if (termAfterPendingWrites(check, host) > term && deferForNewerLeader(check, deferred))
        return check.exempt('during-write');
      const isUnsafe = wasReplicated(check, host, node, from);
      check.fail(id, { ...breach, ...(isUnsafe && { evidence: 'act' }) });
    },
    // A node that has just won may have lost the entries before its victory. So this check runs after
    // `entryRemoved`, whose rules report first.
    overwritten(check, host, node, before, from) {
      const { role, log, currentTerm } = node;
      // During one write, a follower may accept an earlier leader's entries and then win. It did not replace
      // those entries as a leader.
      const leads = role.kind === 'leader' && (log.termAt(from) ?? Infinity) >= currentTerm;
      // If the node's RequestVote did not advertise the old entries, the node lost them before it led.
      const claimed = check.ledger.shortClaims.get(host.id);
      const wereLost = claimed?.term === currentTerm && claimed.lastLogIndex < from;
      if (leads && !ledTermBeforeCall(node, before) && !wereLost)
        check.fail(host.id, replacedLogBreach(host, node, before, from));
    },
  },
});

export const leaderDropsClaimedEntry = rule({
  property: 'leader-append-only',
  code: 'leader-drops-claimed-entry',
  headline: 'Leader drops an entry that it campaigned with',
  evidence: 'act',
  actFormOf: ['leader-replaces-entries', 'claims-better-log'],
  says: 'A leader keeps the log that its RequestVote advertised.',
  source: 'paper 5.4.1',
  // By candidate: its last RequestVote since it started.
  state: () => ({ requests: new Map<NodeId, VoteRequest>() }),
  on: {
    requestsVote({ state }, { id }, request) {
      state.requests.set(id, request);
    },
    crashing({ state }, { id }) {
      state.requests.delete(id);
    },
    becameLeader(check, host, term) {
      const request = check.state.requests.get(host.id);
      const log = host.core?.log;
      if (request?.term !== term || log === undefined) return;
      const { lastLogIndex: index, lastLogTerm } = request;
      if (index <= log.baseIndex || log.holds(index, lastLogTerm)) return;
      const entry = positionName(index, lastLogTerm);
      check.fail(host.id, {
        about: { index, term },
        message: `${host.name} asked for the votes of term ${term} with a log up to ${entry}, but leads without that entry`,
        expected: `entry ${entry} in its log`,
        observed: logText(host, index),
      });
    },
  },
});

/**
 * Whether a follower has stored and acknowledged the entry that a leader replaces by one of its own. A leader
 * may take back an entry that has never left it, as after a failed write. And an entry of a later term shows
 * only that its status is late.
 */
function wasReplicated(
  { world: { nodes, evidence } }: Check,
  host: HostView,
  { id, currentTerm, log }: NodeView,
  index: LogIndex,
): boolean {
  const replaced = host.disk.writtenAt(index);
  if (replaced === undefined || log.termAt(index) !== currentTerm) return false;
  return nodes.some(
    (peer) =>
      peer !== host &&
      hasStoredEntry(peer, replaced) &&
      evidence.acknowledgedIn(id, currentTerm, peer.id) >= index,
  );
}

function ledTermBeforeCall({ currentTerm }: NodeView, { role, term }: ReadOnly<Before>): boolean {
  return role === 'leader' && term === currentTerm;
}

function replacedLogBreach(
  { name }: HostView,
  { currentTerm: term }: NodeView,
  before: ReadOnly<Before>,
  index: LogIndex,
): Breach {
  return {
    about: { index, term },
    message: `${name}, leader of term ${term}, replaces its log from index ${index}`,
    expected: `nothing at or below index ${before.lastIndex} changes`,
    observed: `the log changes from index ${index}`,
  };
}
