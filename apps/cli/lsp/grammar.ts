// The TextMate grammar. It is generated from the statement declarations, so it is never out of
// date.

import { type Highlight, highlights } from '../../../dsl/index.ts';

const TEXTMATE_SCOPE_BY_HIGHLIGHT: Readonly<Record<Highlight['kind'], string>> = {
  comment: 'comment.line.number-sign',
  output: 'string.unquoted.output',
  string: 'string.quoted.double',
  variable: 'variable.parameter',
  statement: 'keyword.control',
  definition: 'entity.name.function',
  property: 'variable.other.property',
  number: 'constant.numeric',
  constant: 'constant.language',
  word: 'keyword.operator.word',
};

export function textMateGrammar(): object {
  const patterns = highlights().map(({ kind, after, pattern }) => {
    const name = `${TEXTMATE_SCOPE_BY_HIGHLIGHT[kind]}.raft`;
    return after === undefined
      ? { name, match: `(?i)${pattern}` }
      : { match: `(?i)(?:${after})(${pattern})`, captures: { 1: { name } } };
  });
  return { name: 'Whitewater', scopeName: 'source.raft', fileTypes: ['raft'], patterns };
}
