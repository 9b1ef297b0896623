import type { NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { hasMajority } from '../../common/majority.ts';
import { newerCommittedConfigurationInLog } from '../facts/causes.ts';
import { rule } from '../rule.ts';

export const electedByOldMembers = rule({
  property: 'elected-by-quorum',
  code: 'elected-by-old-members',
  headline: 'Leader elected by an outdated configuration',
  evidence: 'act',
  says: 'A leader’s votes overlap every quorum of the newest committed configuration in its log, applied or not.',
  source: 'thesis 4.1',
  needs: ['members-on-apply'],
  exemptions: {
    'late-leader': {
      when: 'a leader shows itself only after its term, so it may have got that configuration since',
      still: 'its votes are a quorum of a configuration that it may have had then',
    },
  },
  on: {
    votesCounted(check, { id, name }, node, { term, voted, hasQuorum }) {
      const { configuration } = node;
      if (!hasQuorum) return;
      const newer = newerCommittedConfigurationInLog(check.ledger, node);
      const campaign = check.ledger.world.evidence?.campaignOf(id);
      const isKnown = campaign?.term === term && !campaign.pre;
      const isAbsent = (voter: NodeId): boolean =>
        voter !== id && !(isKnown ? campaign.everGranted[voter] : voted(voter));
      if (newer === undefined || !hasMajority(newer.configuration, isAbsent)) return;
      if (node.currentTerm !== term) return check.exempt('late-leader');
      check.fail(id, {
        facts: newer.index > node.commitIndex ? ['commit-unknown'] : [],
        about: { term, index: newer.index },
        message: `${name} is elected in term ${term} by ${configurationText(configuration)}, although entry ${newer.index} of its log has the configuration ${configurationText(newer.configuration)}`,
        expected: 'a node applies the changes that it knows to be committed before it campaigns',
        observed: `the nodes whose votes it lacks are a quorum of ${configurationText(newer.configuration)}`,
      });
    },
  },
});
