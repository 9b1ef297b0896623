// Conformance checks for a library that keeps running while its writes are queued. An adapter that reports
// each write only when it begins makes a correct library look wrong.

import {
  LATE_ENTRIES_ADVICE,
  IMPLIED_TERM_ADVICE,
  revertsImpliedTermOrVote,
} from '../queued-writes.ts';
import { type ConformanceCheck, withCommit } from './check.ts';
import type { ConformanceHost } from './host.ts';
import { findLeader } from './leaders.ts';
import { ensure, Mismatch } from './mismatch.ts';
import { type ConformanceNode, storedLogEnd } from './node.ts';

const SHARED_CHECK_FIELDS = {
  section: 'writes',
  reports: ['writes'],
  faults: ['disk-faults'],
} as const;

export const QUEUED_WRITES: readonly ConformanceCheck[] = [
  {
    name: 'three queued writes at a leader',
    required: 'entries are reported when they enter the log, even if their write has to wait',
    ...SHARED_CHECK_FIELDS,
    run: withCommit((cluster, leader, others) => {
      cluster.slowDisks.add(leader.id);
      proposeThree(cluster, leader);
      const reported = lastReportedIndex(leader);
      const replicated = Math.max(...others.map((id) => storedLogEnd(cluster.node(id).disk).index));
      if (replicated <= reported || leader.status.role !== 'leader') return;
      cluster.finishWrites(leader.id);
      // Blame the adapter only if it reports the entries late. If they are never written, the library is at
      // fault.
      ensure(
        lastReportedIndex(leader) < replicated,
        `n${leader.id} replicated its entries up to ${replicated} during a write, but the adapter reported those after ${reported} only when that write had ended`,
        LATE_ENTRIES_ADVICE,
      );
    }),
  },
  {
    name: 'three queued writes at a follower',
    required: 'a write that has waited stores no newer term or vote than the library gave it',
    ...SHARED_CHECK_FIELDS,
    run: withCommit((cluster, leader, [slow, other]) => {
      const node = cluster.node(slow);
      cluster.slowDisks.add(slow);
      cluster.paused.add(slow);
      proposeThree(cluster, leader);
      // Two terms pass, because a write that is early by one term may do no harm.
      for (let count = 0; count < 2; count++) electAgain(cluster, [leader.id, other]);
      cluster.finishWrites(slow);
      const writes = node.answers.flatMap(({ write }) => write ?? []);
      for (const [at, later] of node.votes.entries()) {
        const earlier = node.votes[at - 1];
        if (at === 0 || !revertsImpliedTermOrVote(writes[at - 1], earlier, later)) continue;
        throw new Mismatch(
          `a write of n${slow} that left out \`term\` or \`vote\` stored term ${earlier.term} and vote ${earlier.vote} from the status, and the next one term ${later.term} and vote ${later.vote}`,
          IMPLIED_TERM_ADVICE,
        );
      }
    }),
  },
];

/**
 * Proposes three commands, one tick apart. A leader may reject them during a write, and then no write is
 * queued.
 */
function proposeThree(cluster: ConformanceHost, { id }: ConformanceNode): void {
  for (const data of ['1.2 b', '1.3 c', '1.4 d']) {
    cluster.call(id, { call: 'propose', data });
    cluster.run(1);
  }
  cluster.run(1);
}

function electAgain(cluster: ConformanceHost, ids: readonly number[]): void {
  // As in a run, each start has another seed, from which kits name their requests.
  for (const id of ids) cluster.start(id, cluster.stop(id), { seed: 10 * (cluster.now + 1) + id });
  cluster.keptTerm = undefined;
  findLeader(cluster);
  cluster.run(1);
}

/** The highest log index that a node has reported in `write` or `memory`. */
function lastReportedIndex({ answers }: ConformanceNode): number {
  const changes = answers.flatMap(({ write = {}, memory = [] }) => [write, ...memory]);
  return Math.max(0, ...changes.map(({ entries }) => entries?.at(-1)?.index ?? 0));
}
