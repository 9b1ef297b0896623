import type { ConfigurationAt, Entry } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { positionName } from '../../common/endpoint.ts';
import { isJoint, isSoleVoter } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import { countChanged } from '../facts/configurations.ts';
import { provenCommit } from '../facts/disks.ts';
import { type Breach, type Check, rule } from '../rule.ts';

export const earlierChangeOpen = rule({
  property: 'one-change-at-a-time',
  code: 'earlier-change-open',
  headline: 'Two membership changes at once',
  evidence: 'act',
  says: 'A leader appends a membership change only once the previous change is committed.',
  source: 'thesis 4.1',
  reports: ['status', 'writes'],
  on: {
    changeAppended(check, server, node, { entry, before, earlierIndex, commitIndex }) {
      if (earlierIndex <= commitIndex) return;
      const { index, configuration } = entry;
      const earlier = configuration === null ? 'another' : configurationText(before.configuration);
      check.fail(server.id, {
        ...evidenceOf(check, node, { ...before, index: earlierIndex }, entry),
        about: { index },
        message: `${appending(server, entry)} after ${earlier}, which is at index ${earlierIndex} and not committed`,
        expected: 'no other configuration until it is committed',
        observed: configuration === null ? 'a change' : configurationText(configuration),
      });
    },
  },
});

export const noCommitInTerm = rule({
  property: 'one-change-at-a-time',
  code: 'no-commit-in-term',
  headline: 'Membership change before the leader’s first commit',
  evidence: 'act',
  says: 'A leader with other voters commits an entry of its term before a single-server change that takes effect on append.',
  source: 'thesis 4.1, as corrected',
  reports: ['status', 'writes'],
  on: {
    changeAppended(check, server, node, { entry, before, earlierIndex, commitIndex }) {
      const { index, term, configuration } = entry;
      const { configuration: old } = before;
      if (earlierIndex > commitIndex || configuration === null) return;
      const isSingle =
        !isJoint(old) &&
        !isJoint(configuration) &&
        countChanged(old.voters, configuration.voters) === 1;
      const committedTerm =
        check.ledger.committed.at(commitIndex)?.term ?? node.log.termAt(commitIndex) ?? 0;
      // An earlier leader's change of another voter may still win, unless it needs the vote of a sole voter.
      if (!isSingle || committedTerm >= term || isSoleVoter(old, server.id)) return;
      check.fail(server.id, {
        ...evidenceOf(check, node, before, entry),
        about: { index, term },
        message: `${appending(server, entry)} before it has committed an entry of term ${term}`,
        expected: 'without a joint configuration, a leader first commits an entry of its own term',
        observed: `commitIndex ${node.commitIndex}`,
      });
    },
  },
});

/** If the disks prove the commit, only the leader's status lacks it. */
function evidenceOf(
  { world }: Check,
  leader: NodeView,
  earlier: ConfigurationAt,
  { index }: Entry,
): Pick<Breach, 'evidence'> {
  return provenCommit(world.nodes, leader, earlier, index - 1) > 0
    ? { evidence: 'convention' }
    : {};
}

function appending({ name }: Server, { index, term, configuration }: Entry): string {
  const what =
    configuration === null
      ? 'a membership change'
      : `the configuration ${configurationText(configuration)}`;
  return `${name} appends ${what} at ${positionName(index, term)}`;
}
