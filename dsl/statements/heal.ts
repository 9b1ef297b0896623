import { endpointNames, faults, FUTURE_NODES, type Link, directionsOf } from '../../sim/index.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { coveredLinks, eachLink } from '../scope/links.ts';
import { faultTargetsOfEach } from '../scope/scope.ts';
import { link, list, optionalList, linkEndOperand, statement } from './building-blocks.ts';
import { undoCuts, linksAround } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

const RESTORE = 'heal/restore/reconnect/connect/uncut/unblock [link~] [between]';
const NOTATION =
  'a link is healed with `heal`, and written `->` for one way and `<->` for both ways';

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

export const healLink = statement({
  family: 'network',
  syntax: ['heal', { link }],
  help: 'Restores a link one way or both ways. Other cuts stay.',
  example: 'heal 0 -> 1',
  also: {
    'heal END -> END2': 'heal END -> END2',
    'heal END <-> END2': 'heal END <-> END2',
    [`${RESTORE} NODE -> NODE2`]: rejectWithChoices(NOTATION, { 'heal NODE -> NODE2': '' }),
    [`${RESTORE} NODE [<->/-/to/and] NODE2`]: rejectWithChoices(NOTATION, {
      'heal NODE <-> NODE2': 'for both ways',
      'heal NODE -> NODE2': 'for one',
    }),
  },
  changes: ({ link }, run) => undoCuts(coveredLinks(link, run), run),
  effect: 'no-fault',
  act: ({ link }, run) => {
    const ends = faultTargetsOfEach([link.from, link.to], run);
    const links: Link[] = [];
    const problem = eachLink(link, run, (one) => links.push(...directionsOf(one)), ends);
    if (problem !== undefined) return problem;
    const [from, to] = ends.map((side) =>
      endpointNames(side.filter((end) => end !== FUTURE_NODES)),
    );
    return faults.healLinks(run.world, links, `the link ${from} ${link.way} ${to} is whole again`);
  },
});
