// An election that a lost membership change blocks. With the voters {0 1 2} and the learner n3:
//   1. n0 appends the promotion of n3, and is cut off before it replicates that entry.
//   2. n1 is elected, replicates its no-op only to n3, and dies.
//   3. n0 needs the vote of n3, whose log is newer. n2 needs the vote of n0, whose log is longer.

import { hasRejoinedSince } from '../checks/facts/elections/rivals.ts';
import { hasMajority, mayVote } from '../common/majority.ts';
import { configurationText } from '../common/text/describe-requests.ts';
import type { World } from '../world/world.ts';
import { couldLead, hasMoreUpToDateLog, liveHosts, wouldSupport } from './electable.ts';

interface BlockedElection {
  readonly reason: string;
  /**
   * False if the change counts on nodes that were wiped, and whose ids others have taken over.
   */
  readonly hasQuorum: boolean;
}

/**
 * Finds a node that could win under the committed configuration, but whose log has an uncommitted
 * change (thesis 4.1), under which it needs a voter with a newer log. Only nodes that are not
 * running could replace the change. Undefined if any running node could lead.
 */
export function blockedElection(world: World): BlockedElection | undefined {
  const live = liveHosts(world);
  if (live.some((host) => couldLead(host, live))) return undefined;
  const committed = world.checker.committedConfiguration;
  const { voters, outgoing } = committed.configuration;
  const isWhole = [...voters, ...outgoing].every((id) => live.some((host) => host.id === id));
  if (isWhole) return undefined;
  for (const host of live) {
    const newest = host.observed.configurations.at(-1);
    if (newest === undefined || newest.index <= committed.index) continue;
    if (!mayVote(committed.configuration, host.id)) continue;
    if (!hasMajority(committed.configuration, (id) => wouldSupport(id, host, live))) continue;
    const refuser = live.find(
      (other) => mayVote(newest.configuration, other.id) && hasMoreUpToDateLog(other, host),
    );
    if (refuser === undefined) continue;
    const members = configurationText(newest.configuration);
    return {
      reason: `${host.name} needs votes from the configuration ${members} of its entry ${newest.index}, which is not committed, but the log of ${refuser.name} is newer`,
      hasQuorum: hasMajority(newest.configuration, (id) =>
        live.some((voter) => voter.id === id && !hasRejoinedSince(voter, newest.index)),
      ),
    };
  }
  return undefined;
}
