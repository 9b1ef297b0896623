// What depends on the host: late applies, partial writes, storage errors, other options, shutdowns and load.

import type { Implementation } from '../../../sim/index.ts';
import type { FaultRecord } from './record.ts';

/** The options that nodes restart with other values of. */
export const VARIED_OPTIONS = [
  'preVote',
  'checkQuorum',
  'noOp',
  'batchEntriesMax',
  'batchSizeMax',
  'inflightMax',
] as const;

export const HOST_FAULTS = {
  'lagging-apply': {
    help: 'A node applies entries late, one by one, or after a pause.',
    family: 'disks',
    likelihood: 30,
    weight: 4,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'unapplied-changes': {
    help: 'Nodes campaign, lead and restart before they apply a membership change.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes'],
    drawnIf: 'variesHosts',
  },
  'partial-writes': {
    help: 'A crash leaves a partial write that `writeOrder` allows.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'storage-errors': {
    help: 'A write or read returns an error.',
    family: 'disks',
    likelihood: 15,
    weight: 3,
    needs: ({ can }: Implementation): boolean => can.has('write-errors') || can.has('read-errors'),
    drawnIf: 'variesHosts',
  },
  'unreachable-peers': {
    help: 'A peer is reported unreachable, rightly or not.',
    family: 'network',
    likelihood: 15,
    weight: 3,
    needs: ['unreachable-peers'],
    drawnIf: 'variesHosts',
  },
  'other-options': {
    help: 'A node restarts with other options or settings.',
    causes: ['mixed-options'],
    family: 'nodes',
    likelihood: 12,
    weight: 2,
    needs: ({ options, settings = [] }: Implementation): boolean =>
      settings.some(({ shared }) => shared !== true) ||
      VARIED_OPTIONS.some((name) => options?.has(name) ?? true),
    drawnIf: 'variesHosts',
  },
  'joint-stays': {
    help: 'A cluster stays in a joint configuration until it is told to leave.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes', 'explicit-joint'],
    drawnIf: 'variesHosts',
  },
  'bad-requests': {
    help: 'Operators and clients send requests that must be rejected.',
    family: 'operators',
    likelihood: 15,
    weight: 3,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'overtaken-writes': {
    help: 'A log or snapshot write completes after the term has changed.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    drawnIf: 'variesHosts',
  },
  'second-terms': {
    help: 'A leader steps down with pending requests, and soon leads again.',
    family: 'nodes',
    likelihood: 25,
    weight: 5,
    isSequence: true,
    needs: ['status'],
    drawnIf: 'variesHosts',
  },
  shutdowns: {
    help: 'A node shuts down cleanly, often with requests or writes pending.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 15,
    weight: 2,
    isSequence: true,
    needs: ['shutdown'],
    drawnIf: 'hasHarshHosts',
  },
  'snapshot-errors': {
    help: 'A state machine cannot save or load a snapshot.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
    isSequence: true,
    needs: ['snapshot-errors'],
    drawnIf: 'hasHarshHosts',
  },
  'steady-load': {
    help: 'Clients keep writing and reading through the faults.',
    family: 'clients',
    likelihood: 20,
    weight: 1,
    drawnIf: 'hasHarshHosts',
  },
  'errors-under-load': {
    help: 'A write returns an error while clients keep the leader busy.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    needs: ['status', 'write-errors'],
    drawnIf: 'hasHarshHosts',
  },
} as const satisfies Record<string, FaultRecord>;
