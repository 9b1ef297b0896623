import { LED } from '../../bugs.ts';
import type { SomeCases } from '../trial.ts';

const ASKED = 'allow error no-change, not-leader: add 1 through 0; tick 100';

export const NO_CHANGE = {
  'unanswered-change/confirms-no-change': {
    legal: { given: `${LED}; set 0.checkQuorum to off; isolate 0`, lines: ASKED },
    bug: {
      given: LED,
      lines: ASKED,
      bug: { readIndex: () => ({ ok: true }) as const },
      mistake: 'hears a quorum, and never answers',
    },
  },
} satisfies SomeCases;
