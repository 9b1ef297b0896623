import { faults, lackOfSetting } from '../../sim/index.ts';
import { always } from '../run/actions/each-node.ts';
import { ownValueOf } from '../run/setup.ts';
import { laterFlag, nodes, ownName, ownValue, statement } from '../syntax/index.ts';
import { startEffect } from '../warnings/effects/on-nodes.ts';

export const setting = statement({
  family: 'nodes',
  syntax: [
    'setting',
    { name: ownName },
    'is',
    { value: ownValue },
    'on',
    { nodes },
    { isOptional: laterFlag('if possible') },
  ],
  help: 'Changes a library’s own setting at the next start of these nodes.',
  options: { 'if possible': 'does nothing if the implementation has no such setting or value' },
  example: 'setting asyncWrites is 1 on 2',
  effect: ({ name, value, nodes }, run) =>
    name.text.toLowerCase() === 'refusesconnections' ||
    lackOfSetting(run.world.raft.about, name.text, ownValueOf(value, run))
      ? []
      : startEffect(nodes, run),
  act: ({ name, value, nodes, isOptional }, run) => {
    const chosen = ownValueOf(value, run);
    if (isOptional === true && lackOfSetting(run.world.raft.about, name.text, chosen)) return;
    const problem = always(nodes, run, (id) =>
      faults.chooseSetting(run.world, id, name.text, chosen),
    );
    faults.noteMixedOptions(run.world);
    return problem;
  },
});
