import { faults } from '../../sim/index.ts';
import { always } from '../run/each-node.ts';
import { ownValueOf } from '../run/setup.ts';
import { nodes, ownName, ownValue, statement } from '../syntax/index.ts';

export const setting = statement({
  family: 'nodes',
  syntax: ['setting', { name: ownName }, 'is', { value: ownValue }, 'on', { nodes }],
  help: 'Changes one of a library’s own settings, from the next start of these nodes on.',
  example: 'setting asyncWrites is 1 on 2',
  act: ({ name, value, nodes }, run) => {
    const problem = always(nodes, run, (id) =>
      faults.chooseSetting(run.world, id, name.text, ownValueOf(value, run)),
    );
    faults.noteMixedOptions(run.world);
    return problem;
  },
});
