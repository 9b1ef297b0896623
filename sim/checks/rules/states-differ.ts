import type { LogIndex } from '../../../core/index.ts';
import { snapshotFact } from '../facts/replication/logs.ts';
import { type Breach, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const statesDiffer = rule({
  property: 'state-machine-safety',
  code: 'states-differ',
  headline: 'Replicas diverge',
  evidence: 'outcome',
  says: 'State machines are equal at equal indexes.',
  source: 'paper 5.4.3',
  reports: [],
  on: {
    stateReached(check, host, index, first) {
      if (host.machine.digest !== first) check.fail(host.id, divergedStateBreach(host, index));
    },
  },
});

function divergedStateBreach(host: HostView, index: LogIndex): Breach {
  return {
    facts: [snapshotFact(host)],
    about: { index },
    message: `${host.name}’s state after entry ${index} differs from the state when that entry was first applied`,
    expected: 'equal states after equal entries',
    observed: `a different value, session or answer than when entry ${index} was first applied`,
  };
}
