// A stall is exempt if delays break the timing requirement, although many Rafts cope with such delays. A new
// cluster of the built-in Raft with the same timing shows whether recovery was possible.

import { setupProblems } from '../world/setup-problems.ts';
import { World } from '../world/world.ts';

/**
 * A new cluster of the built-in Raft with a world's number of voters, timeouts and delays. Undefined if the
 * voters' timing options differ or are invalid for it, or if a voter is not running.
 */
export function builtInClusterWithSameTiming(world: World): World | undefined {
  const ids = world.checker.committedConfiguration.configuration.voters;
  const voters = ids.map((id) => world.node(id));
  const timings = voters.map(({ options }) => ({
    electionTimeoutTicksMin: options.electionTimeoutTicksMin,
    electionTimeoutTicksMax: options.electionTimeoutTicksMax,
    heartbeatTicks: options.heartbeatTicks,
    preVote: options.preVote,
    checkQuorum: options.checkQuorum,
  }));
  const areAlike = new Set(timings.map((one) => JSON.stringify(one))).size === 1;
  if (!areAlike || voters.some(({ isLive }) => !isLive)) return undefined;
  const { seed } = world.setup;
  const setup = { nodes: voters.length, seed, options: timings[0] };
  if (setupProblems(setup).length > 0) return undefined;
  const reference = new World(setup);
  reference.network.setLatency(world.network.latency);
  reference.changeSettings({ diskLatency: world.settings.diskLatency });
  return reference;
}
