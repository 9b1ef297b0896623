import { configurationText } from '../../common/text/describe-requests.ts';
import { grouped } from '../../common/text/grouped.ts';
import { rule } from '../rule.ts';

export const idleJoint = rule({
  property: 'convergence',
  code: 'idle-joint',
  headline: 'Idle cluster stays in joint consensus',
  evidence: 'convention',
  says: 'After faults end, a committed joint configuration ends without a new write, unless it is explicit.',
  source: 'paper 6',
  level: 'expectation',
  reports: ['status', 'writes'],
  exemptions: {
    'no-entry-in-term': {
      when: 'a leader without a no-op has no entry of its term, so it may not change the configuration',
      still: 'the joint configuration ends once the leader has such an entry',
    },
    'new-leader': {
      when: 'the leader was elected shortly before the deadline',
      still: 'it ends the joint configuration if it leads for four election timeouts',
    },
  },
  on: {
    idledInJoint(check, { id, name }, { configuration, configurationIndex: index }, ticks) {
      check.fail(id, {
        about: { index },
        message: `${name} does not leave the committed joint configuration ${configurationText(configuration)} while the cluster is idle`,
        expected: `an entry for ${configurationText({ ...configuration, outgoing: [] })}, without a request from a client`,
        observed: `${name} has appended none in ${grouped(ticks)} ticks without faults`,
        why: ['with one more write, the joint configuration ends'],
      });
    },
  },
});
