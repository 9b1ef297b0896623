import { WORLD } from '../../common/endpoint.ts';
import { grouped } from '../../common/text/grouped.ts';
import { rule } from '../rule.ts';

export const stallsUnderDelays = rule({
  property: 'convergence',
  code: 'stalls-under-delays',
  headline: 'Cluster stalls under bearable delays',
  evidence: 'convention',
  says: 'A cluster recovers under delays that the built-in Raft bears. This only warns.',
  source: 'paper 5.6',
  level: 'expectation',
  needs: ['adapter'],
  reports: [],
  on: {
    stalledByDelays(check, missing, ticks, builtInTicks) {
      check.fail(WORLD, {
        onlyWarns: true,
        message: `after ${grouped(ticks)} ticks with slow messages or writes, ${missing}; with the same delays and timeouts, a new cluster of the built-in Raft commits a write within ${grouped(builtInTicks)} ticks`,
        expected: 'the cluster recovers',
        observed: missing,
      });
    },
  },
});
