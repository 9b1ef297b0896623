// Conformance checks that run twice: answers may depend on nothing but a node's own calls.

import { type ConformanceCheck, nextLeader, propose, ticksToCampaign } from './check.ts';
import type { ConformanceHost } from './host.ts';
import { repeat, type Variation } from './repetition.ts';

const AGAIN: Variation = {
  when: 'the second time',
  suspects:
    'a real clock, a real thread, a variable that nodes share, or a random choice that does not follow from `seed`',
};
const NODE_BY_NODE: Variation = {
  when: 'if the nodes get their calls one node after the other',
  suspects: 'state that nodes share, such as a global variable or one random generator',
  isNodeByNode: true,
};
const VERBOSE: Variation = {
  when: 'with `verbose`',
  suspects: 'logging that draws a random number or changes the node',
  isVerbose: true,
};
const SLOWLY: Variation = {
  when: 'if real time passes between the calls',
  suspects: 'a real clock, or a real thread that goes on after its call was answered',
  pauses: true,
};

export const SAME_CALLS: ConformanceCheck = {
  name: 'the same calls twice',
  required: 'the same `start` and the same calls give the same answers, whatever other nodes do',
  section: 'nodes',
  voters: 'any',
  run(cluster, _, stage) {
    for (const id of [0, 1]) cluster.start(id);
    for (let round = 0; round < 20; round++) ticksToCampaign(cluster, round % 2);
    repeat(stage, [AGAIN, NODE_BY_NODE, ...verboseIfKnown(cluster)]);
  },
};

export const SAME_HISTORY: ConformanceCheck = {
  name: 'the same history twice',
  required: 'no answer depends on a real clock, a real thread, or state that nodes share',
  section: 'nodes',
  voters: 'any',
  run(cluster, _, stage) {
    const { can } = cluster.hello;
    for (const id of cluster.members.voters) cluster.start(id);
    const first = nextLeader(cluster);
    propose(cluster, first, '1.1 a');
    if (can.includes('reads')) cluster.call(first.id, { call: 'read', request: '2.1' });
    cluster.run(2 * cluster.options.electionTimeoutTicksMin);
    if (can.includes('snapshots') && cluster.reports('writes')) cluster.offerSnapshot(first);
    const disk = cluster.stop(first.id);
    propose(cluster, nextLeader(cluster), '1.2 b');
    cluster.start(first.id, disk, { seed: 99 });
    cluster.run(3 * cluster.options.electionTimeoutTicksMin);
    repeat(stage, [AGAIN, SLOWLY, NODE_BY_NODE, ...verboseIfKnown(cluster)]);
  },
};

function verboseIfKnown({ hello }: ConformanceHost): readonly Variation[] {
  if (hello.protocol >= 4)
    return [{ ...VERBOSE, when: 'with `verbose` and `stacks`', hasStacks: true }];
  return hello.protocol > 1 ? [VERBOSE] : [];
}
