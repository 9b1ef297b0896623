import { statement } from './building-blocks.ts';

export const noConvergence = statement({
  family: 'files and tests',
  syntax: ['no convergence'],
  help: 'Skips the final check that the cluster recovers once faults end.',
  example: 'no convergence',
  describe: (_, { header }) => {
    header.convergence = false;
  },
});
