import type { LogIndex } from '../../../core/index.ts';
import { type Breach, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const entrySkipped = rule({
  property: 'commit-and-applied-monotone',
  code: 'entry-skipped',
  headline: 'Entry skipped by a state machine',
  evidence: 'outcome',
  says: 'A node applies its log without gaps.',
  source: 'paper Figure 2',
  reports: ['status', 'writes'],
  on: {
    applyInDoubt(check, host, _node, { index }) {
      if (index > host.machine.lastApplied + 1) check.fail(host.id, outOfOrderBreach(host, index));
    },
  },
});

export const entryAppliedAgain = rule({
  ...like(entrySkipped),
  code: 'entry-applied-again',
  headline: 'Entry applied twice',
  says: 'Between restarts, a node applies each index once.',
  on: {
    applyInDoubt(check, host, _node, { index }) {
      if (index <= host.machine.lastApplied) check.fail(host.id, outOfOrderBreach(host, index));
    },
  },
});

function outOfOrderBreach({ name, machine: { lastApplied } }: HostView, index: LogIndex): Breach {
  return {
    about: { index },
    message: `${name} applies entry ${index} after entry ${lastApplied}`,
    expected: `entry ${lastApplied + 1} next`,
    observed: `entry ${index}`,
  };
}
