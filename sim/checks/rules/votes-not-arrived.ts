import type { NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import { otherQuorumDetails } from '../facts/causes.ts';
import { supportText } from '../facts/report-texts.ts';
import { LATE_LEADER_EXEMPTION } from '../facts/elections/leaders.ts';
import { rule } from '../rule.ts';

export const votesNotArrived = rule({
  property: 'elected-by-quorum',
  code: 'votes-not-arrived',
  headline: 'Leader takes over before its votes arrive',
  evidence: 'act',
  says: 'A candidate leads only once a quorum of votes has arrived.',
  source: 'paper 5.2',
  reports: ['status', 'messages'],
  exemptions: { 'late-leader': LATE_LEADER_EXEMPTION },
  on: {
    votesCounted(check, host, _node, { term, configurations, configuration, hasQuorum }) {
      const { id, name } = host;
      const { evidence, nodes } = check.ledger.world;
      // `too-few-votes` reports votes that were never sent.
      if (!hasQuorum || evidence === undefined) return;
      const hasArrived = (voter: NodeId): boolean =>
        voter === id || evidence.hasVoteArrived(id, term, voter);
      if (hasMajority(configuration, hasArrived)) return;
      if (configurations.some((one) => hasMajority(one, hasArrived)))
        return check.exempt('late-leader');
      const peers = [...nodes.keys()].filter((peer) => peer !== id && hasArrived(peer));
      check.fail(id, {
        facts: mayVote(configuration, id) ? [] : ['non-voter-leads'],
        details: [
          ...otherQuorumDetails(check.ledger, host, hasArrived),
          ...check.ledger.causes.ofCount(id, term),
        ],
        about: { term },
        message: `${name} leads term ${term} before the votes of a quorum have reached it`,
        expected: `votes of a quorum of ${configurationText(configuration)}`,
        observed: supportText('votes', peers),
      });
    },
  },
});
