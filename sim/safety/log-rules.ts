// The rules of logs: equal positions mean equal logs, leaders only append, and progress never
// decreases.

import type { Entry, LogIndex, NodeId } from '../../core/index.ts';
import { endpointName, positionName } from '../common/endpoint.ts';
import { mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Before } from '../server/before.ts';
import type { Server } from '../server/server.ts';
import { entryText } from '../common/describe-entry.ts';
import { checkMatch } from './acknowledgement-rules.ts';
import { checkRemoval } from './commit-rules.ts';
import type { History } from '../checks/facts/ledger.ts';
import { checkConfiguration } from './member-rules.ts';
import { chainAfter } from '../checks/facts/seen-entries.ts';

/** A log changed from `changedFrom` on. */
export function checkLogChange(
  history: History,
  server: Server,
  node: NodeView,
  before: Before,
  changedFrom: LogIndex,
): void {
  if (changedFrom <= before.lastIndex) {
    const ledBefore = before.role === 'leader' && before.term === node.currentTerm;
    // While it wrote, a follower may have taken entries of an earlier term and then won.
    const leads =
      node.role.kind === 'leader' && (node.log.termAt(changedFrom) ?? Infinity) >= node.currentTerm;
    if (ledBefore) reportReplacement(history, server, node, before, changedFrom);
    checkRemoval(history, server, node, before, changedFrom);
    // A new leader may have lost the entries before it won, so their removal is reported first. If
    // it asked for votes without them, it did, and not as a leader.
    const claimed = history.shortClaims.get(server.id);
    const wereLost = claimed?.term === node.currentTerm && claimed.lastLogIndex < changedFrom;
    if (leads && !ledBefore && !wereLost)
      reportReplacement(history, server, node, before, changedFrom);
  }
  checkEntries(history, server, node, changedFrom);
}

function reportReplacement(
  history: History,
  server: Server,
  { currentTerm: term }: NodeView,
  before: Before,
  index: LogIndex,
): void {
  history.report('leader-append-only', server.id, {
    rule: 'leader-replaces-entries',
    about: { index, term },
    message: `${server.name}, leader of term ${term}, replaces its log from index ${index}`,
    expected: `nothing at or below index ${before.lastIndex} changes`,
    observed: `the log changes from index ${index}`,
  });
}

/** Updates the hashes and configurations of a log, and compares it with all earlier logs. */
export function checkEntries(
  history: History,
  server: Server,
  node: NodeView,
  from: LogIndex,
): void {
  const { lastIndex } = node.log;
  const { configurations } = server;
  if (server.chain.length > lastIndex + 1) server.chain = server.chain.slice(0, lastIndex + 1);
  while (configurations.length > 1 && configurations[configurations.length - 1].index >= from) {
    configurations.pop();
  }
  let differs = false;
  for (let index = from; index <= lastIndex; index++) {
    const entry = node.log.entryAt(index);
    if (entry === undefined) continue;
    const previous = server.chain[index - 1];
    const known = history.seen.sharedChain(previous, entry);
    const chain = known ?? chainAfter(previous, entry);
    server.chain[index] = chain;
    const first = known ?? history.seen.chainFirstSeen(previous, entry, chain, server.id);
    if (first !== undefined && first !== chain && !differs) {
      differs = true;
      reportMismatch(history, server, node, entry);
    }
    if (entry.kind === 'configuration') {
      checkConfiguration(history, server, node, entry, first === undefined);
    }
  }
}

function reportMismatch(history: History, server: Server, node: NodeView, entry: Entry): void {
  const { log, role, configuration } = node;
  const first = history.seen.at(entry.index, entry.term);
  if (first === undefined) return;
  // Go back to where the two logs part.
  let [own, other] = [entry, first];
  while (other.previous !== server.chain[own.index - 1]) {
    const ownBefore = log.entryAt(own.index - 1);
    const otherBefore = history.seen.withChain(own.index - 1, other.previous);
    if (ownBefore === undefined || otherBefore === undefined) break;
    [own, other] = [ownBefore, otherBefore];
  }
  const position = positionName(entry.index, entry.term);
  const whose =
    first.by === server.id ? 'its own earlier log' : `the log of ${endpointName(first.by)}`;
  const [has, had] = [entryText(own), entryText(other.entry)];
  history.report('log-matching', server.id, {
    rule: own.term === other.entry.term ? 'position-reused' : 'earlier-entries-differ',
    facts: [
      ...(role.kind === 'leader' && first.by === server.id ? ['own-entry'] : []),
      ...(role.kind === 'leader' && !mayVote(configuration, server.id) ? ['non-voter-leads'] : []),
    ],
    about: { nodes: [first.by], index: own.index },
    message: `${server.name}’s log up to ${position} differs from ${whose}${has === had ? '' : `: it has \`${has}\` where that had \`${had}\``}`,
    expected: `the same entries in every log that holds ${position}`,
    observed: `the logs differ at ${has === had ? 'or below ' : ''}index ${own.index}`,
  });
}

/**
 * A node crashes. Its own entries that were not durable, sent or committed leave no trace, so it may
 * use their positions again if it leads the same term once more.
 */
export function forgetUnsent({ seen, sentEarly, committed }: History, { id, disk }: Server): void {
  for (const { index, term } of disk.pending.flatMap(({ entries }) => entries)) {
    const hasLeft = index <= (sentEarly.get(term) ?? 0) || committed.at(index)?.term === term;
    if (!hasLeft && seen.at(index, term)?.by === id) seen.forget(index, term);
  }
}

/** Within a term, a leader's matchIndex of a peer never decreases, and nextIndex is higher. */
export function checkProgress(
  history: History,
  server: Server,
  { role, currentTerm }: NodeView,
  before: Before,
  peer: NodeId,
): void {
  if (role.kind !== 'leader') return;
  const match = role.matchIndex[peer];
  // The leader no longer replicates to a node that was removed.
  if (match === undefined) return;
  const next = role.nextIndex[peer] ?? 1;
  if (match < before.matchIndex) {
    history.report('replication-progress', server.id, {
      rule: 'match-falls',
      about: { nodes: [peer], index: before.matchIndex },
      message: `${server.name}’s matchIndex of ${endpointName(peer)} falls from ${before.matchIndex} to ${match}`,
      expected: `a matchIndex of at least ${before.matchIndex}`,
      observed: `matchIndex ${match}`,
    });
  } else if (next <= match) {
    history.report('replication-progress', server.id, {
      rule: 'next-not-above-match',
      about: { nodes: [peer], index: next },
      message: `${server.name} would send ${endpointName(peer)} entry ${next}, which ${endpointName(peer)} acknowledged`,
      expected: `a nextIndex above its matchIndex of ${match}`,
      observed: `nextIndex ${next}`,
    });
  } else if (match > history.committedIndex) checkMatch(history, server, currentTerm, peer, match);
}
