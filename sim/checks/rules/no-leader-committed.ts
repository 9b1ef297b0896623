import type { Entry } from '../../../core/index.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import type { Ledger } from '../facts/ledger.ts';
import { type Breach, rule } from '../rule.ts';

export const noLeaderCommitted = rule({
  property: 'commit-durability',
  code: 'no-leader-committed',
  headline: 'Commit that no leader made',
  evidence: 'convention',
  guardsSafety: true,
  says: 'The first node to commit an entry is a leader.',
  source: 'paper 5.3',
  on: {
    committing(check, server, node, entry, asLeader) {
      if (!asLeader) check.fail(server.id, withoutLeader(check.ledger, server, node, entry));
    },
  },
});

function withoutLeader(
  ledger: Ledger,
  server: Server,
  { role, commitIndex }: NodeView,
  { index }: Entry,
): Breach {
  return {
    about: { index },
    message: `${server.name}, a ${role.kind}, commits entries up to ${commitIndex}, which no leader has committed`,
    expected: `a commitIndex of at most ${ledger.committedIndex}`,
    observed: `commitIndex ${commitIndex}`,
  };
}
