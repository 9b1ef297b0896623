// Conformance checks about the log: commands, writes, and what a node has after a restart.

import type { AdapterEntry } from '../messages.ts';
import { serverDeclarationsOf } from '../server/hello.ts';
import {
  type ConformanceCheck,
  ensureApplied,
  nextLeader,
  proposeWithoutWaiting,
  propose,
  supportsInitialLogs,
  withCommit,
  withLeader,
} from './check.ts';
import { withLookalikeBug } from './declared/lookalikes.ts';
import type { ConformanceHost } from './host.ts';
import { AdapterCodeFailed, ensure, ensureRule, Mismatch, toSortedJson } from './mismatch.ts';
import type { ConformanceNode, StoredState } from './node.ts';

export const LOG_CHECKS: readonly ConformanceCheck[] = [
  {
    name: 'commands',
    required: 'every node applies each command once, exactly as it was proposed',
    section: 'entries',
    voters: 'any',
    run: withLeader((cluster, leader) => {
      const commands = ['1.1 set x 5', '1.2 set "name" to  ‹café› \\ 漢字 \u{1f6b2}\n', '1.3 '];
      for (const data of commands) propose(cluster, leader, data);
      ensureApplied(cluster, commands);
    }),
  },
  {
    name: 'a command for a follower',
    required: 'a follower answers `refused`, or later `failed`, and does not pass the command on',
    section: 'refusals',
    // A server answers its clients itself, so it may forward their requests to the leader.
    concerns: (hello) => serverDeclarationsOf(hello) === undefined,
    reports: ['status'],
    voters: 'any',
    run: withLeader((cluster, leader, [follower]) => {
      const { refused } = cluster.call(follower, { call: 'propose', data: '1.1 a' });
      cluster.run(10);
      const refusal = refused ?? cluster.node(follower).lateRefusalOf('1.1 a');
      ensure(refusal !== undefined, 'it accepted the command');
      ensure(leader.commands.length === 0, 'it rejected the command, but the leader applied it');
    }),
  },
  {
    name: 'a slow disk',
    delaysWrites: true,
    required: 'a follower confirms entries only once they are durable',
    section: 'messages',
    rules: ['entries-not-durable'],
    run: withCommit((cluster, leader, [slow, other]) => {
      // A black box may forward commands, so the node that accepted them need not be the leader.
      const slowOnes = cluster.reports('status') ? [slow] : [slow, other];
      if (slowOnes.length === 1) cluster.stop(other);
      for (const id of slowOnes) cluster.slowDisks.add(id);
      proposeWithoutWaiting(cluster, leader, '1.2 b');
      cluster.runUntil(() => cluster.node(slow).writes.length > 0);
      cluster.run(1);
      const isEarly = leader.commands.includes('1.2 b');
      const advice = cluster.reports('writes') ? undefined : PERSIST_FIRST_ADVICE;
      ensureRule(
        'entries-not-durable',
        !isEarly,
        'the leader applied an entry that was durable only on its own disk',
        advice,
      );
      cluster.slowDisks.clear();
      for (const id of slowOnes) cluster.finishWrites(id);
      // Without a status, the presumed leader may have been deposed meanwhile, so only check that a new
      // command commits.
      if (cluster.reports('status')) ensureApplied(cluster, ['1.1 a', '1.2 b']);
      else propose(cluster, leader, '1.3 c');
    }),
  },
  {
    name: 'the progress of peers',
    required: 'a leader reports in `progress` what each peer has acknowledged',
    section: 'status',
    reports: ['writes'],
    needs: ['progress'],
    run: withCommit((cluster, leader, [ahead, behind]) => {
      const before = leader.last.index;
      cluster.stop(behind);
      propose(cluster, leader, '1.2 b');
      const { progress } = leader.answers.findLast((one) => one.progress !== undefined) ?? {};
      for (const [peer, index] of [
        [behind, before],
        [ahead, leader.last.index],
      ]) {
        ensure(
          progress?.find(({ id }) => id === peer)?.match === index,
          `n${peer} has the log up to index ${index}, but the last \`progress\` is ${toSortedJson(progress)}`,
        );
      }
    }),
  },
  {
    name: 'replaced entries',
    required: 'entries that were never committed are replaced by those of the next leader',
    section: 'writes',
    voters: 'any',
    run: withCommit((cluster, old) => {
      cluster.isolate(old.id);
      for (const data of ['1.2 lost', '1.3 lost']) cluster.call(old.id, { call: 'propose', data });
      cluster.run(2);
      // Stop the old leader's clock, or it may step down, campaign, and come back with a higher term.
      cluster.paused.add(old.id);
      const leader = nextLeader(cluster, old);
      cluster.paused.clear();
      cluster.heal();
      propose(cluster, leader, '1.4 b');
      // A black box may have queued the commands instead of appending them, and forward them later.
      ensureApplied(cluster, cluster.reports('status') ? ['1.1 a', '1.4 b'] : leader.commands);
      ensureSameLog(old, leader);
    }),
  },
  {
    name: 'messages that are late or arrive twice',
    required: 'a message that arrives again, or after its term, changes nothing',
    section: 'messages',
    voters: 'any',
    faults: ['duplication'],
    run: withLeader((cluster, leader) => {
      proposeWithoutWaiting(cluster, leader, '1.1 a');
      if (cluster.messages.length === 0) cluster.tick([leader.id]);
      for (let steps = 0; steps < 100 && cluster.messages.length > 0; steps++) {
        const [message] = cluster.messages.splice(0, 1);
        cluster.deliver(message);
        cluster.deliver(message);
      }
      if (cluster.hello.model?.excludes?.includes('reordering') !== true)
        for (const message of cluster.sent.slice(-200)) cluster.deliver(message);
      cluster.run(10);
      ensureApplied(cluster, ['1.1 a']);
    }),
  },
  {
    name: 'a lost write',
    delaysWrites: true,
    required: 'a node that crashes during a write continues from what was durable before',
    section: 'restarts',
    voters: 'any',
    run: withLeader((cluster, leader) => {
      const slow = (leader.id + 1) % cluster.nodes.size;
      cluster.slowDisks.add(slow);
      propose(cluster, leader, '1.1 a', [slow]);
      const disk = cluster.stop(slow);
      cluster.slowDisks.clear();
      cluster.start(slow, disk);
      ensureApplied(cluster, ['1.1 a']);
      ensureSameLog(cluster.node(slow), leader);
    }),
  },
  {
    name: 'a restart',
    required: 'a node has its term and log again, and hands out all committed entries once more',
    section: 'restarts',
    voters: 'any',
    run: withLeader((cluster, leader) => {
      for (const data of ['1.1 a', '1.2 b']) propose(cluster, leader, data);
      const stopped = [...cluster.nodes.values()];
      for (const { id } of stopped) cluster.stop(id);
      for (const { id, disk, status } of stopped) {
        const { role, term } = cluster.start(id, disk).status;
        const had = cluster.reports('writes') ? disk.term : status.term;
        const isSo = term === had || (role === 'candidate' && term > had);
        const where = cluster.reports('writes') ? 'its disk has' : 'it stopped in';
        ensure(isSo, `n${id} is in term ${term}, but ${where} term ${had}`);
      }
      propose(cluster, nextLeader(cluster), '1.3 c');
      ensureApplied(cluster, ['1.1 a', '1.2 b', '1.3 c']);
    }),
  },
  {
    name: 'a log on the disk',
    required: 'entries that were not known to be committed are committed with the next one',
    section: 'restarts',
    reports: ['messages', 'writes'],
    run(cluster) {
      const disk = supportsInitialLogs(cluster) ? preparedDisk(cluster) : undefined;
      try {
        ensureCommitsFromDisk(cluster, disk);
      } catch (error) {
        if (error instanceof AdapterCodeFailed) throw error;
        const { fixed, options } = cluster.hello;
        const isUndeclared = fixed?.noOp === undefined && !options.includes('noOp');
        if (!(error instanceof Mismatch) || disk === undefined || !isUndeclared) throw error;
        throw new Mismatch(error.message, error.advice ?? DECLARE_NO_OP_ADVICE);
      }
    },
  },
];

