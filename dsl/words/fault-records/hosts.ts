// Random faults of the host: late applies, partial writes, storage errors, changed options, shutdowns and
// load.

import type { Implementation } from '../../../sim/index.ts';
import type { FaultRecord } from './record.ts';

/** The options that the fault `other-options` may change when it restarts a node. */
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
    since: '0.6',
  },
  'unapplied-changes': {
    help: 'Nodes campaign, lead and restart before they apply a membership change.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes'],
    since: '0.6',
    nodesMin: 2,
  },
  'partial-writes': {
    help: 'A crash leaves a partial write that `writeOrder` allows.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    needs: ['writes'],
    since: '0.6',
  },
  'storage-errors': {
    help: 'A write or read returns an error.',
    family: 'disks',
    likelihood: 15,
    weight: 3,
    needs: ({ can }: Implementation): boolean => can.has('write-errors') || can.has('read-errors'),
    since: '0.6',
  },
  'unreachable-peers': {
    help: 'A peer is reported unreachable, rightly or not.',
    family: 'network',
    likelihood: 15,
    weight: 3,
    needs: ['unreachable-peers'],
    since: '0.6',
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
    since: '0.6',
  },
  'joint-stays': {
    help: 'A cluster stays in a joint configuration until it is told to leave.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes', 'explicit-joint'],
    since: '0.6',
  },
  'bad-requests': {
    help: 'Operators and clients send requests that must be rejected.',
    family: 'operators',
    likelihood: 15,
    weight: 3,
    needs: ['writes'],
    since: '0.6',
  },
  'overtaken-writes': {
    help: 'A log or snapshot write completes after the term has changed.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    since: '0.6',
    nodesMin: 2,
  },
  'second-terms': {
    help: 'A leader steps down with pending requests, and soon leads again.',
    family: 'nodes',
    likelihood: 25,
    weight: 5,
    isSequence: true,
    needs: ['status'],
    since: '0.6',
    nodesMin: 2,
  },
  shutdowns: {
    help: 'A node shuts down cleanly, often with requests or writes pending.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 15,
    weight: 2,
    isSequence: true,
    needs: ['shutdown'],
    since: '0.8',
  },
  'snapshot-errors': {
    help: 'A state machine cannot save or load a snapshot.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
    isSequence: true,
    needs: ['snapshot-errors'],
    since: '0.8',
  },
  'steady-load': {
    help: 'Clients keep writing and reading through the faults.',
    family: 'clients',
    likelihood: 20,
    weight: 1,
    since: '0.8',
  },
  'errors-under-load': {
    help: 'A write returns an error while clients keep the leader busy.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    needs: ['status', 'write-errors'],
    since: '0.8',
    nodesMin: 2,
  },
} as const satisfies Record<string, FaultRecord>;
