import type { ConfigurationAt } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { endpointNames, positionName } from '../../common/endpoint.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import type { Server } from '../../server/server.ts';
import { rule } from '../rule.ts';

export const quorumsDoNotMeet = rule({
  property: 'commit-durability',
  code: 'quorums-do-not-meet',
  evidence: 'act',
  says: 'Half of the voters commit an entry only if no node without it can be elected by its own configuration.',
  source: 'paper 5.4.1',
  needs: ['half-quorums'],
  on: {
    commitInDoubt(check, server, _node, { entry, configurations, isStored, isDurable }) {
      if (!isDurable || configurations.some((one) => hasMajority(one, isStored))) return;
      // A disk that the test has damaged no longer shows what its node has acknowledged.
      const others = check.world.nodes.filter(
        ({ id, disk }) => !disk.wiped && !disk.isSpoilt && !isStored(id),
      );
      for (const rival of others) {
        const members = rival.configurations.findLast(({ index }) => index <= rival.disk.lastIndex);
        if (members === undefined || !mayVote(members.configuration, rival.id)) continue;
        const voters = others
          .filter((voter) => wouldVote(voter, rival, members))
          .map(({ id }) => id);
        const { configuration } = members;
        if (!voters.includes(rival.id) || !hasMajority(configuration, (id) => voters.includes(id)))
          continue;
        return check.fail(server.id, {
          about: { nodes: [rival.id], index: entry.index },
          message: `${server.name} commits ${positionName(entry.index, entry.term)} with half of its voters, but ${rival.name} can still be elected without it by ${configurationText(configuration)}`,
          expected: 'every quorum that can elect a leader has a node with the entry',
          observed: `it is on none of the disks of ${endpointNames(voters.filter((id) => mayVote(configuration, id)))}`,
        });
      }
    },
  },
});

/** Whether a candidate's log is as up to date as a voter's (5.4.1), and its members mean that voter. */
function wouldVote(
  { disk, options }: Server,
  candidate: Server,
  members: ConfigurationAt,
): boolean {
  if (options.memberAfterIndex > 0 && members.index <= options.memberAfterIndex) return false;
  const lead = candidate.disk.readableTerm - disk.readableTerm;
  return lead > 0 || (lead === 0 && candidate.disk.lastIndex >= disk.lastIndex);
}
