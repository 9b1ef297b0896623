import { faults } from '../../sim/index.ts';
import { undoCrash, undoOnNodes } from '../actions/changes.ts';
import { eachNode } from '../scope/each-node.ts';
import { duration, nodes, oneOf, optional, statement } from './building-blocks.ts';
import { blockedRestartProbes } from '../probes/substitutes/of-starts.ts';
import { DURATION_HELP } from './shared-options.ts';

export const shutDown = statement({
  family: 'nodes',
  injects: ['crashes'],
  syntax: ['shut down', { nodes }, { how: optional(oneOf('cleanly')) }, { duration }],
  help: 'Calls the library’s own shutdown, and advances time until it has ended. Pending writes are kept.',
  options: { cleanly: 'skips the test if the library has no shutdown', ...DURATION_HELP },
  example: 'shut down 2 cleanly',
  also: {
    'shutdown NODES [FOR]': 'shut down NODES FOR',
    '(stop/shutdown | shut down) NODES cleanly/gracefully [FOR]': 'shut down NODES cleanly FOR',
  },
  needs: ({ how }) => (how === null ? [] : ['shutdown']),
  changes: ({ nodes }, run) => undoOnNodes(nodes, run, undoCrash),
  effect: 'at-once',
  substitutes: blockedRestartProbes,
  act: ({ nodes }, run) => {
    const { world, place } = run;
    const problem = eachNode(nodes, run, 'runs', (id) => faults.shutDown(world, id));
    // After a colon, the statement cannot wait, so the shutdown continues while later lines run.
    if (problem !== undefined || place.isInside === true) return problem;
    return run.wait((later) =>
      later.nodes.some(({ life }) => life.shutdown !== null) ? 'waiting' : 'over',
    );
  },
});
