import { endpointName, operators } from '../../sim/index.ts';
import { oneNode, rejectionProblem } from '../scope/members.ts';
import { singleNodeOperand, statement } from './building-blocks.ts';
import { switchedSourceProbes } from '../probes/substitutes/of-peers.ts';

export const attach = statement({
  family: 'read-only peers',
  syntax: ['attach', { node: singleNodeOperand }, 'to', { to: singleNodeOperand }],
  help: 'Adds a read-only peer, which copies committed entries from another node.',
  example: 'attach 5 to 2',
  needs: () => ['read-only-peers'],
  brings: ({ node }) => [node],
  substitutes: ({ node, to }, run) => switchedSourceProbes(node, to, run),
  act: ({ node, to }, run) => {
    const source = oneNode(to, run);
    if (typeof source !== 'number') return source;
    const peer = oneNode(node, run);
    if (typeof peer !== 'number') return peer;
    if (source >= run.world.nodes.length)
      return rejectionProblem(source, 'to exist', 'it was never started');
    const outcome = operators.attach(run.world, peer, source);
    if (outcome.ok) return undefined;
    const feeder = endpointName(source);
    const reasons = {
      itself: 'it cannot feed itself',
      'is-a-member': 'it is a member, which the leader feeds; remove it first',
      down: 'it is down',
      loop: `it already feeds ${feeder}, directly or through others`,
    };
    return rejectionProblem(peer, `to be fed by ${feeder}`, reasons[outcome.reason]);
  },
});
