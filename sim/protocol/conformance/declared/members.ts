// Checks what an adapter declares about membership changes.

import { contractOf } from '../../hello.ts';
import {
  askForChange,
  campaignUntil,
  changeAndAwaitApply,
  type ConformanceCheck,
  ensureAccepted,
  hasMembers,
  ticksToCampaign,
  withCommit,
  initialVotersWithout,
} from '../check.ts';
import type { ConformanceHost } from '../host.ts';
import { ensure } from '../mismatch.ts';
import type { ConformanceNode } from '../node.ts';
import { declarationCheck, type ObservedValue, optionChecks } from './declaration.ts';

export const DECLARED_MEMBERS: readonly ConformanceCheck[] = [
  declarationCheck('configuration', {
    says: 'when a new configuration takes effect',
    reports: ['writes'],
    needs: ['changes'],
    watch(cluster, newCluster) {
      const atLeader = configurationAtLeader(cluster);
      if (atLeader.value === 'apply' || !isElectedByOldVoters(newCluster())) return atLeader;
      return {
        value: 'apply',
        because: 'a follower that had the entry of a change was elected by the old voters alone',
      };
    },
  }),
  ...optionChecks('jointConsensus', {
    says: 'whether a change of one voter is joint',
    reports: ['writes'],
    needs: ['changes'],
    watch: withCommit((cluster, leader, [removed]) => {
      changeAndAwaitApply(cluster, leader, initialVotersWithout(cluster, removed));
      const value = leader.applied.some(({ members }) => (members?.outgoing?.length ?? 0) > 0);
      return { value, because: `it removed a voter ${value ? 'with' : 'without'} a joint step` };
    }),
  }),
  declarationCheck('joiners', {
    says: 'whether a node that joins knows the initial configuration',
    reports: ['messages', 'writes'],
    needs: ['changes'],
    watch(cluster) {
      cluster.start(0, {}, { joins: true });
      const started = 'n0, started with `joins` and an empty disk,';
      return ticksToCampaign(cluster, 0) === Infinity
        ? { value: 'empty', because: `${started} asked none of the initial voters for a vote` }
        : { value: 'first-members', because: `${started} asked the initial voters for votes` };
    },
  }),
  declarationCheck('removedLeader', {
    says: 'what a leader does once its own removal is committed',
    reports: ['writes'],
    needs: ['changes'],
    watch: withCommit((cluster, leader) => {
      const members = initialVotersWithout(cluster, leader.id);
      const hasLeft = (): boolean => leader.status.role !== 'leader';
      const asked = leader.answers.length;
      if (askForChange(cluster, leader, members) !== undefined) {
        return {
          value: 'steps-down',
          because: 'a leader refuses to remove itself',
          allows: () => true,
        };
      }
      if (hasLeft()) {
        return {
          value: 'steps-down',
          because: 'the leader stepped down at once',
          // Messages take no time here, so a leader that waits to be turned away by a peer leaves in the same tick.
          allows: (declared) =>
            declared === 'steps-down-later' && leftAtLaterMessage(leader, asked),
        };
      }
      ensure(
        hasMembers(leader, members),
        'the leader neither rejected nor applied its own removal',
      );
      const { now, patience } = cluster;
      if (!cluster.runUntil(hasLeft)) {
        return { value: 'keeps-leading', because: `the leader still led after ${patience} ticks` };
      }
      return {
        value: 'steps-down-later',
        because: `the leader stepped down only in tick ${cluster.now - now} after that`,
      };
    }),
  }),
  declarationCheck('removedNodes', {
    says: 'whether a leader keeps trying to tell a node of its removal',
    reports: ['writes'],
    needs: ['changes'],
    watch(cluster, newCluster) {
      const { patience } = cluster;
      if (learnsOfRemovalAfter(cluster, patience)) {
        return {
          value: 'told',
          because: `a node that was cut off for ${patience} ticks still applied its removal`,
          // A follower that pulls learns of its removal by itself, so `not-told` is right as well.
          allows: () => cluster.followersPull(),
        };
      }
      return {
        value: 'not-told',
        because: 'a node that was cut off during its removal never applied it',
        // A leader may give up after a while, so `told` is right if it holds for a short partition.
        // No run can show what a manual says, so `stopped-by-host` is right as well.
        allows: (declared) =>
          declared === 'stopped-by-host' ||
          learnsOfRemovalAfter(newCluster(), cluster.options.heartbeatTicks),
      };
    },
  }),
  declarationCheck('ids', {
    says: 'whether a removed node can be added again',
    reports: ['writes'],
    needs: ['changes'],
    watch: withCommit((cluster, leader, [id]) => {
      changeAndAwaitApply(cluster, leader, initialVotersWithout(cluster, id));
      cluster.stop(id);
      cluster.run(cluster.patience);
      const node = cluster.start(id, {}, { joins: true });
      const refusal = askForChange(cluster, leader, cluster.members);
      if (refusal !== undefined) {
        return {
          value: 'never-reused',
          because: `the leader refused to add n${id} again: ${refusal}`,
        };
      }
      cluster.call(leader.id, { call: 'propose', data: '1.2 b' });
      if (!cluster.runUntil(() => node.commands.includes('1.2 b'))) {
        return {
          value: 'never-reused',
          because: `n${id} did not catch up when it was added again`,
        };
      }
      // `never-reused` is right as well, because a library's manual may forbid what its code allows.
      return { value: 'reusable', because: `n${id} was added again`, allows: () => true };
    }),
  }),
  declarationCheck('demotions', {
    says: 'whether a voter can become a learner',
    reports: ['writes'],
    needs: ['changes', 'learners'],
    watch: withCommit((cluster, leader, [id]) => {
      const refusal = askForChange(cluster, leader, {
        ...initialVotersWithout(cluster, id),
        learners: [id],
      });
      return refusal === undefined
        ? { value: 'possible', because: `the leader agreed to make n${id} a learner` }
        : { value: 'impossible', because: `the leader rejected that for n${id}: ${refusal}` };
    }),
  }),
];

