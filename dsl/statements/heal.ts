import { faults } from '../../sim/index.ts';
import { anyUnmatched } from '../run/each-node.ts';
import { endpointsOf } from '../run/scope.ts';
import { list, orNone, end, statement } from '../syntax/index.ts';
import { cuts } from '../run/changes.ts';

export const heal = statement({
  family: 'network',
  syntax: ['heal', { nodes: orNone(list(end)) }],
  help: 'Restores all links that were cut.',
  options: { 'NODE …': 'only the links of these nodes' },
  example: 'heal 0 1',
  changes: ({ nodes }, run) => {
    const ends = nodes.flatMap((node) => endpointsOf(node, run));
    const links = run.world.network
      .everCut()
      .filter(({ from, to }) => nodes.length === 0 || ends.includes(from) || ends.includes(to));
    return cuts(links, run);
  },
  act: ({ nodes }, run) => {
    const ends = nodes.flatMap((node) => endpointsOf(node, run));
    faults.heal(run.world, nodes.length === 0 ? null : ends);
    return anyUnmatched(nodes, run);
  },
});
