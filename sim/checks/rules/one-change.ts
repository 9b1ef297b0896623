import type { ConfigurationAt, Entry, LogIndex } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { positionName } from '../../common/endpoint.ts';
import { isJoint, isSoleVoter } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { countChanged } from '../facts/replication/configurations.ts';
import { provenCommit } from '../facts/replication/disks.ts';
import { type Breach, type Check, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

/**
 * A blocking write can hide the commit that permits the next change:
 *
 * 1. The leader n0 appends C-old,new, and the acknowledgements of both majorities reach it.
 * 2. In one call, n0 commits C-old,new, appends C-new, and blocks on that write.
 * 3. Until the write ends, n0's status shows the old commitIndex, so both changes look uncommitted.
 */
const HIDDEN_COMMIT_EXEMPTION = {
  when: 'the leader shows that commit only after the write of the new configuration',
  still: 'the acknowledgements of a quorum have reached it',
};

export const earlierChangeOpen = rule({
  property: 'one-change-at-a-time',
  code: 'earlier-change-open',
  headline: 'Two membership changes at once',
  evidence: 'act',
  says: 'A leader appends a membership change only once the previous change is committed.',
  source: 'thesis 4.1',
  reports: ['status', 'writes'],
  exemptions: {
    'hidden-commit': HIDDEN_COMMIT_EXEMPTION,
    'repeated-configuration': {
      when: 'a new leader appends its configuration again, in place of a no-op',
      still: 'the members are the same, and it is the first configuration of that term',
    },
  },
  on: {
    changeAppended(check, host, node, change) {
      const { entry, before, earlierIndex, commitIndex, hiddenCommit, isRepeat } = change;
      if (earlierIndex <= commitIndex) return;
      if (earlierIndex <= hiddenCommit) return check.exempt('hidden-commit');
      if (isRepeat && isFirstConfigurationOfTerm(node, entry))
        return check.exempt('repeated-configuration');
      const { index, configuration } = entry;
      const earlier = configuration === null ? 'another' : configurationText(before.configuration);
      check.fail(host.id, {
        ...weakenIfCommitProven(check, node, { ...before, index: earlierIndex }, entry),
        about: { index },
        message: `${appendedChangeText(host, entry)} after ${earlier}, which is at index ${earlierIndex} and not committed`,
        expected: 'no other configuration until it is committed',
        observed: configuration === null ? 'a change' : configurationText(configuration),
      });
    },
  },
});

export const noCommitInTerm = rule({
  ...like(earlierChangeOpen),
  code: 'no-commit-in-term',
  headline: 'Membership change before the leader’s first commit',
  says: 'A leader with other voters commits an entry of its term before a single-server change that takes effect on append.',
  source: 'thesis 4.1, as corrected',
  exemptions: {
    'hidden-commit': HIDDEN_COMMIT_EXEMPTION,
  },
  on: {
    changeAppended(check, host, node, { entry, before, earlierIndex, commitIndex, hiddenCommit }) {
      const { index, term, configuration } = entry;
      const { configuration: old } = before;
      if (earlierIndex > hiddenCommit || configuration === null) return;
      const isSingle =
        !isJoint(old) &&
        !isJoint(configuration) &&
        countChanged(old.voters, configuration.voters) === 1;
      const isOwn = (at: LogIndex): boolean =>
        (check.ledger.committed.at(at)?.term ?? node.log.termAt(at) ?? 0) >= term;
      // The danger is that an earlier leader's uncommitted change of another voter still wins an election.
      // That cannot happen after a commit in this term, or without the vote of a sole voter.
      if (!isSingle || isOwn(commitIndex) || isSoleVoter(old, host.id)) return;
      if (isOwn(hiddenCommit)) return check.exempt('hidden-commit');
      check.fail(host.id, {
        ...weakenIfCommitProven(check, node, before, entry),
        about: { index, term },
        message: `${appendedChangeText(host, entry)} before it has committed an entry of term ${term}`,
        expected: 'without a joint configuration, a leader first commits an entry of its own term',
        observed: `commitIndex ${node.commitIndex}`,
      });
    },
  },
});

function isFirstConfigurationOfTerm({ log }: NodeView, { index, term }: Entry): boolean {
  for (let at = index - 1; log.entryAt(at)?.term === term; at--)
    if (log.entryAt(at)?.kind === 'configuration') return false;
  return true;
}

/**
 * Weakens the evidence to `convention` if the disks prove the required commit, so that only the leader's
 * status lacks it.
 */
function weakenIfCommitProven(
  { world }: Check,
  leader: NodeView,
  earlier: ConfigurationAt,
  { index }: Entry,
): Pick<Breach, 'evidence'> {
  return provenCommit(world.nodes, leader, earlier, index - 1) > 0
    ? { evidence: 'convention' }
    : {};
}

function appendedChangeText({ name }: HostView, { index, term, configuration }: Entry): string {
  const what =
    configuration === null
      ? 'a membership change'
      : `the configuration ${configurationText(configuration)}`;
  return `${name} appends ${what} at ${positionName(index, term)}`;
}
