import { rule } from '../rule.ts';

export const noLeaderCommitted = rule({
  property: 'commit-durability',
  code: 'no-leader-committed',
  says: 'Only a leader commits what no node has committed before.',
  source: 'paper 5.3',
  on: {
    committing(check, server, { role, commitIndex }, { index }, asLeader) {
      if (asLeader) return;
      check.fail(server.id, {
        about: { index },
        message: `${server.name}, a ${role.kind}, commits entries up to ${commitIndex}, which no leader has committed`,
        expected: `a commitIndex of at most ${check.ledger.committedIndex}`,
        observed: `commitIndex ${commitIndex}`,
      });
    },
  },
});
