import { CASES } from '../cases/index.ts';
import type { SomeCases } from './trial.ts';

const LED = 'cluster of 5 with checkQuorum off; elect 0; tick 5';
const LIES = {
  ...CASES['change-not-committed'],
  mistake: 'reports a change before it is committed',
};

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
} satisfies SomeCases;