const configurationAtLeader = withCommit(
  (cluster, leader, [removed, away]): ObservedValue<'append' | 'apply'> => {
    const before = leader.last.index;
    // The two connected nodes are a majority of the old voters, but not of the new ones.
    cluster.isolate(away);
    const refusal = askForChange(cluster, leader, initialVotersWithout(cluster, removed));
    if (leader.last.index > before) {
      return { value: 'apply', because: 'a majority of the old voters alone committed a change' };
    }
    const entry = leader.disk.entries.find(({ index }) => index > before);
    if (entry === undefined) ensureAccepted(refusal);
    ensure(entry?.kind === 'configuration', 'the leader wrote no `configuration` entry');
    const { configuration } = contractOf(cluster.hello);
    ensure(
      entry.members !== undefined || configuration !== 'append',
      'a configuration takes effect when it is appended, but the `configuration` entry in `write` has no `members`',
    );
    return { value: 'append', because: 'a change waited for a majority of the new voters' };
  },
);

/**
 * Whether a follower with an uncommitted removal in its log can be elected by the old voters alone. A leader
 * may adopt a configuration earlier than its followers, but elections depend on the followers.
 */
const isElectedByOldVoters = withCommit((cluster, leader, [removed, id]) => {
  const follower = cluster.node(id);
  const before = leader.last.index;
  const hasEntry = (): boolean =>
    follower.disk.entries.some(({ index, kind }) => index > before && kind === 'configuration');
  cluster.loses = ({ from, to }) =>
    from === removed || to === removed || (from === id && hasEntry());
  askForChange(cluster, leader, initialVotersWithout(cluster, removed));
  if (!hasEntry() || follower.last.index > before) return false;
  cluster.stop(leader.id);
  cluster.heal();
  return campaignUntil(cluster, id, () => follower.status.role === 'leader');
});

/** Whether a node learns of its removal, if it is cut off until `ticks` after the commit. */
function learnsOfRemovalAfter(cluster: ConformanceHost, ticks: number): boolean {
  return withCommit((_, leader, [id]) => {
    const members = initialVotersWithout(cluster, id);
    cluster.isolate(id);
    changeAndAwaitApply(cluster, leader, members);
    cluster.run(ticks);
    cluster.heal();
    return cluster.runUntil(() => hasMembers(cluster.node(id), members));
  })(cluster);
}

/** Whether a leader has applied a configuration in one of its answers from `first` on, and still led after that. */
function leftAtLaterMessage({ answers, calls }: ConformanceNode, first: number): boolean {
  const applied = answers.findIndex(
    ({ committed = [] }, at) =>
      at >= first && committed.some(({ members }) => members !== undefined),
  );
  const left = answers.findIndex(
    ({ status }, at) => at >= first && (status?.role ?? 'leader') !== 'leader',
  );
  return applied >= 0 && left > applied && calls[left] === 'step';
}
