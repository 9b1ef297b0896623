import { faults, type SimulatedHost } from '../../sim/index.ts';
import { requestOnNodes } from '../scope/each-node.ts';
import { requireElection } from '../actions/founder.ts';
import { rejectionProblem } from '../scope/members.ts';
import { stickinessProbes } from '../probes/effects/on-campaigns.ts';
import type { Problem } from '../results/result.ts';
import { flag, nodes, statement } from './building-blocks.ts';

export const campaign = statement({
  family: 'nodes',
  syntax: ['campaign', { nodes }, { force: flag('by force') }],
  help: 'Makes nodes start an election now.',
  options: { 'by force': 'skips pre-vote and leader stickiness' },
  example: 'campaign 1',
  also: {
    'campaign NODES [by] force | force campaign NODES': 'campaign NODES by force',
    'NODES (campaign~ | start~/call~ [an] election) | start/trigger/force [an] election on/at/from NODES':
      'campaign NODES',
  },
  needs: ({ force }) => (force ? ['campaign', 'forced-campaigns'] : ['campaign']),
  effect: ({ nodes }, run) => stickinessProbes(nodes, run),
  act: ({ nodes, force }, run) => {
    const { world } = run;
    let ignored: Problem | undefined;
    const start = (id: number): boolean => {
      requireElection(world, id);
      if (!faults.startCampaign(world, id, force ? { preVote: false, force } : {})) return false;
      const host = world.node(id);
      // A library with blocking storage may campaign only after its pending write, so it cannot be judged
      // yet.
      const isKnown =
        world.raft.about.can.has('concurrent-writes') || host.disk.pending.length === 0;
      if (isKnown && !world.halted) ignored ??= ignoredCampaignProblem(host);
      return true;
    };
    return (
      requestOnNodes(nodes, run, 'runs and does not lead', start, () => 'leads-already') ?? ignored
    );
  },
});

/** Returns a problem if a node that was told to campaign has not started an election. */
function ignoredCampaignProblem({ id, core }: SimulatedHost): Problem | undefined {
  if (core?.role.kind !== 'follower' && core?.role.kind !== 'read-only') return undefined;
  return core.configuration.voters.includes(id)
    ? rejectionProblem(id, 'to campaign', 'it remains a follower')
    : rejectionProblem(id, 'to campaign', 'it is not a voter', 'not-a-voter');
}
