import type { LogIndex } from '../../../core/index.ts';
import { snapshotFact } from '../facts/replication/logs.ts';
import { type Breach, rule } from '../rule.ts';
import type { ServerView } from '../../state/view.ts';

export const statesDiffer = rule({
  property: 'state-machine-safety',
  code: 'states-differ',
  headline: 'Replicas diverge',
  evidence: 'outcome',
  says: 'State machines are equal at equal indexes.',
  source: 'paper 5.4.3',
  reports: [],
  on: {
    stateReached(check, server, index, first) {
      if (server.machine.digest !== first)
        check.fail(server.id, divergedStateBreach(server, index));
    },
  },
});

function divergedStateBreach(server: ServerView, index: LogIndex): Breach {
  return {
    facts: [snapshotFact(server)],
    about: { index },
    message: `${server.name}’s state after entry ${index} differs from the state when that entry was first applied`,
    expected: 'equal states after equal entries',
    observed: `a different value, session or answer than when entry ${index} was first applied`,
  };
}
