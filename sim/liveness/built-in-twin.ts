// The timing requirement excuses a stall even under delays that many Rafts can bear. A new cluster of the
// built-in Raft with the same timing shows whether another Raft could have recovered.

import { setupProblems } from '../setup.ts';
import { World } from '../world.ts';

/** A cluster with the voters, timeouts and delays of a world. Undefined if the voters differ in their timing, or one is gone. */
export function builtInTwin(world: World): World | undefined {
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
  const { seed, edition } = world.setup;
  const setup = { nodes: voters.length, seed, edition, options: timings[0] };
  if (setupProblems(setup).length > 0) return undefined;
  const twin = new World(setup);
  twin.network.setLatency(world.network.latency);
  twin.settings.diskLatency = world.settings.diskLatency;
  return twin;
}
