// Conformance checks about membership changes, and about requests that only a leader can answer.

import { serverDeclarationsOf } from '../server/hello.ts';
import {
  changeAndAwaitApply,
  type ConformanceCheck,
  ensureApplied,
  hasMembers,
  retryUntilAccepted,
  propose,
  withCommit,
} from './check.ts';
import { ensure, ensureRule, toSortedJson } from './mismatch.ts';

export const MEMBERSHIP_AND_LEADER_CHECKS: readonly ConformanceCheck[] = [
  {
    name: 'a new member',
    required: 'a new member gets the whole log, and reports the configuration once it applies it',
    section: 'members',
    reports: ['writes'],
    needs: ['changes'],
    run: withCommit((cluster, leader) => {
      const node = cluster.start(3);
      ensure(node.disk.entries.length === 0, 'n3 began a log of its own, although it only joins');
      const members = { voters: [0, 1, 2, 3] };
      changeAndAwaitApply(cluster, leader, members);
      propose(cluster, leader, '1.2 b');
      ensureApplied(cluster, ['1.1 a', '1.2 b']);
      ensure(
        hasMembers(node, members),
        `the last \`members\` it applied: ${toSortedJson(node.members)}`,
      );
    }),
  },
  {
    name: 'a removed member',
    required: 'the others continue without a removed member',
    section: 'members',
    reports: ['writes'],
    needs: ['changes'],
    voters: 2,
    run: withCommit((cluster, leader) => {
      changeAndAwaitApply(cluster, leader, { voters: [leader.id] });
      cluster.stop(1 - leader.id);
      propose(cluster, leader, '1.2 b');
    }),
  },
  {
    name: 'a learner',
    required: 'a learner gets the log, but its disk does not count',
    section: 'members',
    reports: ['writes'],
    needs: ['changes', 'learners'],
    run: withCommit((cluster, leader, [one, other]) => {
      cluster.start(3);
      changeAndAwaitApply(cluster, leader, { voters: [0, 1, 2], learners: [3] });
      propose(cluster, leader, '1.2 b');
      cluster.stop(one);
      cluster.slowDisks.add(3);
      propose(cluster, leader, '1.3 without the learner', [3]);
      cluster.slowDisks.clear();
      cluster.finishWrites(3);
      cluster.stop(other);
      cluster.call(leader.id, { call: 'propose', data: '1.4 d' });
      ensure(
        !cluster.runUntil(() => leader.commands.includes('1.4 d')),
        'the leader committed a command that only its own disk and that of the learner have',
      );
    }),
  },
  {
    name: 'several changes in one step',
    required: 'two voters can be replaced by one `change`',
    section: 'members',
    reports: ['writes'],
    needs: ['changes', 'joint-consensus'],
    run: withCommit((cluster, leader) => {
      for (const id of [3, 4]) cluster.start(id);
      changeAndAwaitApply(cluster, leader, { voters: [leader.id, 3, 4] });
      for (const id of [0, 1, 2]) if (id !== leader.id) cluster.stop(id);
      propose(cluster, leader, '1.2 b');
    }),
  },
  {
    name: 'a read',
    required: 'a leader confirms a read only while a majority answers it',
    section: 'reads',
    rules: ['read-without-quorum'],
    needs: ['reads'],
    run: withCommit((cluster, leader) => {
      const { commit } = leader.status;
      cluster.call(leader.id, { call: 'read', request: '2.1' });
      cluster.run(10);
      cluster.runUntil(() => leader.reads.length > 0);
      const [read] = leader.reads;
      ensure(
        read?.request === '2.1',
        `after ${10 + cluster.patience} ticks, its \`reads\` were ${toSortedJson(leader.reads)}`,
      );
      const covers = read.index >= commit || !cluster.reports('writes');
      ensure(covers, `at index ${read.index}, although ${commit} was committed`);
      cluster.loses = () => true;
      // A server's leases cannot be turned off, so they have to run out.
      if (serverDeclarationsOf(cluster.hello)?.reads === 'lease')
        cluster.run(cluster.options.electionTimeoutTicksMax);
      cluster.call(leader.id, { call: 'read', request: '2.2' });
      cluster.run(5);
      ensureRule(
        'read-without-quorum',
        leader.reads.length === 1,
        'it confirmed a read that no other node had answered',
      );
    }),
  },
  {
    name: 'a read at a follower',
    required: 'a follower rejects a read, or confirms it after a `read-response`',
    section: 'reads',
    reports: ['messages'],
    rules: ['read-without-quorum'],
    needs: ['reads'],
    // A server forwards a read in an RPC that has no name. Runs check the value that it returns.
    concerns: (hello) => serverDeclarationsOf(hello) === undefined,
    run: withCommit((cluster, _, [id]) => {
      const follower = cluster.node(id);
      const before = cluster.sent.length;
      if (cluster.call(id, { call: 'read', request: '2.1' }).refused !== undefined) return;
      cluster.runUntil(
        () => follower.reads.length > 0 || follower.lateRefusalOf('2.1') !== undefined,
      );
      const isAnswered = cluster.sent
        .slice(before)
        .some(({ kind, to, refused = false }) => kind === 'read-response' && to === id && !refused);
      ensureRule(
        'read-without-quorum',
        follower.reads.length === 0 || isAnswered,
        `n${id} confirmed a read, but no \`read-response\` had granted it`,
        'if the library forwards reads, give those messages the kinds `read-request` and `read-response`, with term 0 if they have none',
      );
    }),
  },
  {
    name: 'a leadership transfer',
    required: 'after `transfer`, the target leads the next term',
    section: 'elections',
    reports: ['status'],
    needs: ['transfer'],
    run: withCommit((cluster, leader, [to]) => {
      retryUntilAccepted(cluster, () => cluster.call(leader.id, { call: 'transfer', to }).refused);
      const hasMoved = cluster.runUntil(() => cluster.leader?.id === to);
      const next = cluster.leader === undefined ? 'no node' : `n${cluster.leader.id}`;
      const answered = `${next} leads instead of n${to}`;
      // A TimeoutNow proves that the adapter passed the call on, so a failed transfer is then the library's
      // fault.
      ensure(hasMoved || cluster.sent.some(({ kind }) => kind === 'timeout-now'), answered);
      ensureRule('transfer-fails', hasMoved, answered);
    }),
  },
];
