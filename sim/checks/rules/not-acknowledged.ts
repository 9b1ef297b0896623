// A leader may count only the acknowledgements that have reached it in its own term. The disks may hold
// more, but it cannot know that.

import type { LogIndex, NodeId, Term } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { positionName } from '../../common/endpoint.ts';
import { mayVote, commitQuorumTestOf } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import {
  OTHER_QUORUM_EXEMPTIONS,
  recordQuorumExemptions,
} from '../facts/replication/commit-quorums.ts';
import type { CommitToVerify } from '../facts/replication/commits.ts';
import type { Ledger } from '../facts/ledger.ts';
import { electableWithoutEntry } from '../facts/elections/rivals.ts';
import { supportText } from '../facts/report-texts.ts';
import { rule } from '../rule.ts';

export const notAcknowledged = rule({
  property: 'commit-durability',
  code: 'not-acknowledged',
  headline: 'Commit before a quorum has acknowledged',
  evidence: 'convention',
  paperReliesOnIt: true,
  says: 'A leader commits only what a quorum has acknowledged.',
  source: 'paper 5.3',
  exemptions: {
    ...OTHER_QUORUM_EXEMPTIONS,
    'earlier-term': {
      when: 'a commit shows only after the leader’s term has ended',
      still: 'a quorum’s acknowledgements reached the node within one term',
    },
  },
  on: {
    commitInDoubt(check, host, node, commit) {
      const { id, name } = host;
      const tally = tallyAcknowledgements(check.ledger, node, commit);
      const {
        entry,
        configurations: [configuration],
      } = commit;
      const { index } = entry;
      if (tally === undefined || !commit.byLeader) return;
      const { currentTerm: term } = node;
      const counted = tally.terms.find((each) => tally.isCounted(each, index));
      if (counted !== undefined) {
        if (counted !== term) check.exempt('earlier-term');
        return recordQuorumExemptions(check, host, commit, (peer) =>
          tally.has(peer, counted, index),
        );
      }
      const arrived = [...check.world.nodes.keys()].filter(
        (peer) => peer !== id && tally.has(peer, term, index),
      );
      check.fail(id, {
        facts: arrived.some((peer) => !mayVote(configuration, peer))
          ? ['non-voter-acknowledged']
          : [],
        about: { index, term },
        message: `${name} commits ${positionName(index, entry.term)} in term ${term} before a quorum has acknowledged it`,
        expected: `acknowledgements of a quorum of ${configurationText(configuration)}`,
        observed: supportText('acknowledgements', arrived),
      });
    },
  },
});

export const earlierTermCounted = rule({
  property: 'leader-completeness',
  code: 'earlier-term-counted',
  headline: 'Unsafe commit of an earlier term’s entry',
  evidence: 'act',
  says: 'A leader commits an earlier term’s entry only with an entry of its own term.',
  source: 'paper 5.4.2, Figure 8',
  reports: ['status', 'writes'],
  exemptions: {
    // A legal run, in a library whose leaders append no no-op:
    //
    // 1. n0 replicates entry 1@1 to all voters, but gets no acknowledgement.
    // 2. n1 wins term 2, and every voter acknowledges 1@1 to it.
    // 3. n1 commits 1@1 without an entry of term 2. Unlike in Figure 8, no voter has a conflicting entry.
    'on-all-voters': {
      when: 'every voter has the entry, so no leader can replace it',
      still: 'every voter has acknowledged it',
    },
  },
  on: {
    commitInDoubt(check, { id, name }, node, commit) {
      const tally = tallyAcknowledgements(check.ledger, node, commit);
      const { entry, configurations, isStored } = commit;
      const { index } = entry;
      const term = tally?.terms.find((each) => tally.isCounted(each, index));
      if (tally === undefined || tally.isSound) return;
      // If no quorum has acknowledged the entry, go by the disks alone. `not-acknowledged` checks the
      // responses.
      const has = (peer: NodeId): boolean =>
        isStored(peer) && (term === undefined || tally.has(peer, term, index));
      if (configurations.some(({ voters, outgoing }) => [...voters, ...outgoing].every(has)))
        return term === undefined ? undefined : check.exempt('on-all-voters');
      const position = positionName(index, entry.term);
      const rival = electableWithoutEntry(check.world.nodes, isStored, true).find(
        ({ host }) => host.disk.readableTerm > entry.term,
      )?.host;
      // No quorum has acknowledged the entry. If conventions fail the run, `not-acknowledged` has reported
      // that.
      if (term === undefined) {
        if (rival === undefined || check.ledger.claim.isTrusted) return;
        return check.fail(id, {
          about: { nodes: [rival.id], index },
          message: `${name} commits ${position}, but ${rival.name} can still be elected without it`,
          expected: 'every node that can be elected has the entry',
          observed: `the log of ${rival.name} ends in term ${rival.disk.readableTerm}, so a quorum would vote for it`,
        });
      }
      check.fail(id, {
        // The commit is proven unsafe only if the disks show a node that could win without the entry.
        ...(rival === undefined && { evidence: 'convention' }),
        about: { index, term },
        message: `${name} commits ${position} in term ${term}, although no quorum has acknowledged an entry of that term`,
        expected:
          'an entry of an earlier term is committed only together with one of the leader’s own',
        observed: `it counts the copies of ${position}, which a later leader may still replace`,
      });
    },
  },
});

/**
 * The acknowledgements that a leader may have counted for a commit. Undefined unless a quorum has the entry
 * on disk.
 */
function tallyAcknowledgements(
  { world: { evidence, raft } }: Ledger,
  node: NodeView,
  { entry, configurations, isStored, isDurable }: CommitToVerify,
) {
  if (!isDurable || evidence === undefined) return undefined;
  const { id } = node;
  const has = (peer: NodeId, term: Term, upTo: LogIndex): boolean =>
    peer === id ? isStored(id) : evidence.acknowledgedIn(id, term, peer) >= upTo;
  const isCounted = (term: Term, upTo: LogIndex): boolean =>
    configurations.some((one) =>
      commitQuorumTestOf(raft.about)(one, (peer) => has(peer, term, upTo)),
    );
  // Earlier terms count too, because a write may hide a commit until the node no longer leads.
  const terms = [node.currentTerm, ...evidence.termsOf(id)].filter((term) => term >= entry.term);
  // The commit is sound if a quorum has also acknowledged an entry of the leader's own term (paper 5.4.2).
  const isSound = terms.some((term) => isCounted(term, firstOfTerm(node, term, entry.index)));
  return { terms, isSound, has, isCounted };
}

/** The first entry of a term from `from` on; Infinity if the log has none. */
function firstOfTerm({ log }: NodeView, term: Term, from: LogIndex): LogIndex {
  for (let index = from; index <= log.lastIndex; index++) {
    if (log.termAt(index) === term) return index;
  }
  return Infinity;
}
