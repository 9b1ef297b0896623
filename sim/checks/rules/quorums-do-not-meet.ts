import { configurationText } from '../../common/text/describe-requests.ts';
import { endpointNames, positionName } from '../../common/endpoint.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import { electableWithoutEntry } from '../facts/elections/rivals.ts';
import { rule } from '../rule.ts';

export const quorumsDoNotMeet = rule({
  property: 'commit-durability',
  code: 'quorums-do-not-meet',
  headline: 'Commit by a quorum that an election can bypass',
  evidence: 'act',
  says: 'Half of the voters may commit an entry only if no node without it can win under its own configuration.',
  source: 'paper 5.4.1',
  needs: ['half-quorums'],
  on: {
    commitInDoubt(check, host, _node, { entry, configurations, isStored, isDurable }) {
      if (!isDurable || configurations.some((one) => hasMajority(one, isStored))) return;
      const rival = electableWithoutEntry(check.world.nodes, isStored).at(0);
      if (rival === undefined) return;
      const { configuration, voters } = rival;
      check.fail(host.id, {
        about: { nodes: [rival.host.id], index: entry.index },
        message: `${host.name} commits ${positionName(entry.index, entry.term)} with half of its voters, but ${rival.host.name} can still be elected without it by ${configurationText(configuration)}`,
        expected: 'every quorum that can elect a leader has a node with the entry',
        observed: `it is on none of the disks of ${endpointNames(voters.filter((id) => mayVote(configuration, id)))}`,
      });
    },
  },
});
