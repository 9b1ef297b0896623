// The document outline, and go-to-definition for calls and `use` lines.

import {
  type DocumentSymbol,
  type Location,
  type Position,
  SymbolKind,
} from 'vscode-languageserver/node';
import type { Reference } from '../../../dsl/index.ts';
import { splitDocumentLines, lspRangeOfSpan, type ParsedDocument } from './messages.ts';
import type { DocumentVersion } from './workspace.ts';

/** The most lines of a definition, and of the comment above it, that hovering shows. */
const HOVER_LINES_MAX = 20;

export function documentSymbolsOf({ document, reading }: DocumentVersion): DocumentSymbol[] {
  const endOf = (line: number): Position =>
    document.positionAt(document.offsetAt({ line: line - 1, character: Number.MAX_SAFE_INTEGER }));
  return (reading?.sections ?? []).map(({ kind, name, detail, line, endLine }) => {
    const start = { line: line - 1, character: 0 };
    return {
      name,
      detail,
      kind: kind === 'test' ? SymbolKind.Method : SymbolKind.Function,
      range: { start, end: endOf(endLine) },
      selectionRange: { start, end: endOf(line) },
    };
  });
}

export function definitionAt(
  reading: ParsedDocument | undefined,
  position: Position,
): Location | null {
  const target = referenceAt(reading, position)?.target;
  const file = target && reading?.files.get(target.file);
  return target && file ? { uri: file.uri, range: lspRangeOfSpan(target.span) } : null;
}

/**
 * Returns the source of the `define` block that is called at `position`, with the comment above it.
 */
export function definitionTextAt(
  reading: ParsedDocument | undefined,
  position: Position,
): string | undefined {
  const reference = referenceAt(reading, position);
  if (reference?.kind !== 'call') return undefined;
  const { file, span } = reference.target;
  const lines = splitDocumentLines(reading?.files.get(file)?.text ?? '');
  const above = lines.slice(Math.max(0, span.line - 1 - HOVER_LINES_MAX), span.line - 1);
  const comment = above.slice(above.findLastIndex((line) => !/^\s*#/.test(line)) + 1);
  const below = lines.slice(span.line - 1, span.line - 1 + HOVER_LINES_MAX);
  const end = below.findIndex((line) => /^end\b/i.test(line));
  return [...comment, ...(end < 0 ? [...below, '…'] : below.slice(0, end + 1))].join('\n');
}

/** The call or `use` at a position. Any position on a `use` line matches. */
function referenceAt(
  reading: ParsedDocument | undefined,
  { line, character }: Position,
): Reference | undefined {
  return reading?.references.find(
    ({ kind, span }) =>
      span.line === line + 1 &&
      (kind === 'use' || (span.column <= character + 1 && character + 1 <= span.endColumn)),
  );
}
