import { faults, isReported, mayVote, type SimulatedHost, type World } from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import { requireElection } from '../actions/founder.ts';
import { stickinessProbes } from '../probes/effects/on-campaigns.ts';
import type { Problem } from '../results/result.ts';
import { nodesOf, type Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { nodes, statement } from './building-blocks.ts';

/** How many maximum election timeouts `time out` may advance a clock. Some libraries first wait for a lease. */
const TIMEOUTS_MAX = 10;
const UNSEEN_PRE_VOTES =
  'if it asks for pre-votes as a follower, that shows only if the adapter names its messages, or gives it the role `pre-candidate` meanwhile';

export const timeOut = statement({
  family: 'nodes',
  syntax: ['time out', { nodes }],
  help: 'Advances only the clocks of these nodes, until each asks for votes or pre-votes.',
  example: 'time out 1',
  needs: () => ['status'],
  also: {
    'timeout/time-out NODES | NODES (time~ out) | expire/trigger/fire [election] timeout/timer of/on NODES':
      'time out NODES',
  },
  isBetweenEvents: false,
  effect: ({ nodes }, run) => stickinessProbes(nodes, run),
  act: ({ nodes }, run) => expireElectionTimers(nodes, run),
});

export const nominate = statement({
  family: 'nodes',
  syntax: ['nominate', { nodes }],
  help: 'Like `time out`, but also delivers the pre-votes, so that the nodes become candidates if their peers agree.',
  example: 'nominate 1 2',
  needs: () => ['messages'],
  isBetweenEvents: false,
  effect: 'at-once',
  act: ({ nodes }, run) => {
    const { world } = run;
    const ids = nodes.flatMap((selector) => nodesOf(selector, run));
    const problem = expireElectionTimers(nodes, run);
    const steps = [
      { kind: 'pre-vote-request', from: ids },
      { kind: 'pre-vote-response', to: ids },
    ] as const;
    for (const filter of steps) while (!world.halted && faults.deliverInTurn(world, filter));
    return problem;
  },
});

function expireElectionTimers(selectors: readonly Operand[], scope: Scope): Problem | undefined {
  const { world } = scope;
  let idle: Problem | undefined;
  const problem = eachNode(selectors, scope, 'runs and does not lead', (id) => {
    const host = world.node(id);
    requireElection(world, id);
    if (!host.isLive || host.state === 'leader') return false;
    const observed = advanceClockUntilCampaign(world, host);
    const { core, name } = host;
    // A node that is down or is no voter is right not to campaign.
    if (observed === undefined || core === null || !mayVote(core.configuration, id)) return true;
    const message = `${name} did not ask for votes or pre-votes: ${observed}`;
    const mayPollUnseen = host.options.preVote && !isReported(world.raft.about, 'messages');
    const why = mayPollUnseen ? { why: [UNSEEN_PRE_VOTES] } : {};
    idle ??= { message, expected: `${name} begins an election`, observed, ...why };
    return true;
  });
  return world.halted ? problem : (problem ?? idle);
}

/** Advances a node's clock until it starts an election. Returns undefined on success, or else what happened. */
function advanceClockUntilCampaign(world: World, host: SimulatedHost): string | undefined {
  const { about } = world.raft;
  const { disk, core, id } = host;
  const isCampaigning = (): boolean => host.state === 'pre-candidate' || host.state === 'candidate';
  // Watch pending writes too: with blocking storage, writing the new term is the first sign of a campaign.
  const campaignSigns = (): string =>
    [world.counts.voteRequests, core?.currentTerm, disk.pending.at(-1)?.term ?? disk.term].join();
  const before = campaignSigns();
  const wasCampaigning = isCampaigning();
  const most = TIMEOUTS_MAX * host.options.electionTimeoutTicksMax * (about.stepsPerTick ?? 1);
  for (let steps = 0; steps < most && !world.halted && host.core === core; steps += 1) {
    const sent = world.counts.lastMessageId;
    const writes = disk.pending.length;
    world.stepNode(id, most - steps);
    if (campaignSigns() !== before) return undefined;
    if (world.counts.lastMessageId === sent && disk.pending.length === writes) continue;
    // If the adapter reports no message kinds, go by the role. If it reports no role either, assume a
    // campaign.
    if (isCampaigning() && (!wasCampaigning || !isReported(about, 'messages'))) return undefined;
    if (!isReported(about, 'status')) return undefined;
    if (disk.pending.length <= writes || about.can.has('concurrent-writes')) continue;
    // The timer has started a write that blocks the node. If the adapter does not report what a write holds,
    // assume that it is the new term.
    if (!isReported(about, 'writes')) return undefined;
    break;
  }
  if (disk.pending.length > 0) return 'it waits for a write; let that end first, with `settle`';
  return `it is still a ${host.state} after ${TIMEOUTS_MAX} election timeouts`;
}
