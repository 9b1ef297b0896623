// Conformance checks with one node: how it starts, and how its time passes.

import { type ConformanceCheck, takesGivenLogs, ticksToCampaign } from './check.ts';
import { SAME_CALLS } from './determinism.ts';
import { asksForVote, OPTIONS } from './host.ts';
import { ensure, shown } from './mismatch.ts';

export const NODES: readonly ConformanceCheck[] = [
  {
    name: 'a node starts',
    required: 'the answer to `start` has the status: a follower with the term and vote of its disk',
    section: 'status',
    run(cluster) {
      // From version 2 on, a library may keep its vote in `state`, which only it can write.
      const given = { term: 3, vote: cluster.hello.protocol === 1 ? 2 : -1 };
      const isGiven = takesGivenLogs(cluster);
      const {
        status,
        disk,
        answers: [first],
      } = cluster.start(0, isGiven ? given : {});
      const { term, vote } = isGiven ? given : disk;
      ensure((first.status ?? first.statusAfterWrite) !== undefined, 'no `status`');
      // A node that asks for pre-votes has changed nothing yet.
      const follows = status.role === 'follower' || status.role === 'pre-candidate';
      const isSo = follows && status.term === term && status.vote === vote;
      ensure(isSo, `the status ${shown(status)}, for a disk with term ${term} and vote ${vote}`);
    },
  },
  {
    name: 'quiet ticks',
    required: 'a node waits for the shortest election timeout before it campaigns',
    section: 'elections',
    run(cluster) {
      cluster.start(0);
      const least = OPTIONS.electionTimeoutTicksMin;
      const ticks = ticksToCampaign(cluster, 0);
      ensure(ticks >= least, `it campaigned after ${ticks} of ${least} ticks`);
    },
  },
  {
    name: 'the first tick with output',
    required: '`tick` stops after the first tick in which a node wants something done',
    section: 'time',
    run(cluster) {
      const node = cluster.start(0);
      const before = node.answers.length;
      const ticks = cluster.tick([0], 1000);
      const most = 2 * OPTIONS.electionTimeoutTicksMax;
      ensure(ticks <= most, `no election began within ${most} ticks; ${ticks} passed`);
      const hasOutput = node.answers.slice(before).some((one) => Object.keys(one).length > 0);
      ensure(hasOutput, `it stopped after ${ticks} of 1000 ticks without any output`);
    },
  },
  {
    name: 'an election timeout of 0',
    required: 'after `timeout` with 0 ticks, the node campaigns in its next tick',
    section: 'elections',
    needs: ['timeouts'],
    run(cluster) {
      cluster.start(0);
      cluster.call(0, { call: 'timeout', ticks: 0 });
      cluster.messages = [];
      cluster.tick([0]);
      ensure(cluster.messages.some(asksForVote), 'it asked for no vote or pre-vote in that tick');
    },
  },
  {
    name: 'a campaign',
    required:
      'after `campaign`, the node asks for votes or pre-votes without waiting for a timeout',
    section: 'elections',
    needs: ['campaign'],
    run(cluster) {
      cluster.start(0);
      cluster.messages = [];
      cluster.call(0, { call: 'campaign' });
      cluster.tick([0]);
      ensure(cluster.messages.some(asksForVote), 'a tick later, it had asked for none');
    },
  },
  SAME_CALLS,
  {
    name: 'different seeds',
    required: 'nodes with different seeds wait for different times before they campaign',
    section: 'nodes',
    run(_, newCluster) {
      const [firsts, series] = [new Set<number>(), new Set<string>()];
      for (let seed = 1; seed <= 20; seed++) {
        const cluster = newCluster();
        cluster.start(0, {}, { seed: seed * 7919 });
        // Randomness of less than a tick shows only once it has added up.
        const waits = Array.from({ length: 10 }, () => ticksToCampaign(cluster, 0));
        firsts.add(waits[0]);
        series.add(waits.join(', '));
      }
      const [always] = series;
      ensure(!firsts.has(Infinity), 'it sent no `vote-request` or `pre-vote-request`');
      ensure(series.size > 1, `with each of 20 seeds, it campaigned after ${always} ticks`);
    },
  },
];
