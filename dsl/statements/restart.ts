import { endpointName, faults, type SimulatedHost } from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import { numberOf } from '../scope/scope.ts';
import { after, count, flag, nodes, optional, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { blockedStartProbes } from '../probes/substitutes/of-starts.ts';

export const restart = statement({
  family: 'nodes',
  injects: ['crashes'],
  syntax: [
    'restart',
    { nodes },
    { isShorter: flag('with shorter log') },
    { after: optional(after('after', count('the delay'))) },
  ],
  help: 'Starts crashed nodes from their disks.',
  options: {
    'with shorter log': 'starts a node although its disk has lost entries',
    'after N': 'waits N ticks, while the test continues',
  },
  example: 'crash 0\nrestart 0 after 30',
  also: {
    'restart/revive/start/recover (follower | it/them)': rejectWithChoices(
      'only a node that is up has a role',
      { 'restart crashed': 'for all that are down' },
    ),
    'recover NODES': rejectWithChoices(
      '`recover` makes survivors a new cluster, and `restart` starts a node that has crashed',
      { 'restart NODES': '', 'recover NODES as voters': 'if a majority is lost for good' },
    ),
    '(restart/revive/start | bring back/up | power on) NODES | bring NODES back/up [up] | NODES (restart~/recover~ | come~ back [up] | is/are restarted)':
      'restart NODES',
    'restart/revive/start/recover NODES after/in/within TIME': 'restart NODES after TIME',
    '(reboot/bounce | crash and restart) IDS': 'crash IDS\nrestart IDS',
    // A crashed node has no role, so `restart leader` would match nothing. Use a timed crash instead.
    '(reboot/bounce | crash and restart) NODES': 'crash NODES for 1',
    'restart IDS (with [an] empty/wiped/fresh/new disk | without [its] disk/data)':
      'wipe IDS\nrestart IDS',
    'restart NODES from/with [its/their] disk~/snapshot~/log~/storage/data': 'restart NODES',
  },
  effect: 'no-fault',
  substitutes: ({ nodes, after }, run) => blockedStartProbes(nodes, after, run),
  act: ({ nodes, isShorter, after }, run) => {
    const delay = after === null ? 0 : numberOf(after, run);
    const start = (id: number): boolean => faults.restart(run.world, id, delay);
    if (isShorter !== true) return eachNode(nodes, run, 'is down', start, whyRunning);
    const startShorter = (id: number): boolean => faults.acceptLoss(run.world, id) && start(id);
    return eachNode(nodes, run, 'is down and has lost entries', startShorter, whyNoLoss);
  },
});

function whyNoLoss(host: SimulatedHost): readonly string[] {
  if (host.core !== null) return whyRunning(host);
  return [
    `the disk of ${host.name} has lost nothing; write \`disk ${host.id} loses 1 entry\` first`,
  ];
}

function whyRunning({ id, life }: SimulatedHost): readonly string[] {
  if (life.condition === 'absent')
    return [
      `${endpointName(id)} has not joined the cluster; \`add ${id}\` starts it, and makes it a voter`,
    ];
  const state =
    life.incarnation > 1 ? `has been running since tick ${life.since}` : 'never crashed';
  return [
    `${endpointName(id)} ${state}; crash it first: \`crash ${id}\`, or write \`restart crashed\``,
  ];
}
