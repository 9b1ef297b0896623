import { isEdition } from '../../sim/index.ts';
import { statement, operandPart } from './building-blocks.ts';

export const edition = statement({
  family: 'files and tests',
  syntax: ['edition', { name: operandPart('EDITION', 'version', ({ text }) => text) }],
  help: 'Names the generator that draws `run random` in all tests below it. Whitewater writes this line into the files that it saves.',
  example: 'edition 3.0\ncluster of 5',
  describe: ({ name }, tests, span) => {
    if (tests.isFirst('edition', span) && isEdition(name.text)) tests.edition = name.text;
  },
});
