import { deposedWith, server, stepsDownAt } from '../servers.ts';
import type { SomeCases } from './trial.ts';

const lines = `${deposedWith(0)}; disk 0 slow 3; tick 20`;

export const SERVERS = {
  'leader-adopts-term/during-write': {
    legal: { lines, library: server(stepsDownAt('written')) },
    bug: { lines, library: server(stepsDownAt('stop')), mistake: 'still leads after the write' },
  },
} satisfies SomeCases;
