import { configurationText } from '../../common/describe-requests.ts';
import { haveSameMembers } from '../../common/majority.ts';
import { isCommittedSnapshot } from '../facts/logs.ts';
import { rule } from '../rule.ts';

export const snapshotHasOtherMembers = rule({
  property: 'state-machine-safety',
  code: 'snapshot-has-other-members',
  evidence: 'act',
  says: 'A snapshot has the configuration that held at its last index.',
  source: 'paper 7',
  reports: ['status', 'writes'],
  waivers: ['unknown-configuration'],
  on: {
    holdsSnapshot(check, { id, name }, snapshot) {
      const { index, configuration, configurationIndex } = snapshot;
      const known = check.ledger.configurationAt(index);
      if (known === undefined || !isCommittedSnapshot(check.ledger, snapshot)) return;
      if (known.index === configurationIndex && haveSameMembers(known.configuration, configuration))
        return;
      if (configuration.voters.length === 0) return check.waive('unknown-configuration');
      const expected = `the members ${configurationText(known.configuration)} of entry ${known.index}`;
      const observed = `the members ${configurationText(configuration)} of entry ${configurationIndex}`;
      const other = configurationIndex < known.index ? 'earlier-change' : 'later-change';
      check.fail(id, {
        facts: [configurationIndex === known.index ? 'same-change' : other],
        about: { index },
        message: `${name}’s snapshot up to entry ${index} has ${observed} instead of ${expected}`,
        expected,
        observed,
      });
    },
  },
});
