// The adapter of the exported host: what it declares, and which node gets each call.

import type { AnswerTo, Call, HelloAnswer, TickAnswer } from '../../sim/protocol/index.ts';
import { HostedNode } from './hosted-node.ts';

const HELLO: HelloAnswer = {
  protocol: 5,
  name: 'Host of whitewater/core',
  version: '1',
  failOn: 'convention',
  can: [
    'campaign',
    'timeouts',
    'changes',
    'joint-consensus',
    'learners',
    'transfer',
    'reads',
    'snapshots',
    'concurrent-writes',
    'forced-campaigns',
    'step-down',
    'lease-reads',
    'exact-leader',
    'stalled-disks',
    'probing-heartbeats',
    'prompt-answers',
    'steady-quorum-checks',
    'lost-messages',
    'explicit-joint',
    'durable-state-machine',
    'write-errors',
    'aborted-transfers',
  ],
  options: [
    'electionTimeoutTicksMax',
    'preVote',
    'checkQuorum',
    'batchSizeMax',
    'inflightMax',
    'jointConsensus',
    'batchEntriesMax',
    'snapshotChunkSize',
    'leaseReads',
    'leaseDriftPercent',
  ],
  settings: [
    // 0 stands for the default policy, which the next setting makes reachable for a short run.
    { name: 'snapshotEvery', min: 0, max: 100, usual: 0 },
    { name: 'snapshotLogSizeMin', min: 300, max: 5000, usual: 5000 },
    { name: 'snapshotKeep', min: 0, max: 100, usual: 2 },
    // Many tests of the suite make such a change on purpose.
    { name: 'refusesUnsafeChanges', min: 0, max: 1, usual: 0 },
  ],
  contract: {
    configuration: 'append',
    applies: 'during-write',
    ids: 'never-reused',
    snapshots: 'library',
  },
};

export function createAnswerer(): (call: Call) => AnswerTo<Call['call']> {
  const nodes = new Map<number, HostedNode>();
  return (call) => {
    if (call.call === 'hello') return HELLO;
    if (call.call === 'tick') return tick(nodes, call);
    if (call.call === 'stop') nodes.delete(call.node);
    if (call.call === 'start') {
      try {
        nodes.set(call.node, new HostedNode(call));
      } catch (error) {
        return { panic: (error as Error).message };
      }
    }
    return nodes.get(call.node)?.answer(call) ?? {};
  };
}

function tick(nodes: ReadonlyMap<number, HostedNode>, call: Call<'tick'>): TickAnswer {
  for (let ticks = 1; ; ticks++) {
    const all = call.nodes.map((node) => ({ node, ...nodes.get(node)?.answer(call) }));
    const outputs = all.filter((output) => Object.keys(output).length > 1);
    if (outputs.length > 0 || ticks === call.count) return { ticks, outputs };
  }
}
