import { isEdition } from '../../sim/index.ts';
import { statement, operandPart } from '../syntax/index.ts';

export const edition = statement({
  family: 'files and tests',
  syntax: ['edition', { name: operandPart('EDITION', 'version', ({ text }) => text) }],
  help: 'Pins the random choices and the meaning of lines in all tests below it: 0.1, 0.5 (the default), 0.6, 0.7, 0.8, 0.9, 1.0 or 1.1.',
  example: 'edition 0.6\ncluster of 5',
  describe: ({ name }, tests, span) => {
    if (tests.isFirst('edition', span) && isEdition(name.text)) tests.edition = name.text;
  },
});
