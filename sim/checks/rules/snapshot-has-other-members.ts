import type { LogIndex } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { haveSameMembers } from '../../common/majority.ts';
import { isCommittedSnapshot } from '../facts/replication/logs.ts';
import { rule } from '../rule.ts';

export const snapshotHasOtherMembers = rule({
  property: 'state-machine-safety',
  code: 'snapshot-has-other-members',
  headline: 'Snapshot with the wrong configuration',
  evidence: 'act',
  says: 'A snapshot has the configuration of its last index.',
  source: 'paper 7',
  reports: ['status', 'writes'],
  exemptions: {
    'unknown-configuration': {
      when: 'a node that joined with an empty disk may never learn the first configuration',
      still: 'the snapshot comes from such a node, has no voters, and covers no configuration',
    },
  },
  // The last indexes of the snapshots of nodes that joined with an empty disk. These nodes may send
  // their snapshots to others.
  state: () => ({ ofJoiners: [] as readonly LogIndex[] }),
  on: {
    holdsSnapshot(check, { id, name, identity }, snapshot) {
      const { index, configuration, configurationIndex } = snapshot;
      const known = check.ledger.configurationAt(index);
      if (known === undefined || !isCommittedSnapshot(check.ledger, snapshot)) return;
      if (known.index === configurationIndex && haveSameMembers(known.configuration, configuration))
        return;
      const isEmpty = configuration.voters.length === 0;
      // Only the initial configuration can be unknown. Any later one is an entry that the snapshot covers.
      if (isEmpty && known.index === 0) {
        const { state } = check;
        if (identity.initialConfiguration.voters.length === 0)
          state.ofJoiners = [...state.ofJoiners, index];
        if (state.ofJoiners.includes(index)) return check.exempt('unknown-configuration');
      }
      const expected = `the configuration ${configurationText(known.configuration)} of entry ${known.index}`;
      const observed = isEmpty
        ? 'no voters'
        : `the configuration ${configurationText(configuration)} of entry ${configurationIndex}`;
      const other = configurationIndex < known.index ? 'earlier-change' : 'later-change';
      const kind = configurationIndex === known.index ? 'same-change' : other;
      check.fail(id, {
        facts: [isEmpty ? 'no-voters' : kind],
        about: { index },
        message: `${name}’s snapshot up to entry ${index} has ${observed} instead of ${expected}`,
        expected,
        observed,
      });
    },
  },
});
