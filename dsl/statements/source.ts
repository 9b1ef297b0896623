import { statement, text } from '../syntax/index.ts';

export const source = statement({
  family: 'files and tests',
  syntax: ['source', { section: text('"SECTION"') }],
  help: 'Says where the rule of the next test comes from. `whitewater suite` names it with a failure.',
  example: 'source "paper 5.4.2"',
  describe: ({ section }, tests, span) => {
    if (tests.isFirst('source', span)) tests.header.source = section.text;
  },
});
