import type { Configuration, NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { endpointName, endpointNames, positionName } from '../../common/endpoint.ts';
import { hasMajority, isSoleVoter, commitQuorumTestOf } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { otherQuorumDetails } from '../facts/causes.ts';
import {
  OTHER_QUORUM_EXEMPTIONS,
  recordQuorumExemptions,
} from '../facts/replication/commit-quorums.ts';
import { type CommitToVerify, quorumFacts } from '../facts/replication/commits.ts';
import { storesWithoutTerm } from '../facts/replication/disks.ts';
import { type Check, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const noQuorum = rule({
  property: 'commit-durability',
  code: 'no-quorum',
  headline: 'Commit without a quorum',
  evidence: 'act',
  says: 'When a leader commits an entry, a quorum has it on disk.',
  source: 'paper 5.3',
  reports: ['status', 'writes'],
  exemptions: {
    ...OTHER_QUORUM_EXEMPTIONS,
    // A legal run, with n2 cut off:
    //
    // 1. n1 stores entry 2, and acknowledges it. The response is delayed.
    // 2. The test wipes n1's disk.
    // 3. The response arrives, and the leader n0 commits entry 2, which is now on its own disk only.
    'wiped-disk': {
      when: 'the test has wiped a disk, whose acknowledgement may still arrive',
      still: 'the entry was durable on that disk',
    },
  },
  on: {
    commitInDoubt(check, host, node, commit) {
      const { nodes, raft } = check.world;
      const { configurations, isStored, isDurable } = commit;
      if (isDurable) {
        recordQuorumExemptions(check, host, commit, isStored);
        const isKept = (id: NodeId): boolean => isStored(id) && !nodes[id].disk.wiped;
        if (!configurations.some((one) => commitQuorumTestOf(raft.about)(one, isKept)))
          check.exempt('wiped-disk');
      } else if (!lacksOnlyLeadersWrite(check, host, commit))
        reportCommitWithoutQuorum(check, host, node, commit);
    },
  },
});

export const ownWriteCountedEarly = rule({
  ...like(noQuorum),
  code: 'own-write-counted-early',
  headline: 'Commit before the leader’s own write is durable',
  says: 'A leader counts toward a commit only once its own write is durable.',
  source: 'thesis 10.2.1',
  exemptions: {
    'during-write': {
      when: 'only a status during a blocking write shows the commit, and conventions do not fail',
      still: 'the rule applies once the node applies the entry or announces the commit',
    },
  },
  on: {
    commitInDoubt(check, host, node, commit) {
      if (commit.isDurable || !lacksOnlyLeadersWrite(check, host, commit)) return;
      if (check.ledger.claim.putOff()) return check.exempt('during-write');
      reportCommitWithoutQuorum(check, host, node, commit);
    },
  },
});

/**
 * The configuration whose quorum the node most likely used for a commit. A single call may both apply a
 * change that makes the node the sole voter, and commit.
 */
function likelyCommitConfiguration(id: NodeId, { configurations }: CommitToVerify): Configuration {
  const alone = configurations.find((one) => isSoleVoter(one, id));
  return alone ?? configurations[0];
}

function lacksOnlyLeadersWrite(check: Check, leader: HostView, commit: CommitToVerify): boolean {
  const counts = (id: NodeId): boolean => id === leader.id || commit.isStored(id);
  return commit.byLeader && hasMajority(likelyCommitConfiguration(leader.id, commit), counts);
}

function reportCommitWithoutQuorum(
  check: Check,
  host: HostView,
  { currentTerm: term }: NodeView,
  commit: CommitToVerify,
): void {
  const { id, name } = host;
  const { entry, isStored } = commit;
  const configuration = likelyCommitConfiguration(id, commit);
  const holders = [...check.world.nodes.keys()].filter(isStored);
  const disks = `the disks of ${holders.map(endpointName).join(', ')} only`;
  const termless = check.world.nodes.flatMap((one) =>
    storesWithoutTerm(one, entry) ? one.id : [],
  );
  const have = termless.length === 1 ? 'has' : 'have';
  check.fail(id, {
    facts: isSoleVoter(configuration, id) ? ['sole-voter'] : quorumFacts(configuration, holders),
    details: otherQuorumDetails(check.ledger, host, isStored),
    about: { index: entry.index, term },
    message: `${name} commits ${positionName(entry.index, entry.term)} in term ${term}, but no quorum has it on disk`,
    expected: `it is on the disks of a quorum of ${configurationText(configuration)}`,
    observed: `it is on ${holders.length === 0 ? 'no disk' : disks}`,
    ...(termless.length > 0 && {
      expected: `it and its term are on the disks of a quorum of ${configurationText(configuration)}`,
      observed: `${endpointNames(termless)} ${have} stored the entry, but not term ${entry.term}; ${holders.length === 0 ? 'no disk has both' : `both are on ${disks}`}`,
    }),
  });
}
