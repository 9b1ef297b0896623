import { faults } from '../../sim/index.ts';
import { eachNodeUntilProblem, rejectionProblem } from '../scope/members.ts';
import { node, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { snapshotProbe } from '../probes/effects/on-storage.ts';
import { waitFirstAdvice } from '../actions/wait-first.ts';
import { nodesOf } from '../scope/scope.ts';

export const snapshot = statement({
  family: 'snapshots',
  syntax: ['snapshot', { node }],
  help: 'Takes a snapshot of what a node has applied.',
  example: 'snapshot 0',
  also: {
    '[take/create/trigger/force] [a] snapshot [of/on/at] GROUP | GROUP (snapshots | take~ [a] snapshot)':
      'snapshot GROUP',
    '[take/create/trigger/force] [a] snapshot': rejectWithChoices('this does not say which node', {
      'snapshot leader': '',
      'snapshot all': '',
    }),
    'snapshot~ [of/on/at] GROUP take~ TIME': rejectWithChoices(
      'a snapshot has no duration of its own, but its write has',
      { 'disk GROUP slow TIME': 'for all writes of that node, including snapshots' },
    ),
  },
  needs: () => ['snapshots'],
  effect: ({ node }, run) => nodesOf(node, run).map((id) => snapshotProbe(id, run)),
  act: ({ node }, run) =>
    eachNodeUntilProblem(node, run, (id) => {
      if (faults.snapshot(run.world, id)) return undefined;
      const { isLive, core, state } = run.world.node(id);
      if (!isLive)
        return rejectionProblem(id, 'to run', `it is ${core === null ? state : 'paused'}`);
      const wanted = 'to have applied something since its last snapshot';
      const why = waitFirstAdvice(id, undefined, run.world);
      return { ...rejectionProblem(id, wanted, 'it has nothing new', 'no-change'), why };
    }),
});
