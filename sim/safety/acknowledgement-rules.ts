// A leader may count only the acknowledgements that have reached it in its own term. The disks may
// hold more, but it cannot know that.

import type { Configuration, Entry, LogIndex, NodeId, Term } from '../../core/index.ts';
import { configurationText } from '../common/describe-requests.ts';
import { endpointName, endpointNames, positionName } from '../common/endpoint.ts';
import { mayVote, quorumOf } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Server } from '../server/server.ts';
import type { History } from '../checks/facts/ledger.ts';

/** An entry that a leader commits, which is on enough disks. */
export interface Commit {
  readonly entry: Entry;
  /** By any of which the leader may have counted. The first is the most likely one. */
  readonly configurations: readonly Configuration[];
  readonly isStored: (id: NodeId) => boolean;
}

/**
 * A quorum has acknowledged the entry, and one of the leader's own term (5.4.2). An entry that all
 * voters have needs no later one, because no node can be elected without it.
 */
export function checkCounted(
  history: History,
  server: Server,
  node: NodeView,
  { entry, configurations, isStored }: Commit,
): void {
  const { evidence, raft } = history.world;
  if (evidence === undefined) return;
  const { id, name } = server;
  const { index } = entry;
  const isQuorum = quorumOf(raft.about);
  const has = (term: Term, upTo: LogIndex) => (peer: NodeId) =>
    peer === id ? isStored(id) : evidence.acknowledgedIn(id, term, peer) >= upTo;
  const isCounted = (term: Term, upTo: LogIndex): boolean =>
    configurations.some((one) => isQuorum(one, has(term, upTo)));
  // A write may have hidden the commit until the node no longer leads.
  const terms = [node.currentTerm, ...evidence.termsOf(id)].filter((term) => term >= entry.term);
  if (terms.some((term) => isCounted(term, firstOfTerm(node, term, index)))) return;

  const [configuration] = configurations;
  const counted = terms.find((term) => isCounted(term, index));
  const term = counted ?? node.currentTerm;
  const commits = `${name} commits ${positionName(index, entry.term)} in term ${term}`;
  const peers = [...history.world.nodes.keys()].filter((peer) => peer !== id);
  if (counted === undefined) {
    const arrived = peers.filter(has(term, index));
    const hasOthers = arrived.some((peer) => !mayVote(configuration, peer));
    history.report('commit-durability', id, {
      rule: 'not-acknowledged',
      facts: hasOthers ? ['non-voter-acknowledged'] : [],
      about: { index, term },
      message: `${commits} before a quorum has acknowledged it`,
      expected: `acknowledgements of a quorum of ${configurationText(configuration)}`,
      observed: `it has those of ${endpointNames(arrived)}`,
    });
    return;
  }
  if (configurations.some(({ voters, outgoing }) => [...voters, ...outgoing].every(isStored)))
    return;
  history.report('leader-completeness', id, {
    rule: 'earlier-term-counted',
    about: { index, term },
    message: `${commits}, although no quorum has acknowledged an entry of that term`,
    expected: 'an entry of an earlier term is committed only together with one of the leader’s own',
    observed: `it counts the copies of ${positionName(index, entry.term)}, which a later leader may still replace`,
  });
}

/** The first entry of a term from `from` on; Infinity if the log has none. */
function firstOfTerm({ log }: NodeView, term: Term, from: LogIndex): LogIndex {
  for (let index = from; index <= log.lastIndex; index++) {
    if (log.termAt(index) === term) return index;
  }
  return Infinity;
}

/** Beyond what is committed, a leader's matchIndex of a peer is no more than that has acknowledged. */
export function checkMatch(
  history: History,
  { id, name }: Server,
  term: Term,
  peer: NodeId,
  match: LogIndex,
): void {
  const acknowledged = history.world.evidence?.acknowledgedIn(id, term, peer) ?? match;
  if (match <= acknowledged || match <= history.committedIndex) return;
  history.report('replication-progress', id, {
    rule: 'match-not-acknowledged',
    about: { nodes: [peer], index: match, term },
    message: `${name}’s matchIndex of ${endpointName(peer)} is ${match}, which ${endpointName(peer)} has not acknowledged in term ${term}`,
    expected: `a matchIndex of at most ${acknowledged}`,
    observed: `matchIndex ${match}`,
  });
}

/** A follower keeps what it has acknowledged for as long as that leader may count on it. */
export function checkKept(
  history: History,
  { id, name }: Server,
  { currentTerm: term }: NodeView,
  removed: LogIndex,
  facts: readonly string[] = [],
): void {
  const promised = history.promisedIndex[id];
  if (history.promisedTerm[id] !== term || removed > promised) return;
  history.promisedIndex[id] = removed - 1;
  history.report('durable-promises', id, {
    rule: 'acknowledged-entry-removed',
    facts,
    about: { index: removed, term },
    message: `${name} removes entry ${removed} in term ${term}, although it has acknowledged it to the leader of that term`,
    expected: `its log keeps the entries up to ${promised}`,
    observed: `they are gone from index ${removed} on`,
  });
}
