import { WORLD } from '../../common/endpoint.ts';
import { grouped } from '../../common/text/grouped.ts';
import { rule } from '../rule.ts';

export const stallsUnderDelays = rule({
  property: 'convergence',
  code: 'stalls-under-delays',
  headline: 'Cluster stalls under bearable delays',
  evidence: 'convention',
  says: 'A cluster recovers under delays that the built-in Raft bears, and keeps up with its disks. This only warns.',
  source: 'paper 5.6',
  level: 'expectation',
  needs: ['adapter'],
  reports: [],
  on: {
    stalledByDelays(check, missing, ticks, trial) {
      check.fail(WORLD, {
        onlyWarns: true,
        message: `after ${grouped(ticks)} ticks with slow messages or writes, ${missing}; ${trial}`,
        expected: 'the cluster recovers',
        observed: missing,
      });
    },
  },
});
