import { faults } from '../../sim/index.ts';
import { statement } from '../syntax/index.ts';

export const noHostHelp = statement({
  family: 'nodes',
  syntax: ['no host help'],
  help: 'From now on, hosts take no snapshot for a new member unasked, and do not stop a removed leader.',
  example: 'no host help',
  act: (_, { world }) => faults.endHostHelp(world),
});
