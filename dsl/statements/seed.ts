import { statement, value } from './building-blocks.ts';

export const seed = statement({
  family: 'files and tests',
  syntax: ['seed', { value }],
  help: 'Pins the seed of the next test.',
  example: 'seed 42',
  also: {
    '[set/with/use] seed [=/:/to] VALUE': 'seed VALUE',
  },
  describe: ({ value }, tests, span) => {
    if (tests.isFirst('seed', span)) tests.header.seed = value;
  },
});
