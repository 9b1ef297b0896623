import { CASES } from '../cases/index.ts';
import type { SomeCases } from './trial.ts';

const LED = 'cluster of 5 with checkQuorum off; elect 0; tick 5';
const LIES = {
  ...CASES['change-not-committed'],
  mistake: 'reports a change before it is committed',
};
const BEFORE_1_1 = { edition: '1.0' } as const;

export const REPORTED_CHANGES = {
  'change-not-committed/recovery': {
    legal: {
      given: `${LED}; isolate 4; hold client-response; add 5; tick 6`,
      lines: 'crash 0 1 2 3; recover 4 as sole voter; release; tick 5',
    },
    bug: {
      ...LIES,
      lines: 'remove 2; tick 30; crash 1 2; recover 0 as sole voter',
    },
  },
  'change-not-committed/deposed-leader': {
    legal: {
      given: `${LED}; isolate 0; elect 1; tick 5; add 5; tick 40; crash 1 2 3 4 5`,
      lines:
        'drop next client-request; set client.timeout to 500; allow error no-change: remove 5; tick 150; no convergence',
      options: BEFORE_1_1,
    },
    bug: { ...LIES, options: BEFORE_1_1 },
  },
} satisfies SomeCases;
