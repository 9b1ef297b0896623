import { endpointName } from '../../common/endpoint.ts';
import { isSoleVoter, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import { rule } from '../rule.ts';

export const voteRestartsNoTimer = rule({
  property: 'no-disruption',
  code: 'vote-restarts-no-timer',
  headline: 'Node campaigns too soon after voting',
  evidence: 'convention',
  says: 'Granting a vote resets the election timer.',
  source: 'paper Figure 2',
  reports: ['status', 'messages'],
  // A library that takes no timeouts from its host may watch only its leader, and have no such timer.
  needs: ['timeouts'],
  waivers: ['hurried'],
  on: {
    followerTimedOut(check, server, node, { votedAt, mayHurry }) {
      if (votedAt === undefined || !isEarly(server, node, votedAt)) return;
      if (mayHurry) return check.waive('hurried');
      const { id, name, ownTicks, options } = server;
      check.fail(id, {
        about: { term: check.world.before.term },
        message: `${name} campaigns before the shortest election timeout has passed since its vote`,
        expected: `it waits for at least ${options.electionTimeoutTicksMin} ticks`,
        observed: `it granted a vote that was asked for ${ownTicks - votedAt} of its ticks earlier`,
      });
    },
  },
});

export const timesOutEarly = rule({
  property: 'no-disruption',
  code: 'times-out-early',
  headline: 'Follower times out too early',
  evidence: 'convention',
  says: 'A follower waits a full election timeout for a leader that is a voter.',
  source: 'paper 5.2',
  reports: ['status', 'messages'],
  waivers: ['hurried'],
  on: {
    followerTimedOut(check, server, node, { leader, acceptedAt, mayHurry }) {
      if (
        acceptedAt < 0 ||
        !isEarly(server, node, acceptedAt) ||
        !mayVote(node.configuration, leader)
      )
        return;
      if (mayHurry) return check.waive('hurried');
      const { id, name, ownTicks, options } = server;
      check.fail(id, {
        facts: node.configurationIndex > node.commitIndex ? ['change-is-open'] : [],
        about: { nodes: [leader] },
        message: `${name} gives up its leader ${endpointName(leader)} before the shortest election timeout has passed`,
        expected: `it waits for at least ${options.electionTimeoutTicksMin} ticks`,
        observed: `it accepted a request of its leader ${ownTicks - acceptedAt} of its ticks earlier`,
      });
    },
  },
});

/** A library's clock may have moved within the tick in which the request arrived. A sole voter waits for nobody. */
function isEarly(
  { id, ownTicks, options }: Server,
  { configuration }: NodeView,
  since: number,
): boolean {
  return ownTicks - since + 1 < options.electionTimeoutTicksMin && !isSoleVoter(configuration, id);
}
