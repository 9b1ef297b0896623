// Wrong answers that the test itself has caused, by breaking a lease or by `recover`.

import * as core from '../../../../core/index.ts';
import { ELECT, LED } from '../../bugs.ts';
import type { Bug, Case } from '../../case.ts';
import { CASES } from '../../cases/index.ts';
import type { SomeCases } from '../trial.ts';

/** The clock of n0 stands still, while n1 is elected and takes a write. */
const STOPPED = `cluster of 5 with leaseReads on; ${ELECT}; clock 0 stops 300; isolate 0; tick 11; elect 1; client 2 writes x = 1 to 1; tick 9`;
const readsFrom = (id: number): string =>
  `client 1 reads x by lease from ${id} without redirects; tick 3`;

/** n1 never steps down, and its lease never ends. */
const ENDLESS_LEASE: Bug = {
  tick: (node, timeout, out) => void (node.id === 1 || core.tick(node, timeout, out)),
};

const RECOVER = 'recover 2 as sole voter, fencing 0 1; tick 40';
/** n2 goes on without a write that has succeeded. */
const LOST_WRITE = `${LED}; isolate 2; client 1 writes x = 1 to 0; tick 9; ${RECOVER}`;

const beforeRecovery = (one: Case): Case => ({
  ...one,
  lines: `${one.lines ?? 'tick'}; ${RECOVER}`,
});

export const ANSWERS = {
  'stale-read/broken-lease': {
    legal: { given: STOPPED, lines: readsFrom(0) },
    bug: {
      given: STOPPED,
      lines: `isolate 1; tick 50; client 2 writes x = 2 to leader; tick 9; ${readsFrom(1)}; no convergence`,
      bug: ENDLESS_LEASE,
      waive: ['leads-without-quorum'],
      mistake: 'outlasts its lease in a later term, with a sound clock',
    },
  },
  'stale-read/recovery': {
    legal: { given: LOST_WRITE, lines: 'client 2 reads x from 2; tick 9' },
    bug: {
      ...beforeRecovery(CASES['stale-read']),
      mistake: 'serves a stale read before the recovery',
    },
  },
  'unexplained-answer/recovery': {
    legal: {
      given: LOST_WRITE,
      lines: 'allow error cas-mismatch: client 2 cas x from 1 to 2; tick 60',
    },
    bug: {
      ...beforeRecovery({
        ...CASES['unexplained-answer'],
        lines:
          'allow error not-leader: client 2 writes x = 5 to 0 without redirects; tick 9; client 1 reads x; tick 9',
      }),
      mistake: 'answers wrongly before the recovery',
    },
  },
  'request-applied-twice/recovery': {
    legal: { given: LOST_WRITE, lines: 'client 1 retries; tick 60' },
    bug: {
      ...beforeRecovery(CASES['request-applied-twice']),
      mistake: 'applies a request twice before the recovery',
    },
  },
} satisfies SomeCases;
