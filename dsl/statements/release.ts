import { faults } from '../../sim/index.ts';
import { statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

export const release = statement({
  family: 'network',
  syntax: ['release all?'],
  help: 'Ends `hold`, and sends the held messages.',
  example: 'release',
  also: {
    'release/unhold [all] [held] [TRAFFIC]': 'release',
    'release [all] FILTER': rejectWithChoices(
      '`release` ends every `hold`, so it selects no messages',
      {
        'deliver all FILTER': 'to deliver only these, while later ones are still held',
      },
    ),
  },
  effect: 'no-fault',
  act: (_, run) => faults.release(run.world),
});
