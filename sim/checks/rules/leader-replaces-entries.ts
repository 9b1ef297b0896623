import type { LogIndex } from '../../../core/index.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../server/before.ts';
import type { Server } from '../../server/server.ts';
import { type Breach, rule } from '../rule.ts';

export const leaderReplacesEntries = rule({
  property: 'leader-append-only',
  code: 'leader-replaces-entries',
  evidence: 'convention',
  guardsSafety: true,
  says: 'A leader only appends to its log.',
  source: 'paper Figure 3',
  reports: ['status', 'writes'],
  on: {
    overwriting(check, server, node, before, from) {
      if (ledBefore(node, before)) check.fail(server.id, replacement(server, node, before, from));
    },
    // A new leader may have lost the entries before it won, so their removal is reported first.
    overwritten(check, server, node, before, from) {
      const { role, log, currentTerm } = node;
      // While it wrote, a follower may have taken entries of an earlier term and then won.
      const leads = role.kind === 'leader' && (log.termAt(from) ?? Infinity) >= currentTerm;
      // If it asked for votes without them, it lost them before it led.
      const claimed = check.ledger.shortClaims.get(server.id);
      const wereLost = claimed?.term === currentTerm && claimed.lastLogIndex < from;
      if (leads && !ledBefore(node, before) && !wereLost)
        check.fail(server.id, replacement(server, node, before, from));
    },
  },
});

function ledBefore({ currentTerm }: NodeView, { role, term }: Before): boolean {
  return role === 'leader' && term === currentTerm;
}

function replacement(
  { name }: Server,
  { currentTerm: term }: NodeView,
  before: Before,
  index: LogIndex,
): Breach {
  return {
    about: { index, term },
    message: `${name}, leader of term ${term}, replaces its log from index ${index}`,
    expected: `nothing at or below index ${before.lastIndex} changes`,
    observed: `the log changes from index ${index}`,
  };
}
