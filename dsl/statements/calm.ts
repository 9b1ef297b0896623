import { faults } from '../../sim/index.ts';
import { statement } from './building-blocks.ts';
import { anyBlockedStartProbes } from '../probes/substitutes/of-starts.ts';

export const calm = statement({
  family: 'nodes',
  syntax: ['calm'],
  help: 'Ends all faults, releases held messages and restarts crashed nodes.',
  example: 'calm',
  also: {
    'heal/stop/clear/end/remove/reset [all] faults/failures/chaos | heal everything | (stop/end) nemesis':
      'calm',
  },
  effect: 'no-fault',
  substitutes: (_, run) => anyBlockedStartProbes(run),
  act: (_, run) => {
    run.watcher.clearFaults();
    faults.clearFaults(run.world);
  },
});
