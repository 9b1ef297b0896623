import { endpointName, faults, type SimulatedHost, type StorageAccess } from '../../sim/index.ts';
import { actOnPresentAndFutureNodes, eachNode, futureNodesOf } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import type { Operand } from '../syntax/ast.ts';
import { numberOf, rangeOf, type Scope } from '../scope/scope.ts';
import {
  count,
  duration,
  flag,
  optional,
  node,
  oneOf,
  range,
  statement,
} from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { undoFailingDisk, undoDiskLatency, undoFullDisk, undoOnNodes } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { nodeFaultProbes, nextStartProbes } from '../probes/effects/on-nodes.ts';
import {
  storageErrorProbes,
  failingDiskProbes,
  syncErrorProbes,
} from '../probes/effects/on-storage.ts';

export const diskSlow = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['disk', { nodes: node }, 'slow', { ticks: range('the time of a write') }, { duration }],
  help: 'Sets how many ticks a write takes to become durable.',
  options: DURATION_HELP,
  example: 'disk 0 slow 5..10',
  also: {
    '(slow [down] disk [of/on] GROUP | disk [of/on] GROUP [is] slow) [by/to] SPAN [FOR]':
      'disk GROUP slow SPAN FOR',
    'slow [down] disk [of/on] GROUP | disk [of/on] GROUP [is] slow': rejectWithChoices(
      'say how many ticks a write takes',
      { 'disk GROUP slow 10': '' },
    ),
    'set GROUP [OF] (disk [.] latency/delay | disklatency/diskdelay) to/= SPAN':
      'disk GROUP slow SPAN',
  },
  changes: ({ nodes }, run) => undoOnNodes([nodes], run, undoDiskLatency),
  effect: ({ nodes, ticks }, run) => {
    const { min, max } = rangeOf(ticks, run);
    if (max === 0) return [];
    return nodeFaultProbes([nodes], run, {
      holds: ({ disk: { latency } }) => latency?.min === min && latency.max === max,
      shownBy: { writing: () => true },
      reason: 'it delayed no write',
    });
  },
  act: ({ nodes, ticks }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) =>
      faults.slowDisk(run.world, id, rangeOf(ticks, run)),
    ),
});

export const diskFails = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['disk', { nodes: node }, 'fails next sync'],
  help: 'Fails the next fsync, which crashes the node.',
  example: 'disk 0 fails next sync',
  also: {
    'disk [of/on] GROUP fail~ | fail disk [of/on] GROUP | GROUP [OF] disk fail~': rejectWithChoices(
      'a disk can fail in several ways',
      {
        'disk GROUP fails next sync': 'for an error',
        'disk GROUP fails all writes': 'for lasting errors',
        'wipe GROUP': 'for the loss of all data',
      },
    ),
  },
  strikesOnce: () => true,
  effect: ({ nodes }, run) => syncErrorProbes(nodes, run),
  act: ({ nodes }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) => faults.failNextSync(run.world, id)),
});

export const diskErrs = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: [
    'disk',
    { nodes: node },
    'fails next',
    { access: oneOf('write', 'read') },
    { stored: optional(oneOf('after storing it')) },
  ],
  help: 'Returns an error from the library’s next write or read. The library may continue or stop. A failing write takes the disk’s time.',
  options: {
    read: 'fails a read instead',
    'after storing it': 'lets the write reach the disk all the same',
  },
  example: 'disk 0 fails next write',
  needs: ({ access, stored }) => [stored ? 'late-write-errors' : `${access}-errors`],
  check: ({ access, stored }, by, { span }) => {
    if (stored && access === 'read')
      by.accept('duplicate', span, 'a read stores nothing', 'delete `after storing it`');
  },
  strikesOnce: () => true,
  effect: ({ nodes, access }, run) => storageErrorProbes(nodes, access, run),
  act: ({ nodes, access, stored }, run) => injectError(nodes, run, access, !!stored),
});

export const diskErrsOnWrites = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['disk', { nodes: node }, 'fails all writes', { duration }],
  help: 'Returns an error from every write until the disk works again. A node that stops is restarted in the next tick.',
  options: DURATION_HELP,
  example: 'disk 0 fails all writes for 20',
  also: {
    '(disk [of/on] GROUP | GROUP [OF] disk) fail~ (all writes | every/each write) [FOR] | all writes fail on GROUP [FOR]':
      'disk GROUP fails all writes FOR',
  },
  needs: () => ['write-errors', 'start-errors'],
  changes: ({ nodes }, run) => undoOnNodes([nodes], run, undoFailingDisk),
  effect: ({ nodes }, run) => failingDiskProbes(nodes, run),
  act: ({ nodes }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) => faults.failAllWrites(run.world, id)),
});

