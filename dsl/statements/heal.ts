import { faults, FUTURE_NODES } from '../../sim/index.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { faultTargetsOfEach } from '../scope/scope.ts';
import { list, optionalList, linkEndOperand, statement } from './building-blocks.ts';
import { undoCuts, linksAround } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

export const heal = statement({
  family: 'network',
  syntax: ['heal', { nodes: optionalList(list(linkEndOperand)) }],
  help: 'Restores all links that were cut.',
  options: { 'NODE …': 'only the links of these nodes' },
  example: 'heal 0 1',
  also: {
    'heal/reconnect/restore/repair/unpartition/mend [all] [network/partition~/link~/cluster]':
      'heal',
    '(remove/end/clear/stop [all] [network] partition~) | network/partition heal~ | network/partition is healed':
      'heal',
    'heal/reconnect/unisolate/rejoin NODES [to/with OTHERS] | NODES reconnect~ | connect NODE':
      'heal NODES NODE',
    'heal/restore/reconnect/connect/uncut/unblock [link~] [between] NODE [->/<->/-/to/and] NODE2':
      rejectWithChoices('`heal` restores all links of a node, and not single ones', {
        'heal NODE2': '',
        heal: 'for the whole network',
      }),
  },
  changes: ({ nodes }, run) => {
    const ends = faultTargetsOfEach(nodes, run).flat();
    const { network } = run.world;
    const later = [...linksAround([FUTURE_NODES], run), ...network.cutLinks()];
    const links = [...network.everCut(), ...later].filter(
      ({ from, to }) => nodes.length === 0 || ends.includes(from) || ends.includes(to),
    );
    return undoCuts(links, run);
  },
  effect: 'no-fault',
  act: ({ nodes }, run) => {
    const ends = faultTargetsOfEach(nodes, run).flat();
    faults.heal(run.world, nodes.length === 0 ? null : ends);
    return unmatchedSelectorProblem(nodes, run);
  },
});
