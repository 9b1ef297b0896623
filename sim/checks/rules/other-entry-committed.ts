import type { LogIndex } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { firstDifference } from '../facts/replication/agreement.ts';
import { logText } from '../facts/replication/logs.ts';
import { type Breach, type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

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
    restarted(check, host, { commitIndex }) {
      const { chain } = check.ledger.committed;
      if (!check.world.raft.about.can.has('core') || commitIndex >= chain.length) return;
      if (
        commitIndex > (host.disk.snapshot?.index ?? 0) &&
        host.observed.chain[commitIndex] !== chain[commitIndex]
      )
        check.fail(host.id, conflictingCommitBreach(check, host, commitIndex));
    },
    commitIndexChanged(check, host, { commitIndex }, before) {
      const { chain } = check.ledger.committed;
      const known = Math.min(commitIndex, chain.length - 1);
      if (host.observed.chain[known] !== chain[known] && commitIndex >= before.commitIndex)
        check.fail(host.id, conflictingCommitBreach(check, host, known));
    },
  },
});

function conflictingCommitBreach({ ledger, world }: Check, host: HostView, upTo: LogIndex): Breach {
  const index = firstDifference(ledger, host, upTo);
  const { by, tick, term } = ledger.committed.get(index);
  const leader = world.nodes.find(({ id }) => id === host.core?.leaderId);
  return {
    details: [
      ...ledger.causes.ofLog(host),
      ...ledger.causes.ofCommit(host.id, index),
      ...(leader === undefined ? [] : ledger.causes.ofSender(leader, index)),
    ],
    about: { nodes: [by], index },
    message: `${host.name} commits a different entry at index ${index} than ${endpointName(by)} did in tick ${tick}`,
    expected: `entry ${ledger.committedText(index)}`,
    observed: logText(host, index, term),
  };
}
