import type { NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { hasMajority } from '../../common/majority.ts';
import { supportText } from '../facts/report-texts.ts';
import { rule } from '../rule.ts';
import { TOLD_TO_CAMPAIGN_EXEMPTION } from '../facts/elections/orders.ts';

export const tooFewPreVotes = rule({
  property: 'no-disruption',
  code: 'too-few-pre-votes',
  headline: 'Election without a quorum of pre-votes',
  evidence: 'convention',
  says: 'A pre-candidate raises its term only with a quorum of pre-votes.',
  source: 'thesis 9.6',
  reports: ['status', 'messages'],
  exemptions: {
    hurried: TOLD_TO_CAMPAIGN_EXEMPTION,
    // A legal run of five nodes, in a library that counts late pre-votes:
    //
    // 1. n0 wins a pre-vote without n3, whose grant is delayed, and begins to write term 1.
    // 2. n0 starts another pre-vote. The requests wait for that write.
    // 3. n3's grant arrives, and n0 counts it for the new round, which no message has shown yet.
    // 4. The requests leave, and n1 grants one. With n1 and n3, n0 has a quorum and enters term 2.
    'during-write': {
      when: 'pre-votes arrived during the write that held back the node’s requests, so its round may have begun before them',
      still: 'those and the later pre-votes are a quorum',
    },
  },
  on: {
    preVoteEnded(check, { id, name }, { currentTerm: term, configuration }) {
      const { evidence, before, nodes } = check.world;
      const voters = evidence.preVotersOf(id, term);
      const hasGranted = (voter: NodeId): boolean => voter === id || voters.includes(voter);
      if ([configuration, before.configuration].some((one) => hasMajority(one, hasGranted))) return;
      if (check.ledger.orders.openTo(id).some(({ skipsPreVote }) => skipsPreVote))
        return check.exempt('hurried');
      const early = evidence.earlyPreVotersOf(id, term);
      if (hasMajority(configuration, (voter) => hasGranted(voter) || early.includes(voter)))
        return check.exempt('during-write');
      const peers = [...nodes.keys()].filter((peer) => peer !== id && hasGranted(peer));
      check.fail(id, {
        about: { term },
        message: `${name} raises its term to ${term} without the pre-votes of a quorum`,
        expected: `pre-votes of a quorum of ${configurationText(configuration)}`,
        observed: supportText('pre-votes', peers),
      });
    },
  },
});
