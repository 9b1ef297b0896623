import { statement } from './building-blocks.ts';

export const plan = statement({
  family: 'files and tests',
  syntax: ['plan'],
  help: 'Marks the next test as a recorded run: statements that match no node are skipped, and requests may be rejected.',
  example: 'plan\ncluster of 5',
  describe: (_, { header }, span) => {
    header.lines.set('plan', span);
  },
});
