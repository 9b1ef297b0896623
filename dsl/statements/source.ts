import { statement, text } from './building-blocks.ts';

export const source = statement({
  family: 'files and tests',
  syntax: ['source', { section: text('"SECTION"') }],
  help: 'Cites the source of the next test, which `whitewater suite` prints if the test fails.',
  example: 'source "paper 5.4.2"',
  describe: ({ section }, tests, span) => {
    if (tests.isFirst('source', span)) tests.header.source = section.text;
  },
});
