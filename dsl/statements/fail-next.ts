import { FAILING_CALLS, faults, Unsupported } from '../../sim/index.ts';
import { failedCallProbe } from '../probes/effects/on-storage.ts';
import { eachNode } from '../scope/each-node.ts';
import { flag, nodes, oneOf, statement } from './building-blocks.ts';

export const failNext = statement({
  family: 'disks and clocks',
  syntax: [
    'fail next',
    { call: oneOf(...FAILING_CALLS) },
    'on',
    { nodes },
    { isOptional: flag('if possible') },
  ],
  help: 'Returns an error from a server’s next `accept`, or another system call. The server may try again or exit.',
  options: {
    'file sync': 'fails the sync of a file',
    'folder sync': 'fails the sync of a folder',
    rename: 'fails a rename',
    'if possible': 'only misses the test’s aim if the call cannot be made to fail',
  },
  example: 'fail next folder sync on 1',
  strikesOnce: () => true,
  effect: ({ call, nodes }, run) =>
    run.world.raft.about.server?.failingCalls?.includes(call) === true
      ? [failedCallProbe(nodes, call, run)]
      : [],
  act: ({ call, nodes, isOptional }, run) => {
    const { world } = run;
    if (world.raft.about.server?.failingCalls?.includes(call) === true)
      return eachNode(nodes, run, 'runs', (id) => faults.failCall(world, id, call));
    if (isOptional !== true) throw new Unsupported(`it has no ${call} that a test can make fail`);
    const text = 'there is no such system call that a test can make fail';
    return world.noteGap({ kind: 'unchecked', code: 'state/no-such-call', text });
  },
});
