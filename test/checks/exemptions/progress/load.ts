// A load that a correct Raft cannot carry, and a log that is kept for a transfer.

import * as core from '../../../../core/index.ts';
import type { Bug } from '../../case.ts';
import { BUSY, LOAD, returnsToBusyCluster } from '../../cases/load.ts';
import type { SomeCases } from '../trial.ts';
import { appliesUnless, on } from './edits.ts';

const RETURNS = returnsToBusyCluster();

const resends = on('resends+batch-64');
const returnsOverLink = (bandwidth: number): string =>
  `cluster of 3; elect 0; set network.bandwidth to ${bandwidth}; keep 4 clients busy; crash 2; tick 60; restart 2; tick 560; no convergence`;

const EQUAL_TIMEOUTS = {
  given:
    'cluster of 3 with electionTimeout 10..10, preVote off; set network.latency to 2; elect 0; keep 2 clients busy; tick 60',
  lines: 'tick 400; no convergence',
  off: ['no-disruption'],
} as const;

/** The leader of term 1 steps down, as any leader may. All timeouts then end within one latency. */
function stepsDownOnce(campaigns: boolean): Bug {
  return {
    tick(node, timeout, out) {
      if (node.role.kind === 'leader' && node.currentTerm === 1) core.stepDown(node, out);
      else if (campaigns) core.tick(node, timeout, out);
    },
  };
}

export const UNDER_LOAD = {
  'behind-under-load/heavy-load': {
    // The clients write as fast as one entry per round trip allows, so n2 never gains.
    legal: {
      given: `cluster of 3 with batch 1, window 1; elect 0; keep 4 clients busy; crash 2; tick 100`,
      lines: 'restart 2; tick 1400',
    },
    bug: { ...LOAD['behind-under-load'], mistake: 'compacts during a transfer under a light load' },
  },
  'behind-under-load/resent-entries': {
    legal: resends(returnsOverLink(200)),
    bug: {
      ...resends(returnsOverLink(0), appliesUnless('node.id === 2 && node.commit > 10')),
      options: { failOn: 'outcome' },
      mistake: 'resends entries too, but stops applying on a link without a limit',
    },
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
  'outage-under-load/election-timing': {
    legal: { ...EQUAL_TIMEOUTS, bug: stepsDownOnce(true) },
    bug: { ...EQUAL_TIMEOUTS, bug: stepsDownOnce(false), mistake: 'never campaigns after that' },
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
