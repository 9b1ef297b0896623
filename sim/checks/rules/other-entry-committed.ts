import type { LogIndex } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { firstDifference } from '../facts/replication/agreement.ts';
import { logText } from '../facts/replication/logs.ts';
import { type Breach, type Check, rule } from '../rule.ts';
import type { ServerView } from '../../state/view.ts';

export const otherEntryCommitted = rule({
  property: 'committed-never-changes',
  code: 'other-entry-committed',
  headline: 'Two entries committed at one index',
  evidence: 'convention',
  paperReliesOnIt: true,
  says: 'All nodes commit the same entry at an index.',
  source: 'paper 5.4',
  reports: ['status', 'writes'],
  exemptions: {
    'beyond-log': {
      when: 'a library shows a commit index beyond the entries that it has handed out to be written',
      still: 'every entry that its log has is the committed one',
    },
  },
  on: {
    // Only the built-in Raft is checked at a restart. A library has not reported its commit index yet.
    restarted(check, server, { commitIndex }) {
      const { chain } = check.ledger.committed;
      if (!check.world.raft.about.can.has('core') || commitIndex >= chain.length) return;
      if (
        commitIndex > (server.disk.snapshot?.index ?? 0) &&
        server.observed.chain[commitIndex] !== chain[commitIndex]
      )
        check.fail(server.id, conflictingCommitBreach(check, server, commitIndex));
    },
    commitIndexChanged(check, server, { commitIndex }, before) {
      const { chain } = check.ledger.committed;
      const known = Math.min(commitIndex, chain.length - 1);
      if (server.observed.chain[known] !== chain[known] && commitIndex >= before.commitIndex)
        check.fail(server.id, conflictingCommitBreach(check, server, known));
    },
  },
});

function conflictingCommitBreach(
  { ledger, world }: Check,
  server: ServerView,
  upTo: LogIndex,
): Breach {
  const index = firstDifference(ledger, server, upTo);
  const { by, tick, term } = ledger.committed.get(index);
  const leader = world.nodes.find(({ id }) => id === server.core?.leaderId);
  return {
    details: [
      ...ledger.causes.ofLog(server),
      ...ledger.causes.ofCommit(server.id, index),
      ...(leader === undefined ? [] : ledger.causes.ofSender(leader, index)),
    ],
    about: { nodes: [by], index },
    message: `${server.name} commits a different entry at index ${index} than ${endpointName(by)} did in tick ${tick}`,
    expected: `entry ${ledger.committedText(index)}`,
    observed: logText(server, index, term),
  };
}