const PERSIST_FIRST_ADVICE =
  'answer with `write.state` whenever the library stores something, and hold back what it sends after that until `written`';
const DECLARE_NO_OP_ADVICE = withLookalikeBug(
  'if a term of your library’s log can only begin with an empty entry, declare `fixed.noOp: true` in the answer to `hello`',
  'a restart may lose or misread the stored entries',
);

function ensureCommitsFromDisk(
  cluster: ConformanceHost,
  disk: Partial<StoredState> | undefined,
): void {
  const disks = disk === undefined ? writtenDisks(cluster) : [disk, disk, disk];
  for (const [id, each] of disks.entries()) cluster.start(id, each);
  const leader = nextLeader(cluster);
  const { term } = leader.status;
  ensure(term > (disk?.term ?? 0), `n${leader.id} leads term ${term}, which its disk had already`);
  propose(cluster, leader, '1.3 c');
  ensureApplied(cluster, ['1.1 a', '1.2 b', '1.3 c']);
  for (const { index, term: applied } of leader.answers.flatMap(
    ({ committed = [] }) => committed,
  )) {
    const given = disk?.entries?.at(index - 1)?.term ?? applied;
    ensure(
      applied === given,
      `n${leader.id} applied ${index}@${applied}, but its disk had ${index}@${given}`,
    );
  }
}

/**
 * A prepared disk with two commands of different terms. As in a test's initial logs, each term begins with a
 * no-op if the library declares that.
 */
function preparedDisk({ hello }: ConformanceHost): Partial<StoredState> {
  const entries: AdapterEntry[] = [];
  for (const [term, data] of [
    [1, '1.1 a'],
    [3, '1.2 b'],
  ] as const) {
    if (hello.fixed?.noOp === true)
      entries.push({ index: entries.length + 1, term, kind: 'no-op' });
    entries.push({ index: entries.length + 1, term, data });
  }
  return { term: 3, entries };
}

/** Disks with the same two commands, of which no node knows the second to be committed. */
const writtenDisks = withCommit((cluster, leader) => {
  cluster.loses = ({ kind, index = 0 }) => kind === 'append-response' && index > leader.last.index;
  cluster.call(leader.id, { call: 'propose', data: '1.2 b' });
  cluster.run(5);
  cluster.heal();
  return cluster.members.voters.map((id) => cluster.stop(id));
});

function ensureSameLog(follower: ConformanceNode, leader: ConformanceNode): void {
  const disks = [follower.disk, leader.disk];
  const covered = Math.max(...disks.map(({ snapshot }) => snapshot?.index ?? 0));
  const [log, other] = disks.map(({ entries }) =>
    entries.flatMap(({ index, term }) => (index > covered ? [`${index}@${term}`] : [])).join(' '),
  );
  ensure(
    log === other,
    `by its \`write\` answers, n${follower.id} has the log ${log}, and the leader ${other}`,
  );
}
