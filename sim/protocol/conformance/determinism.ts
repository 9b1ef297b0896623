// Conformance checks that run twice: answers may depend on nothing but a node's own calls.

import {
  askForChange,
  type ConformanceCheck,
  nextLeader,
  propose,
  ticksToCampaign,
  initialVotersWithout,
} from './check.ts';
import type { ConformanceHost } from './host.ts';
import { Mismatch } from './mismatch.ts';
import { ensureSameOnReplay, type ReplayVariation } from './repetition.ts';

const PLAIN_REPLAY: ReplayVariation = {
  when: 'the second time',
  suspects:
    'a real clock, a real thread, a variable that nodes share, or a random choice that does not follow from `seed`',
};
const NODE_BY_NODE_REPLAY: ReplayVariation = {
  when: 'if the nodes get their calls one node after the other',
  suspects: 'state that nodes share, such as a global variable or one random generator',
  isNodeByNode: true,
};
const VERBOSE_REPLAY: ReplayVariation = {
  when: 'with `verbose` and `stacks`',
  suspects: 'logging that draws a random number or changes the node',
  isVerbose: true,
};
const REPLAY_WITH_PAUSES: ReplayVariation = {
  when: 'if real time passes between the calls',
  suspects: 'a real clock, or a real thread that goes on after its call was answered',
  pauses: true,
};

const NEW_PROCESS_REPLAY: ReplayVariation = {
  when: 'in a new process',
  suspects:
    'state that outlives its node, such as a static counter, pool or cache, or for the id of the process',
};

export const SAME_CALLS: ConformanceCheck = {
  name: 'the same calls twice',
  required: 'the same `start` and the same calls give the same answers, whatever other nodes do',
  section: 'nodes',
  voters: 'any',
  run(cluster, _, context) {
    for (const id of [0, 1]) cluster.start(id);
    for (let round = 0; round < 20; round++) ticksToCampaign(cluster, round % 2);
    ensureSameOnReplay(context, [PLAIN_REPLAY, NODE_BY_NODE_REPLAY, VERBOSE_REPLAY]);
  },
};

export const SAME_HISTORY: ConformanceCheck = {
  name: 'the same history twice',
  required: 'no answer depends on a real clock, a real thread, or state that nodes share',
  section: 'nodes',
  voters: 'any',
  run(cluster, _, context) {
    replaceLeader(cluster);
    ensureSameOnReplay(context, [
      PLAIN_REPLAY,
      REPLAY_WITH_PAUSES,
      NODE_BY_NODE_REPLAY,
      VERBOSE_REPLAY,
    ]);
  },
};

/**
 * Compares a used process with a fresh one. This check comes last, when the process has had many nodes, as in
 * real use.
 */
export const NEW_PROCESS: ConformanceCheck = {
  name: 'a new process',
  required: 'no answer depends on the nodes that the process has had before',
  section: 'nodes',
  voters: 'any',
  run(cluster, newCluster, context) {
    // Run a first cluster, so that the process is a used one even if no other check has run.
    useAllFeatures(cluster);
    for (const id of [...cluster.nodes.keys()]) cluster.stop(id);
    const { length: from } = context.exchanges;
    useAllFeatures(newCluster());
    const exchanges = context.exchanges.slice(from);
    context.inNewProcess((other) =>
      ensureSameOnReplay({ ...other, exchanges }, [NEW_PROCESS_REPLAY]),
    );
  },
};

function replaceLeader(cluster: ConformanceHost): void {
  const { can } = cluster.hello;
  for (const id of cluster.members.voters) cluster.start(id);
  const first = nextLeader(cluster);
  const hasClients = cluster.has('clients');
  if (hasClients) propose(cluster, first, '1.1 a');
  if (hasClients && can.includes('reads')) cluster.call(first.id, { call: 'read', request: '2.1' });
  cluster.run(2 * cluster.options.electionTimeoutTicksMin);
  if (cluster.has('snapshots') && can.includes('snapshots') && cluster.reports('writes'))
    cluster.offerSnapshot(first);
  const disk = cluster.stop(first.id);
  const second = nextLeader(cluster);
  if (hasClients) propose(cluster, second, '1.2 b');
  if (cluster.has('restarts')) cluster.start(first.id, disk, { seed: 99 });
  cluster.run(3 * cluster.options.electionTimeoutTicksMin);
}

/**
 * Exercises elections, snapshots and a membership change, as far as the library gets. Other checks judge the
 * results.
 */
function useAllFeatures(cluster: ConformanceHost): void {
  const { can } = cluster.hello;
  replaceLeader(cluster);
  if (cluster.stage !== undefined) return;
  try {
    const { leader } = cluster;
    const late = cluster.members.voters.find((id) => id !== leader?.id);
    if (leader === undefined || late === undefined) return;
    if (can.includes('snapshots') && cluster.has('restarts')) {
      const disk = cluster.stop(late);
      for (const data of ['1.3 c', '1.4 d', '1.5 e']) {
        propose(cluster, leader, data);
        cluster.offerSnapshot(leader);
        cluster.offerCompaction(leader);
      }
      cluster.start(late, disk, { seed: 98 });
      propose(cluster, leader, '1.6 f');
    }
    if (can.includes('changes')) askForChange(cluster, leader, initialVotersWithout(cluster, late));
  } catch (error) {
    if (!(error instanceof Mismatch)) throw error;
  }
}
