import { faults } from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import { eachNodeUntilProblem } from '../scope/members.ts';
import { node, statement } from './building-blocks.ts';
import { neverTookEffect } from '../probes/probe.ts';
import { nodesOf } from '../scope/scope.ts';

export const reportUnreachable = statement({
  family: 'network',
  syntax: ['report', { peers: node }, 'unreachable to', { nodes: node }],
  help: 'Tells a node that a peer is unreachable, without cutting the link.',
  example: 'report 1 unreachable to 0',
  needs: () => ['unreachable-peers'],
  effect: ({ peers, nodes }, run) =>
    new Set([...nodesOf(peers, run), ...nodesOf(nodes, run)]).size > 1
      ? []
      : [{ on: {}, otherwise: () => neverTookEffect('a node is not its own peer') }],
  act: ({ peers, nodes }, run) =>
    eachNodeUntilProblem(peers, run, (peer) =>
      eachNode(
        [nodes],
        run,
        'runs',
        (id) => id === peer || faults.reportUnreachable(run.world, id, peer),
      ),
    ),
});
