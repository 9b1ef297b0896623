import type { LogIndex } from '../../../core/index.ts';
import type { NodeView } from '../../common/node-view.ts';
import { logBaseAfterPendingWrites } from '../facts/replication/snapshots.ts';
import { type Check, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const logGrows = rule({
  property: 'bounded-log',
  code: 'log-grows',
  headline: 'Log is not compacted',
  evidence: 'convention',
  says: 'With a snapshot policy and an intact disk, the log in memory stays bounded.',
  source: 'paper 7',
  reports: ['status', 'writes'],
  exemptions: {
    'unknown-configuration': {
      when: 'a node that has joined has applied no configuration yet, so it can take no snapshot',
      still: 'it compacts once it has applied one',
    },
    transfer: {
      when: 'the host keeps the entries that the receiver of a snapshot needs next',
      still: 'it compacts once that receiver has been down for 60 election timeouts',
    },
  },
  on: {
    logStaysLong(check, host, node, limit) {
      const { baseIndex } = node.log;
      if (logBaseAfterPendingWrites(host.disk).index >= baseIndex)
        reportGrowth(check, host, node, { baseIndex, limit, where: 'in its log' });
    },
  },
});

export const diskGrows = rule({
  ...like(logGrows),
  code: 'disk-grows',
  headline: 'Log is not compacted on disk',
  says: 'With a snapshot policy and an intact disk, the log on disk stays bounded.',
  source: 'thesis 5.1.2',
  on: {
    logStaysLong(check, host, node, limit) {
      const baseIndex = logBaseAfterPendingWrites(host.disk).index;
      if (baseIndex < node.log.baseIndex)
        reportGrowth(check, host, node, { baseIndex, limit, where: 'on its disk' });
    },
  },
});

function reportGrowth(
  check: Check,
  { id, name }: HostView,
  { lastApplied }: NodeView,
  { baseIndex, limit, where }: { baseIndex: LogIndex; limit: number; where: string },
): void {
  const { snapshotEvery, snapshotKeep } = check.world.settings;
  // Whitewater knows a library's log only from what its adapter reports.
  const source =
    check.world.raft.library === undefined
      ? ''
      : ', by the adapter’s writes; one with `keepsLog` or `taken` removes entries only with `compact`';
  check.fail(id, {
    message: `${name}’s log keeps growing, although snapshot.every is ${snapshotEvery} and snapshot.keep is ${snapshotKeep}`,
    expected: `at most ${limit} of the applied entries ${where}`,
    observed: `${lastApplied - baseIndex} entries, from ${baseIndex + 1} to ${lastApplied}${source}`,
  });
}
