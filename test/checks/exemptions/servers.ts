import { viewedServer } from '../../servers/kit.ts';
import { deposedWith, server, stepsDownAt } from '../servers.ts';
import type { SomeCases } from './trial.ts';

const lines = `${deposedWith(0)}; disk 0 slow 3; tick 20`;
const RIVALS =
  'cluster of 3; pause 1; cut 0 <-> 2; tick until 0.term >= 1 and 2.term >= 1; tick 1; resume 1; tick 6';

export const SERVERS = {
  'leader-adopts-term/during-write': {
    legal: { lines, library: server(stepsDownAt('written')) },
    bug: { lines, library: server(stepsDownAt('stop')), mistake: 'still leads after the write' },
  },
  'vote-not-asked-for/earlier-term-in-reply': {
    legal: { lines: RIVALS, library: viewedServer({ repliesWithOldTerm: true }) },
    bug: {
      lines: RIVALS,
      library: viewedServer({ repliesWithOldTerm: true, bug: 'votes twice' }),
      mistake: 'votes again in the term of the request',
      failsBy: 'two-votes',
    },
  },
} satisfies SomeCases;
