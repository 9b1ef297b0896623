// Conformance checks with one node: how it starts, and how its time passes.

import {
  type ConformanceCheck,
  mayAskForVote,
  supportsInitialLogs,
  ticksToCampaign,
} from './check.ts';
import { SAME_CALLS } from './determinism.ts';
import { type ConformanceHost, CONFORMANCE_OPTIONS } from './host.ts';
import { ensure, ensureRule, toSortedJson } from './mismatch.ts';
import { missingReportAdvice } from './reports.ts';

export const NODE_STARTS: ConformanceCheck = {
  name: 'a node starts',
  required: 'the answer to `start` has the status: a follower with the term and vote of its disk',
  section: 'status',
  voters: 'any',
  run(cluster) {
    // A library may keep its vote in `state`, which only it can write.
    const given = { term: 3, vote: -1 };
    const isGiven =
      cluster.has('restarts') && cluster.reports('writes') && supportsInitialLogs(cluster);
    const { status, disk, answers } = cluster.start(0, isGiven ? given : {});
    if (!cluster.reports('status')) return;
    const { term, vote } = isGiven ? given : disk;
    // A library that blocks in a write as it starts has no status until that has ended.
    const hasStatus = answers.some((one) => (one.status ?? one.statusAfterWrite) !== undefined);
    ensure(hasStatus, 'no `status`', missingReportAdvice('status'));
    // A node that asks for pre-votes has changed nothing yet.
    const follows = status.role === 'follower' || status.role === 'pre-candidate';
    const campaigns = status.role === 'candidate' && (!isGiven || status.term > term);
    const isSo = campaigns || (follows && status.term === term && status.vote === vote);
    ensure(
      isSo,
      `the status ${toSortedJson(status)}, for a disk with term ${term} and vote ${vote}`,
    );
  },
};

export const SINGLE_NODE_CHECKS: readonly ConformanceCheck[] = [
  {
    name: 'quiet ticks',
    required: 'a node waits for the shortest election timeout before it campaigns',
    section: 'elections',
    reports: ['messages'],
    voters: 'any',
    rules: ['times-out-early'],
    run(cluster) {
      cluster.start(0);
      const least = CONFORMANCE_OPTIONS.electionTimeoutTicksMin;
      const ticks = ticksToCampaign(cluster, 0);
      // A library may campaign early once, as it starts. A clock that is too fast also shows later.
      const later = (): number[] => Array.from({ length: 10 }, () => ticksToCampaign(cluster, 0));
      ensureRule(
        'times-out-early',
        ticks >= least || Math.min(...later()) >= least,
        `it campaigned after ${ticks} of ${least} ticks`,
      );
    },
  },
  {
    name: 'the first tick with output',
    required: '`tick` stops after the first tick in which a node wants something done',
    section: 'time',
    voters: 'any',
    run(cluster) {
      const node = cluster.start(0);
      const before = node.answers.length;
      const ticks = cluster.tick([0], 1000);
      const most = 2 * CONFORMANCE_OPTIONS.electionTimeoutTicksMax;
      ensure(ticks <= most, `no election began within ${most} ticks; ${ticks} passed`);
      const hasOutput = node.answers.slice(before).some((one) => Object.keys(one).length > 0);
      ensure(hasOutput, `it stopped after ${ticks} of 1000 ticks without any output`);
    },
  },
  {
    name: 'an election timeout of 0',
    required: 'after `timeout` with 0 ticks, the node campaigns in its next tick',
    section: 'elections',
    voters: 'any',
    needs: ['timeouts'],
    run(cluster) {
      cluster.start(0);
      cluster.call(0, { call: 'timeout', ticks: 0 });
      cluster.messages = [];
      cluster.tick([0]);
      ensure(hasAskedForVotes(cluster), 'it asked for no vote or pre-vote in that tick');
    },
  },
  {
    name: 'a campaign',
    required:
      'after `campaign`, the node asks for votes or pre-votes without waiting for a timeout',
    section: 'elections',
    voters: 'any',
    needs: ['campaign'],
    run(cluster) {
      cluster.start(0);
      cluster.messages = [];
      cluster.call(0, { call: 'campaign' });
      cluster.tick([0]);
      ensure(hasAskedForVotes(cluster), 'a tick later, it had asked for none');
    },
  },
  SAME_CALLS,
  {
    name: 'different seeds',
    required: 'nodes with different seeds wait for different times before they campaign',
    section: 'nodes',
    voters: 'any',
    run(first, newCluster) {
      if (!first.reports('messages')) return ensureDifferentMessages(newCluster);
      const firsts = new Set<number>();
      const series = new Set<string>();
      for (let seed = 1; seed <= 20; seed++) {
        const waits = timeoutsOf(newCluster(), seed);
        firsts.add(waits[0]);
        series.add(waits.join(', '));
      }
      const [always] = series;
      ensure(!firsts.has(Infinity), 'it sent no `vote-request` or `pre-vote-request`');
      ensure(series.size > 1, `with each of 20 seeds, it campaigned after ${always} ticks`);
    },
  },
  {
    name: 'timeouts that are close together',
    required: 'election timeouts vary even if the longest is one tick above the shortest',
    section: 'elections',
    reports: ['messages'],
    voters: 'any',
    concerns: ({ options }) => options.includes('electionTimeoutTicksMax'),
    run(_, newCluster) {
      const least = CONFORMANCE_OPTIONS.electionTimeoutTicksMin;
      const series = new Set<string>();
      for (let seed = 1; seed <= 20 && series.size < 2; seed++) {
        const cluster = newCluster();
        cluster.options.electionTimeoutTicksMax = least + 1;
        series.add(timeoutsOf(cluster, seed).join(', '));
      }
      const [always] = series;
      ensure(
        series.size > 1,
        `with timeouts of ${least} to ${least + 1} ticks and each of 20 seeds, it campaigned after ${always} ticks`,
        'a timer shows at the end of its tick, so draw whole ticks including the maximum, or give the library a minimum that is almost one tick shorter',
      );
    },
  },
];

/**
 * The lengths of a new node's first ten election timeouts. Jitter of less than a tick shows only across
 * several.
 */
function timeoutsOf(cluster: ConformanceHost, seed: number): number[] {
  cluster.start(0, {}, { seed: seed * 7919 });
  return Array.from({ length: 10 }, () => ticksToCampaign(cluster, 0));
}

function hasAskedForVotes(cluster: ConformanceHost): boolean {
  return cluster.messages.some((message) => mayAskForVote(cluster, message));
}

/**
 * Checks that a node with opaque messages behaves differently for different seeds. It may poll at fixed
 * times, so this compares all that it sends during several election timeouts.
 */
function ensureDifferentMessages(newCluster: () => ConformanceHost): void {
  const series = new Set<string>();
  for (let seed = 1; seed <= 20 && series.size < 2; seed++) {
    const cluster = newCluster();
    cluster.start(0, {}, { seed: seed * 7919 });
    cluster.run(10 * CONFORMANCE_OPTIONS.electionTimeoutTicksMax);
    ensure(cluster.sent.length > 0, `it sent no message in ${cluster.now} ticks`);
    series.add(toSortedJson(cluster.sent));
  }
  ensure(series.size > 1, 'with each of 20 seeds, it sent the same messages in the same ticks');
}
