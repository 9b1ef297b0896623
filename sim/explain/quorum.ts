// Finds the current configuration, and explains why no quorum of it is running.

import { type Configuration, majorityOf, type NodeId } from '../../core/index.ts';
import { isJoint, mayVote } from '../common/majority.ts';
import { isRunning } from '../node/simulated-host.ts';
import { nodeObstacle } from './links.ts';
import { clause, type Reason } from './reason.ts';
import type { RunningHostView } from './seen.ts';
import type { VoterGroup } from './wording.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** The groups of voters that each need a quorum. */
export function voterGroupsOf(configuration: Configuration): readonly VoterGroup[] {
  const { voters, outgoing } = configuration;
  if (!isJoint(configuration)) return [{ voters, half: null }];
  return [
    { voters: outgoing, half: 'old' },
    { voters, half: 'new' },
  ];
}

/** Why too few voters are running; undefined when a quorum is running. */
export function whyNoQuorum(
  world: CheckedWorld,
  configuration: Configuration,
  quorumOf: (voters: readonly NodeId[]) => number = majorityOf,
): Reason | undefined {
  // A node that a recovery left out is not part of this cluster.
  const running = world.nodes.map(
    ({ isLive, identity }) => isLive && identity.generation === world.generation,
  );
  for (const { voters, half } of voterGroupsOf(configuration)) {
    const absent = voters.filter((id) => !running[id]);
    const count = voters.length - absent.length;
    const needed = quorumOf(voters);
    if (count >= needed) continue;
    const idle = running.flatMap((runs, id) => (runs && !mayVote(configuration, id) ? id : []));
    const details = absent.map((id) => {
      const host = world.nodes.at(id);
      if (host === undefined) return clause('absent', [id]);
      return (host.isLive ? undefined : nodeObstacle(host)) ?? clause('left-out', [id]);
    });
    return [clause('no-quorum', [], { voters, half, count, needed, idle }), ...details];
  }
  return undefined;
}

/**
 * The configuration of the running node with the highest commitIndex, or else the committed one.
 */
export function newestConfiguration(world: CheckedWorld): Configuration {
  let best: RunningHostView | undefined;
  for (const host of world.nodes) {
    if (!isRunning(host) || host.core.configuration.voters.length === 0) continue;
    if (host.identity.generation !== world.generation) continue;
    if (best === undefined || host.core.commitIndex > best.core.commitIndex) best = host;
  }
  return best?.core.configuration ?? world.checker.committedConfiguration.configuration;
}
