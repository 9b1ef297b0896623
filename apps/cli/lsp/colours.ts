// Syntax highlighting as LSP semantic tokens, for editors that read no TextMate grammar.

import { type SemanticTokens, SemanticTokensBuilder } from 'vscode-languageserver/node';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { type Highlight, highlightPattern, kindOfMatch } from '../../../dsl/index.ts';
import { LINE_MAX } from './editing.ts';
import { linesIn } from './messages.ts';
import { TEXT_MAX } from './workspace.ts';

const TYPES: Readonly<Record<Highlight['kind'], string>> = {
  comment: 'comment',
  output: 'string',
  string: 'string',
  variable: 'parameter',
  statement: 'keyword',
  definition: 'function',
  property: 'property',
  number: 'number',
  constant: 'enumMember',
  word: 'operator',
};

export const LEGEND = { tokenTypes: [...new Set(Object.values(TYPES))], tokenModifiers: [] };

const PATTERN = highlightPattern();

export function semanticTokensOf(document: TextDocument): SemanticTokens {
  const text = document.getText();
  const tokens = new SemanticTokensBuilder();
  for (const [at, line] of text.length > TEXT_MAX ? [] : linesIn(text).entries()) {
    for (const match of line.slice(0, LINE_MAX).matchAll(PATTERN)) {
      const type = LEGEND.tokenTypes.indexOf(TYPES[kindOfMatch(match)]);
      tokens.push(at, match.index, match[0].length, type, 0);
    }
  }
  return { data: tokens.build().data };
}
