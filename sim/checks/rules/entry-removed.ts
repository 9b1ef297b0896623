import type { LogIndex } from '../../../core/index.ts';
import { positionName } from '../../common/endpoint.ts';
import { hasMajority } from '../../common/majority.ts';
import type { RemovedEntry } from '../facts/replication/logs.ts';
import { lostWriteHeadline } from '../facts/report-texts.ts';
import { type Check, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

const HEADLINE = 'Committed entry removed';

/**
 * A node that lags in term may remove an entry that is committed by now, as in Figure 8 of the paper:
 *
 * 1. n0, leader of term 1 among five nodes, replicates entry 2@1 only to n1, and crashes.
 * 2. n4 wins term 2, and appends 2@2. Its AppendEntries to n1 is delayed.
 * 3. n0 restarts, wins term 3, and commits 2@1 with n2 and n3. n1 hears nothing of term 3.
 * 4. n4's request arrives, and n1 replaces 2@1 with 2@2.
 *
 * The entry is safe, because n1 was not in the quorum that committed it.
 */
const COMMITTED_LATER = {
  when: 'the entry was committed in a term that the node has not reached',
  still: 'a leader before that term had another entry at that index',
};

export const entryRemoved = rule({
  property: 'committed-never-changes',
  code: 'entry-removed',
  headline: HEADLINE,
  evidence: 'act',
  says: 'No node truncates a committed entry.',
  source: 'paper 5.4',
  reports: ['status', 'writes'],
  exemptions: {
    'committed-later': COMMITTED_LATER,
  },
  on: {
    entryRemoved(check, host, _node, removal) {
      if (removal.entry === undefined) checkRemoval(check, host, removal);
    },
  },
});

export const entryReplaced = rule({
  ...like(entryRemoved),
  code: 'entry-replaced',
  headline: 'Committed entry overwritten',
  says: 'No node overwrites a committed entry.',
  exemptions: {
    'committed-later': COMMITTED_LATER,
  },
  on: {
    entryRemoved(check, host, _node, removal) {
      if (removal.entry !== undefined) checkRemoval(check, host, removal);
    },
  },
});

function checkRemoval(
  check: Check<unknown, 'committed-later'>,
  host: HostView,
  { index, entry, how, isCommitted, isCommittedLater }: RemovedEntry,
): void {
  if (isCommittedLater) return check.exempt('committed-later');
  if (!isCommitted) return;
  const { id, name } = host;
  const removed = check.ledger.committedText(index);
  check.fail(id, {
    ...(isOnMajority(check, host, index)
      ? { headline: HEADLINE }
      : lostWriteHeadline(check.ledger, index)),
    facts: [how],
    details: check.ledger.causes.ofLog(host),
    about: { index, term: check.ledger.committed.at(index)?.term },
    message: `${name} removes entry ${removed} from its log, although it is committed`,
    expected: `the committed entry ${removed}`,
    observed: entry === undefined ? 'no entry there' : positionName(entry.index, entry.term),
  });
}

/**
 * Whether a majority has the committed entry on disk, not counting `without`. If so, every future leader has
 * the entry.
 */
function isOnMajority({ ledger, world }: Check, without: HostView, index: LogIndex): boolean {
  return hasMajority(ledger.committedConfiguration.configuration, (id) => {
    const host = world.nodes.at(id);
    if (host === undefined || host === without) return false;
    const held = Math.max(ledger.heldBy(host) ?? 0, host.disk.snapshot?.index ?? 0);
    return held >= index;
  });
}
