// Conformance checks about `reports`: an adapter reports what it declares, and never reads a status in the
// middle of an update.

import type { AdapterReport } from '../../index.ts';
import {
  type ConformanceCheck,
  ensureApplied,
  nextLeader,
  proposeWithoutWaiting,
  propose,
  withCommit,
  withLeader,
} from './check.ts';
import type { ConformanceHost } from './host.ts';
import { ensure, toSortedJson } from './mismatch.ts';
import type { ConformanceNode } from './node.ts';

/**
 * How many commands a stopped node misses. It then needs a snapshot even if the library keeps a few older
 * entries.
 */
const MISSED_COMMANDS = 40;

export function missingReportAdvice(report: AdapterReport): string {
  return `report that, or give \`reports\` without \`${report}\` in the answer to \`hello\``;
}

export const DECLARED_REPORTS: readonly ConformanceCheck[] = [
  {
    name: 'reports: messages',
    required: 'with `messages` in `reports`, requests for votes and appends have their `kind`',
    section: 'messages',
    reports: ['messages'],
    voters: 'any',
    run: withLeader((cluster, leader) => {
      if (cluster.has('clients')) proposeWithoutWaiting(cluster, leader, '1.1 a');
      for (const kind of ['vote-request', 'vote-response', 'append-request', 'append-response']) {
        ensure(
          cluster.runUntil(() => cluster.sent.some((message) => message.kind === kind)),
          `n${leader.id} was elected${cluster.has('clients') ? ' and took a command' : ''}, but no message was of the kind \`${kind}\``,
          missingReportAdvice('messages'),
        );
      }
    }),
  },
  {
    name: 'reports: writes',
    required:
      'with `writes` in `reports`, a command is in `write.entries`, and then in `committed`',
    section: 'writes',
    reports: ['writes'],
    voters: 'any',
    run: withLeader((cluster, leader) => {
      const { id, answers } = leader;
      proposeWithoutWaiting(cluster, leader, '1.1 a');
      const isApplied = cluster.runUntil(() => leader.commands.length > 0);
      const isWritten = answers.some(({ write }) => write?.entries?.some(({ kind }) => !kind));
      const field = isWritten ? 'committed' : 'write.entries';
      ensure(
        isWritten && isApplied,
        `n${id} took a command, but did not report it in \`${field}\``,
        missingReportAdvice('writes'),
      );
    }),
  },
];

export const REPORTED_CONFIGURATION_CHECK: ConformanceCheck = {
  name: 'a reported configuration',
  required: 'each node of a new cluster reports the `members` of its call `start`',
  section: 'members',
  voters: 'any',
  concerns: ({ can }) => can.includes('reported-configuration'),
  run(cluster) {
    const { voters } = cluster.members;
    const nodes = voters.map((id) => cluster.start(id));
    cluster.runUntil(() => nodes.every(({ status }) => status.members !== undefined));
    for (const node of nodes) ensureInitialMembers(node, voters);
  },
};

function ensureInitialMembers({ id, status }: ConformanceNode, initial: readonly number[]): void {
  const { members } = status;
  ensure(
    members !== undefined,
    `no status of n${id} had \`members\``,
    'add the configuration that the node uses, or remove `reported-configuration` from `can`',
  );
  const { voters, outgoing = [], learners = [] } = members;
  const reported = `n${id} reported the configuration ${toSortedJson(members)}`;
  const unknown = [...voters, ...outgoing, ...learners].find((one) => !initial.includes(one));
  ensure(
    unknown === undefined,
    `${reported}, but this cluster has no node ${unknown ?? ''}`,
    'name each node by the `id` of its `start`, which begins at 0; if your library shifts the ids, shift them back',
  );
  ensure(
    voters.length > 0,
    `${reported}, which has no voter, although n${id} founded the cluster`,
    'until its log has a configuration entry, a node uses the `members` of `start`: report those; only a node with `joins` may have no voter',
  );
  ensure(
    initial.every((one) => voters.includes(one)) && outgoing.length + learners.length === 0,
    `${reported}, but the cluster began with the voters ${toSortedJson(initial)}`,
    voters.includes(id)
      ? 'report all voters, and give `outgoing` only in a joint configuration'
      : 'if your library keeps only the peers of a node, add the node itself while it is a voter',
  );
}

export const CONSISTENT_STATUS_CHECK: ConformanceCheck = {
  name: 'a status during a write',
  required: 'a status is read before or after a call of the library, and never in the middle',
  section: 'status',
  reports: ['status'],
  voters: 'any',
  run(cluster, newCluster) {
    // An old leader hears of the next term from a candidate, or from its successor.
    withCommit((_, old) => deposeAndCheckStatus(cluster, old))(cluster);
    const other = newCluster();
    withCommit((_, old) => {
      other.isolate(old.id);
      deposeAndCheckStatus(other, old);
    })(other);
  },
};

function deposeAndCheckStatus(cluster: ConformanceHost, old: ConformanceNode): void {
  cluster.paused.add(old.id);
  nextLeader(cluster, old);
  cluster.paused.clear();
  cluster.heal();
  cluster.runUntil(() => old.status.role !== 'leader');
  for (const node of cluster.nodes.values()) ensureConsistentStatus(node);
}

/**
 * Fails if a status was read in the middle of a step-down: it shows a leader with the new term, and the node
 * is a follower after nothing but `written` calls.
 */
function ensureConsistentStatus({ id, answers, calls }: ConformanceNode): void {
  let last = answers[0].status;
  let half = undefined as string | undefined;
  for (const [at, { write, statusAfterWrite, status = statusAfterWrite }] of answers.entries()) {
    if (calls[at] !== 'written') half = undefined;
    if (status === undefined) continue;
    ensure(
      half === undefined || status.role !== 'follower' || status.term !== last?.term,
      `n${id} reported ${half ?? ''} while it stored that term, and was a follower as soon as the write had ended`,
      'read the status once the library’s call has returned; a kit does that if you give it each write with `store`',
    );
    const keepsRole =
      status.role === 'leader' && last?.role === 'leader' && status.term > last.term;
    if (keepsRole && write !== undefined) half = `that it leads term ${status.term}`;
    last = status;
  }
}

export const RESTORED_SNAPSHOT_CHECK: ConformanceCheck = {
  name: 'a node that was away',
  required: 'a node catches up, and reports a snapshot that its library loads in `restored`',
  section: 'restarts',
  voters: 'any',
  concerns: ({ reports }) => reports?.includes('writes') === false,
  run: withCommit((cluster, leader, [late]) => {
    const disk = cluster.stop(late);
    const commands = Array.from({ length: MISSED_COMMANDS }, (_, at) => `4.${at + 1} more`);
    for (const data of commands) propose(cluster, leader, data);
    cluster.start(late, disk);
    ensureApplied(cluster, ['1.1 a', ...commands]);
    cluster.start(late, cluster.stop(late));
    ensureApplied(cluster, ['1.1 a', ...commands]);
  }),
};
