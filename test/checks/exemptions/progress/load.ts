// A load that a correct Raft cannot carry, and a log that is kept for a transfer.

import * as core from '../../../../core/index.ts';
import { BUSY, LOAD, returnsToBusyCluster } from '../../cases/load.ts';
import type { SomeCases } from '../trial.ts';

const RETURNS = returnsToBusyCluster();

export const UNDER_LOAD = {
  'behind-under-load/heavy-load': {
    // The clients write as fast as one entry per round trip allows, so n2 never gains.
    legal: {
      given: `cluster of 3 with batch 1, window 1; elect 0; keep 4 clients busy; crash 2; tick 100`,
      lines: 'restart 2; tick 1400',
    },
    bug: { ...LOAD['behind-under-load'], mistake: 'compacts during a transfer under a light load' },
  },
  'outage-under-load/heavy-load': {
    legal: {
      given: BUSY.replace('cluster of 3', 'cluster of 3 with checkQuorum off'),
      lines: `set disk.bandwidth to 10; tick 40; client 1 sends ${'x'.repeat(1_500)}; tick 200`,
    },
    bug: {
      ...LOAD['outage-under-load'],
      mistake: 'steps down under a light load, and wins no election',
    },
  },
  'log-grows/transfer': {
    legal: RETURNS,
    bug: {
      mistake: 'keeps its log for ever for a receiver that has crashed',
      given: RETURNS.given,
      lines: 'restart 2; tick 10; crash 2; tick 1300',
      bug: {
        tick(node, timeout, out) {
          const { role } = node;
          if (role.kind === 'leader' && role.rejoins !== undefined)
            role.rejoins = role.rejoins.map((one) => one && { ...one, untilTick: Infinity });
          core.tick(node, timeout, out);
        },
      },
    },
  },
} satisfies SomeCases;
