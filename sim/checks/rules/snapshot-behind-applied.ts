import { rule } from '../rule.ts';

export const snapshotBehindApplied = rule({
  property: 'commit-and-applied-monotone',
  code: 'snapshot-behind-applied',
  evidence: 'outcome',
  says: 'A snapshot never takes a state machine back.',
  source: 'paper Figure 13',
  on: {
    restoring(check, { id, name, machine: { lastApplied } }, { index }) {
      if (index >= lastApplied) return;
      check.fail(id, {
        about: { index },
        message: `${name} loads a snapshot up to entry ${index} after it has applied entry ${lastApplied}`,
        expected: 'it ignores a snapshot that is older than its state',
        observed: `its state goes back to entry ${index}`,
      });
    },
  },
});
