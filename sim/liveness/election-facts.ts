// Diagnoses why a stalled cluster has no leader. The resulting facts tell different bugs apart.

import type { NodeId } from '../../core/index.ts';
import { hasMajority, mayVote } from '../common/majority.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { couldLead, hasMoreUpToDateLog, wouldSupport } from './electable.ts';
import { hasNoElectionActivity } from './timing-requirement.ts';
import type { RecentTraffic } from './traffic.ts';

/** Two facts about a cluster without a leader: how the election is stuck, and why. */
export function electionFacts(
  world: World,
  live: readonly SimulatedHost[],
  traffic: RecentTraffic,
): string[] {
  const electable = live.filter((host) => couldLead(host, live));
  if (electable.length === 0) return ['no-node-can-win', whyNoNodeCanWin(world, live)];
  if (!hasNoElectionActivity(world, electable))
    return ['possible-winner-loses', whyPossibleWinnersLose(electable, live, traffic)];
  const isLeaving = !electable.some((host) => isVoterInConfigurationOf(host, host.id));
  return ['possible-winner-does-not-campaign', isLeaving ? 'its-removal-is-open' : 'it-is-a-voter'];
}

/**
 * The fact that says why no node can win. It describes the committed voter with the best log that comes
 * closest to winning.
 */
function whyNoNodeCanWin({ checker }: World, live: readonly SimulatedHost[]): string {
  const { configuration, index } = checker.committedConfiguration;
  if (configuration.voters.length === 0) return 'no-voters-left';
  const voters = live.filter(({ id }) => mayVote(configuration, id));
  const best = voters.filter((voter) => !voters.some((other) => hasMoreUpToDateLog(other, voter)));
  if (best.every(({ core }) => (core?.configurationIndex ?? 0) >= index))
    return 'members-are-known';
  const willing = best.filter((voter) => isVoterInConfigurationOf(voter, voter.id));
  if (willing.length === 0) return 'new-voter-does-not-know';
  const runs = (id: NodeId): boolean => live.some((host) => host.id === id);
  return willing.some((voter) => hasQuorum(voter, runs))
    ? 'needs-former-voter-that-is-ahead'
    : 'needs-voter-that-is-gone';
}

/** The fact that says why the nodes that could win keep losing. */
function whyPossibleWinnersLose(
  electable: readonly SimulatedHost[],
  live: readonly SimulatedHost[],
  traffic: RecentTraffic,
): string {
  const voters = electable.filter((host) => isVoterInConfigurationOf(host, host.id));
  if (voters.length === 0) return 'its-removal-is-open';
  const isKnown = (candidate: SimulatedHost): boolean =>
    hasQuorum(candidate, (id) => {
      const knows = live.some(
        (voter) => voter.id === id && isVoterInConfigurationOf(voter, candidate.id),
      );
      return knows && wouldSupport(id, candidate, live);
    });
  const isIgnored = ({ id, core }: SimulatedHost): boolean =>
    live.some((voter) => {
      const answers = traffic.count(voter.id, id, 'vote-response');
      const unanswered = traffic.count(id, voter.id, 'vote-request') - answers;
      // A candidate that is only a little behind reaches the voter's term now and then.
      if (answers > 0) return unanswered > 2;
      return unanswered > 0 && (voter.core?.currentTerm ?? 0) > (core?.currentTerm ?? 0);
    });
  if (voters.every(isIgnored)) return 'voter-in-later-term-ignores-it';
  if (!voters.some(isKnown)) return 'voter-does-not-know-it';
  const requests = voters.flatMap(({ id }) => traffic.from(id)).map(({ kind }) => kind);
  if (requests.includes('append-request')) return 'leaders-change';
  if (requests.includes('vote-request')) return 'lacks-votes';
  return requests.includes('pre-vote-request') ? 'lacks-pre-votes' : 'asks-no-voter';
}

function isVoterInConfigurationOf({ core }: SimulatedHost, id: NodeId): boolean {
  return core !== null && mayVote(core.configuration, id);
}

function hasQuorum({ core }: SimulatedHost, counts: (id: NodeId) => boolean): boolean {
  return core !== null && hasMajority(core.configuration, counts);
}