export const diskErrsOnSnapshot = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['disk', { nodes: node }, 'fails next snapshot', { access: oneOf('save', 'load') }],
  help: 'Returns an error when the state machine next takes a snapshot, or loads one. The library may continue or stop.',
  example: 'disk 0 fails next snapshot save',
  also: {
    'disk GROUP fail~ next snapshot load after storing it': rejectWithChoices(
      'the library decides whether it stores a snapshot before it loads it',
      {
        'disk GROUP fails next snapshot load': 'to fail the load, in the library’s own order',
        'disk GROUP fails next write after storing it': 'to fail the write instead',
      },
    ),
  },
  needs: () => ['snapshot-errors'],
  strikesOnce: () => true,
  effect: ({ nodes, access }, run) => storageErrorProbes(nodes, access, run),
  act: ({ nodes, access }, run) => injectError(nodes, run, access),
});

export const diskFull = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['disk', { nodes: node }, 'full', { duration }],
  help: 'Blocks all writes until the disk works again.',
  options: DURATION_HELP,
  example: 'disk 0 full',
  also: {
    '(fill disk [of/on] GROUP | disk [of/on] GROUP [is] full | disk full [on] GROUP) [FOR]':
      'disk GROUP full FOR',
  },
  changes: ({ nodes }, run) => undoOnNodes([nodes], run, undoFullDisk),
  effect: ({ nodes }, run) =>
    nodeFaultProbes([nodes], run, {
      holds: ({ disk }) => disk.fullSince >= 0,
      shownBy: { writing: () => true, state: ({ disk }) => disk.pending.length > 0 },
      reason: 'it blocked no write',
    }),
  act: ({ nodes }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) => faults.fillDisk(run.world, id)),
});

export const diskLoses = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: [
    'disk',
    { nodes: node },
    'loses',
    { count: count('the number of entries', 1, Number.MAX_SAFE_INTEGER) },
    'entries/entry',
  ],
  help: 'Loses the last N entries, although they were reported durable.',
  example: 'disk 0 loses 3 entries',
  needs: () => ['writes'],
  effect: ({ nodes }, run) => nextStartProbes([nodes], run),
  act: ({ nodes, count }, run) => {
    const lose = (id: number): boolean => faults.loseSynced(run.world, id, numberOf(count, run));
    return eachNode([nodes], run, 'has durable entries to lose', lose, whyNoEntries);
  },
});

export const diskCompletes = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: [
    'disk',
    { nodes: node },
    'completes',
    { count: count('the number of writes', 1, 10_000) },
    'writes/write',
    { isOptional: flag('if possible') },
  ],
  help: 'Makes the oldest N writes durable now, even on a slow or full disk.',
  options: { 'if possible': 'also passes if a running node has fewer writes' },
  example: 'disk 0 full\ncampaign 0\nsettle\ndisk 0 completes 1 write',
  effect: 'no-fault',
  act: ({ nodes, count, isOptional }, run) => {
    const writes = numberOf(count, run);
    const complete = (id: number): boolean =>
      faults.completeWrites(run.world, id, writes) ||
      (isOptional === true && run.world.node(id).isLive);
    return eachNode([nodes], run, 'runs and has so many writes under way', complete, (host) =>
      run.world.raft.about.unseenSyncs === undefined ? whyNoWrites(host) : whyWritesNeverPend(host),
    );
  },
});

export const diskWorks = statement({
  family: 'disks and clocks',
  syntax: ['disk', { nodes: node }, 'works'],
  help: 'Ends all faults of a disk. Lost data stays lost.',
  example: 'disk 0 works',
  changes: ({ nodes }, run) =>
    undoOnNodes([nodes], run, undoDiskLatency, undoFullDisk, undoFailingDisk),
  effect: 'no-fault',
  act: ({ nodes }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) => faults.mendDisk(run.world, id)),
});

function injectError(
  nodes: Operand,
  scope: Scope,
  access: StorageAccess,
  isStored = false,
): Problem | undefined {
  const { world } = scope;
  const inject = (id: number): boolean => faults.failStorage(world, id, access, isStored);
  const problem = eachNode([nodes], scope, 'runs', inject);
  if (world.raft.about.can.has('start-errors')) futureNodesOf([nodes], scope).forEach(inject);
  return problem;
}

function whyWritesNeverPend({ id }: SimulatedHost): readonly string[] {
  return [
    `the adapter does not see syncs, so no write ever waits; use \`crash ${id} before next sync\`, or turn on power cuts in a server’s adapter`,
  ];
}

function whyNoWrites({ id, name, disk }: SimulatedHost): readonly string[] {
  if (disk.pending.length > 0) return [`${name} is paused`];
  return [`${name} has no write left; \`disk ${id} full\` holds writes back from then on`];
}

function whyNoEntries({ id, disk }: SimulatedHost): readonly string[] {
  const { snapshot } = disk;
  const covered = snapshot === null ? '' : `: its snapshot covers all up to ${snapshot.index}`;
  return [`there is no entry in the log on the disk of ${endpointName(id)}${covered}`];
}
