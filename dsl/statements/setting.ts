import { faults, whySettingUnsupported } from '../../sim/index.ts';
import { actOnNodes } from '../scope/each-node.ts';
import { librarySettingValueOf } from '../scope/setup.ts';
import { flag, nodes, userDefinedName, librarySettingValue, statement } from './building-blocks.ts';
import { nextStartProbes } from '../probes/effects/on-nodes.ts';

export const setting = statement({
  family: 'nodes',
  syntax: [
    'setting',
    { name: userDefinedName },
    'is',
    { value: librarySettingValue },
    'on',
    { nodes },
    { isOptional: flag('if possible') },
  ],
  help: 'Changes a library’s own setting at the next start of these nodes.',
  options: { 'if possible': 'does nothing if the implementation has no such setting or value' },
  example: 'setting asyncWrites is 1 on 2',
  effect: ({ name, value, nodes }, run) =>
    name.text.toLowerCase() === 'refusesconnections' ||
    whySettingUnsupported(run.world.raft.about, name.text, librarySettingValueOf(value, run))
      ? []
      : nextStartProbes(nodes, run),
  act: ({ name, value, nodes, isOptional }, run) => {
    const chosen = librarySettingValueOf(value, run);
    if (isOptional === true && whySettingUnsupported(run.world.raft.about, name.text, chosen))
      return;
    const problem = actOnNodes(nodes, run, (id) =>
      faults.chooseSetting(run.world, id, name.text, chosen),
    );
    faults.noteMixedOptions(run.world);
    return problem;
  },
});
