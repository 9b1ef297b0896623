import { rule } from '../rule.ts';

export const snapshotBehindApplied = rule({
  property: 'commit-and-applied-monotone',
  code: 'snapshot-behind-applied',
  headline: 'Snapshot rolls a state machine back',
  evidence: 'outcome',
  says: 'A snapshot never rolls a state machine back.',
  source: 'paper Figure 13',
  reports: [],
  on: {
    restoringCommands(check, { id, name, machine: { lastApplied } }, count) {
      if (count >= lastApplied) return;
      check.fail(id, {
        message: `${name} loads a snapshot that ends at command ${count}, although it has applied command ${lastApplied}`,
        expected: `a snapshot up to command ${lastApplied} or later`,
        observed: `its state machine goes back to command ${count}`,
      });
    },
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
