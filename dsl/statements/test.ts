import { statement, text } from './building-blocks.ts';
import { quoted } from '../syntax/operands.ts';

export const test = statement({
  family: 'files and tests',
  syntax: ['test', { name: text('"NAME"') }],
  help: 'Names the next test.',
  example: 'test "an isolated leader steps down"',
  also: {
    'test/scenario/it [:] STRING [:]': 'test STRING',
    '(test [:] | scenario [:]) REST': ({ REST }) =>
      /["“]|^:/.test(REST) ? undefined : `test ${quoted(REST.replace(/:$/, ''))}`,
  },
  describe: ({ name }, tests, span) => {
    if (tests.isFirst('test', span)) tests.header.name = name.text;
  },
});
