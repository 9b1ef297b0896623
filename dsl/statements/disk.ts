import { endpointName, faults, type Server } from '../../sim/index.ts';
import { always, eachNode } from '../run/each-node.ts';
import { numberOf, rangeOf } from '../run/scope.ts';
import { count, duration, node, oneOf, range, statement } from '../syntax/index.ts';
import { FOR } from './shared-options.ts';
import { diskLatency, diskSpace, ofNodes } from '../run/changes.ts';
import { unclear } from '../syntax/wordings/wording.ts';

export const diskSlow = statement({
  family: 'disks and clocks',
  syntax: ['disk', { nodes: node }, 'slow', { ticks: range('the time of a write') }, { duration }],
  help: 'Sets how many ticks a write takes to become durable.',
  options: FOR,
  example: 'disk 0 slow 5..10',
  also: {
    '(slow [down] disk [of/on] GROUP | disk [of/on] GROUP [is] slow) [by/to] SPAN [FOR]':
      'disk GROUP slow SPAN FOR',
    'slow [down] disk [of/on] GROUP | disk [of/on] GROUP [is] slow': unclear(
      'say how many ticks a write takes',
      { 'disk GROUP slow 10': '' },
    ),
    'set GROUP [OF] (disk [.] latency/delay | disklatency/diskdelay) to/= SPAN':
      'disk GROUP slow SPAN',
  },
  changes: ({ nodes }, run) => ofNodes([nodes], run, diskLatency),
  act: ({ nodes, ticks }, run) =>
    always([nodes], run, (id) => faults.slowDisk(run.world, id, rangeOf(ticks, run))),
});

export const diskFails = statement({
  family: 'disks and clocks',
  syntax: ['disk', { nodes: node }, 'fails next sync'],
  help: 'Fails the next fsync, which crashes the node.',
  example: 'disk 0 fails next sync',
  also: {
    'disk [of/on] GROUP fail~ | fail disk [of/on] GROUP | GROUP [OF] disk fail~': unclear(
      'a disk can fail in several ways',
      { 'disk GROUP fails next sync': 'for an error', 'wipe GROUP': 'for the loss of all data' },
    ),
  },
  act: ({ nodes }, run) => always([nodes], run, (id) => faults.failNextSync(run.world, id)),
});

/** Of two that begin alike, the longer one must be first. */
const ERRORS = {
  'write after storing it': { of: 'write', needs: 'late-write-errors' },
  write: { of: 'write', needs: 'write-errors' },
  read: { of: 'read', needs: 'read-errors' },
  'snapshot save': { of: 'save', needs: 'snapshot-errors' },
  'snapshot load': { of: 'load', needs: 'snapshot-errors' },
} as const;

export const diskErrs = statement({
  family: 'disks and clocks',
  syntax: [
    'disk',
    { nodes: node },
    'fails next',
    { access: oneOf(...(Object.keys(ERRORS) as (keyof typeof ERRORS)[])) },
  ],
  help: 'Returns an error to the library, which may continue or stop.',
  options: {
    write: 'from its next write; since edition 0.8, only after the disk’s latency',
    'write after storing it': 'the same, although the write reaches the disk',
    read: 'from its next read',
    'snapshot save': 'when its state machine next takes a snapshot',
    'snapshot load': 'when its state machine next installs one',
  },
  example: 'disk 0 fails next write',
  needs: ({ access }) => [ERRORS[access].needs],
  act: ({ nodes, access }, run) => {
    const { of, needs } = ERRORS[access];
    const isStored = needs === 'late-write-errors';
    return eachNode([nodes], run, 'runs', (id) => faults.failStorage(run.world, id, of, isStored));
  },
});

export const diskFull = statement({
  family: 'disks and clocks',
  syntax: ['disk', { nodes: node }, 'full', { duration }],
  help: 'Blocks all writes until the disk works again.',
  options: FOR,
  example: 'disk 0 full',
  also: {
    '(fill disk [of/on] GROUP | disk [of/on] GROUP [is] full | disk full [on] GROUP) [FOR]':
      'disk GROUP full FOR',
  },
  changes: ({ nodes }, run) => ofNodes([nodes], run, diskSpace),
  act: ({ nodes }, run) => always([nodes], run, (id) => faults.fillDisk(run.world, id)),
});

export const diskLoses = statement({
  family: 'disks and clocks',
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
  act: ({ nodes, count }, run) => {
    const lose = (id: number): boolean => faults.loseSynced(run.world, id, numberOf(count, run));
    return eachNode([nodes], run, 'has durable entries to lose', lose, whyNoEntries);
  },
});

export const diskCompletes = statement({
  family: 'disks and clocks',
  syntax: [
    'disk',
    { nodes: node },
    'completes',
    { count: count('the number of writes', 1, 10_000) },
    'writes/write',
  ],
  help: 'Makes the oldest N writes durable now, even on a slow or full disk.',
  example: 'disk 0 full\ncampaign 0\nsettle\ndisk 0 completes 1 write',
  act: ({ nodes, count }, run) => {
    const writes = numberOf(count, run);
    const complete = (id: number): boolean => faults.completeWrites(run.world, id, writes);
    return eachNode([nodes], run, 'runs and has so many writes under way', complete, whyNoWrites);
  },
});

export const diskWorks = statement({
  family: 'disks and clocks',
  syntax: ['disk', { nodes: node }, 'works'],
  help: 'Ends all faults of a disk. Lost data stays lost.',
  example: 'disk 0 works',
  changes: ({ nodes }, run) => ofNodes([nodes], run, diskLatency, diskSpace),
  act: ({ nodes }, run) => always([nodes], run, (id) => faults.mendDisk(run.world, id)),
});

function whyNoWrites({ id, name, disk }: Server): readonly string[] {
  if (disk.pending.length > 0) return [`${name} is paused`];
  return [`${name} has no write left; \`disk ${id} full\` holds writes back from then on`];
}

function whyNoEntries({ id, disk }: Server): readonly string[] {
  const { snapshot } = disk;
  const covered = snapshot === null ? '' : `: its snapshot covers all up to ${snapshot.index}`;
  return [`there is no entry in the log on the disk of ${endpointName(id)}${covered}`];
}
