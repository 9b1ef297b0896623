// Syntax highlighting as LSP semantic tokens, for editors that read no TextMate grammar.

import { type SemanticTokens, SemanticTokensBuilder } from 'vscode-languageserver/node';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { type Highlight, highlightPattern, kindOfMatch } from '../../../dsl/index.ts';
import { MAX_ANALYSED_LINE_LENGTH } from './editing.ts';
import { splitDocumentLines } from './messages.ts';
import { MAX_DOCUMENT_CHARACTERS } from './workspace.ts';

const TOKEN_TYPE_BY_HIGHLIGHT: Readonly<Record<Highlight['kind'], string>> = {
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

export const SEMANTIC_TOKENS_LEGEND = {
  tokenTypes: [...new Set(Object.values(TOKEN_TYPE_BY_HIGHLIGHT))],
  tokenModifiers: [],
};

const SYNTAX_HIGHLIGHT_PATTERN = highlightPattern();

export function semanticTokensOf(document: TextDocument): SemanticTokens {
  const text = document.getText();
  const tokens = new SemanticTokensBuilder();
  for (const [at, line] of text.length > MAX_DOCUMENT_CHARACTERS
    ? []
    : splitDocumentLines(text).entries()) {
    for (const match of line
      .slice(0, MAX_ANALYSED_LINE_LENGTH)
      .matchAll(SYNTAX_HIGHLIGHT_PATTERN)) {
      const type = SEMANTIC_TOKENS_LEGEND.tokenTypes.indexOf(
        TOKEN_TYPE_BY_HIGHLIGHT[kindOfMatch(match)],
      );
      tokens.push(at, match.index, match[0].length, type, 0);
    }
  }
  return { data: tokens.build().data };
}
