import { faults } from '../../sim/index.ts';
import { statement } from './building-blocks.ts';

export const noHostHelp = statement({
  family: 'nodes',
  syntax: ['no host help'],
  help: 'Keeps the simulated host from taking a snapshot for a new member, and from stopping a removed leader.',
  example: 'no host help',
  isSetting: true,
  effect: 'no-fault',
  act: (_, { world }) => faults.endHostHelp(world),
});
