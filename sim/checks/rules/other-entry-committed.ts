import { endpointName } from '../../common/endpoint.ts';
import { firstDifference, logText } from '../facts/logs.ts';
import { rule } from '../rule.ts';

export const otherEntryCommitted = rule({
  property: 'committed-never-changes',
  code: 'other-entry-committed',
  says: 'All nodes commit the same entry at an index.',
  source: 'paper 5.4',
  on: {
    commitIndexChanged(check, server, { commitIndex }, before) {
      const { ledger } = check;
      const known = Math.min(commitIndex, ledger.committedIndex);
      if (server.chain[known] === ledger.committed.chain[known] || commitIndex < before.commitIndex)
        return;
      const index = firstDifference(ledger, server, known);
      const { by, tick } = ledger.committed.get(index);
      check.fail(server.id, {
        about: { nodes: [by], index },
        message: `${server.name} commits a different entry at index ${index} than ${endpointName(by)} did in tick ${tick}`,
        expected: `entry ${ledger.committedText(index)}`,
        observed: logText(server, index),
      });
    },
  },
});
