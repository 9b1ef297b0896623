import { list, statement, word } from './building-blocks.ts';

export const expectViolation = statement({
  family: 'files and tests',
  syntax: ['expect violation of', { property: list(word) }],
  help: 'The test passes only if this property is violated.',
  example: 'expect violation of election safety',
  describe: ({ property }, { header }, span) => {
    const { endLine, endColumn } = span;
    header.expectedViolation = {
      name: property.map(({ text }) => text).join(' '),
      span: { ...(property[0]?.span ?? span), endLine, endColumn },
    };
  },
});
