import { endpointName, faults, type SimulatedHost } from '../../sim/index.ts';
import { eachNode, explainRole } from '../scope/each-node.ts';
import type { Why } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import { nodes, oneOf, optional, statement } from './building-blocks.ts';

export const resume = statement({
  family: 'nodes',
  syntax: ['resume', { nodes }, { order: optional(oneOf('in any order')) }],
  help: 'Resumes paused nodes. Their queued messages arrive in the next tick.',
  options: {
    'in any order': 'interleaves the messages of different senders',
  },
  example: 'pause 1\nresume 1',
  also: {
    'resume/unpause/unfreeze/continue/thaw NODES | NODES resume~': 'resume NODES',
  },
  effect: 'no-fault',
  act: ({ nodes, order }, run) =>
    eachNode(
      nodes,
      run,
      'is paused',
      (id) => (order === null ? faults.resume : faults.resumeInAnyOrder)(run.world, id),
      (host) => whyNotPaused(host, run),
    ),
});

function whyNotPaused(host: SimulatedHost, { world }: Run): Why {
  if (host.core === null) return explainRole(world, host);
  return [`${endpointName(host.id)} was not paused; pause it first: \`pause ${host.id}\``];
}
