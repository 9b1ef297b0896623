import { configurationText } from '../../common/text/describe-requests.ts';
import { isFounder } from '../../common/declared/design.ts';
import { endpointNames } from '../../common/endpoint.ts';
import { hasMajority } from '../../common/majority.ts';
import { otherQuorumDetails } from '../facts/causes.ts';
import { DEPOSED_DURING_WRITE } from '../facts/claim.ts';
import { quorumFacts } from '../facts/replication/commits.ts';
import { LATE_LEADER_EXEMPTION } from '../facts/elections/leaders.ts';
import { falseLeaderBreach } from '../facts/elections/false-leaders.ts';
import { rule } from '../rule.ts';

export const tooFewVotes = rule({
  property: 'elected-by-quorum',
  code: 'too-few-votes',
  headline: 'Leader elected without a quorum',
  evidence: 'act',
  says: 'A quorum of a leader’s newest configuration has voted for it.',
  source: 'paper 5.2, 6',
  reports: ['status', 'messages'],
  exemptions: {
    'during-write': DEPOSED_DURING_WRITE,
    'late-leader': LATE_LEADER_EXEMPTION,
    founder: {
      when: 'the adapter declares `founder`, and the first voter with the lowest id leads term 1',
      still: 'that term has no other leader, and every later term needs votes',
    },
  },
  on: {
    votesCounted(check, host, _node, { term, configuration, voted, hasQuorum }) {
      const { id, name } = host;
      if (hasMajority(configuration, (voter) => voter === id || voted(voter))) return;
      if (hasQuorum) return check.exempt('late-leader');
      const { about } = check.world.raft;
      if (term === 1 && isFounder(about, id, host.identity.initialConfiguration))
        return check.exempt('founder');
      if (check.ledger.claim.putOff()) return check.exempt('during-write');
      const pretence = falseLeaderBreach(check.world, host, term, 'no quorum has voted for it');
      if (pretence !== undefined) return check.fail(id, { ...pretence, about: { term } });
      const voters = new Set([...configuration.voters, ...configuration.outgoing]);
      check.fail(id, {
        facts: quorumFacts(configuration, [...check.world.nodes.keys()].filter(voted)),
        details: [
          ...otherQuorumDetails(check.ledger, host, (voter) => voter === id || voted(voter)),
          ...check.ledger.causes.ofCount(id, term),
        ],
        about: { term },
        message: `${name} leads term ${term} without the votes of a quorum of ${configurationText(configuration)}`,
        expected: `votes of a quorum of ${configurationText(configuration)}`,
        observed: `votes of ${endpointNames([...voters].filter(voted))}`,
      });
    },
  },
});
