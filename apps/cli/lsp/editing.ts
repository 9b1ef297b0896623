// Completion, hover and quick fixes, as LSP responses.

import {
  type ClientCapabilities,
  type CodeAction,
  type CompletionItem,
  CompletionItemKind,
  type CompletionList,
  type Hover,
  type MarkupKind,
  type Position,
  type Range,
} from 'vscode-languageserver/node';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import {
  type CommandHelp,
  complete,
  CONDITION_HELP,
  endsInCode,
  helpAt,
  helpFor,
  completionNamesIn,
  propertyAt,
} from '../../../dsl/index.ts';
import { takesMarkdownHovers } from './capabilities.ts';
import { definitionTextAt } from './navigation.ts';
import { MAX_DOCUMENT_CHARACTERS, type DocumentVersion } from './workspace.ts';

/** Longer lines get no completion or hover, and are highlighted only up to this many characters. */
export const MAX_ANALYSED_LINE_LENGTH = 2_000;
/**
 * The most node ids that completion offers, and how many it offers if the test names no cluster
 * size.
 */
const MAX_NODE_ID_COMPLETIONS = 20;
const DEFAULT_NODE_COUNT = 3;

export function completionsAt(
  { document, lastReading }: DocumentVersion,
  position: Position,
): CompletionList {
  const before = documentLineText(document, position.line).slice(0, position.character);
  if (!endsInCode(before)) return { isIncomplete: false, items: [] };
  const test = lastReading?.sections.findLast(
    ({ kind, line }) => kind === 'test' && line <= position.line + 1,
  );
  const { names, keys } = completionNamesIn(document.getText().slice(0, MAX_DOCUMENT_CHARACTERS));
  const defined = [...names, ...(lastReading?.names ?? [])];
  const length = Math.min(test?.nodes ?? DEFAULT_NODE_COUNT, MAX_NODE_ID_COMPLETIONS);
  const nodes = Array.from({ length }, (_, id) => id);
  const { word, candidates } = complete(before, { nodes, names: defined, keys });
  const start = { line: position.line, character: before.length - word.length };
  const isFirst = /(?:^|:)\s*$/.test(before.slice(0, start.character));
  const items = candidates.map((label, at): CompletionItem => {
    const isDefined = isFirst && defined.includes(label);
    const command = isFirst && !isDefined ? helpFor(label) : undefined;
    const property = propertyAt(
      before.slice(0, start.character) + label,
      start.character + label.length - 1,
    );
    return {
      label,
      kind: isDefined
        ? CompletionItemKind.Function
        : property === undefined
          ? CompletionItemKind.Keyword
          : CompletionItemKind.Property,
      sortText: String(at).padStart(4, '0'),
      textEdit: { range: { start, end: position }, newText: label },
      ...(command && { detail: command.usage[0], documentation: command.help }),
      ...(property && { documentation: property.help }),
    };
  });
  // The list is incomplete, because another character, such as a dot, can bring new candidates.
  return { isIncomplete: true, items };
}

export function hoverAt(
  { document, reading }: DocumentVersion,
  position: Position,
  client: ClientCapabilities,
): Hover | null {
  const markup = takesMarkdownHovers(client) ? MARKDOWN : PLAIN_TEXT;
  const hover = (...paragraphs: readonly string[]): Hover => ({
    contents: { kind: markup.kind, value: paragraphs.filter((text) => text !== '').join('\n\n') },
  });
  const line = documentLineText(document, position.line);
  const definition = definitionTextAt(reading, position);
  if (definition !== undefined) return hover(markup.code(definition));
  const property = propertyAt(line, position.character);
  if (property !== undefined) return hover(`\`${property.name}\`: ${property.help}`);
  const command = helpAt(line, position.character);
  return command === undefined ? null : hover(...statementHelpParagraphs(command, markup));
}

interface HoverMarkup {
  readonly kind: MarkupKind;
  readonly code: (code: string) => string;
}

const MARKDOWN: HoverMarkup = { kind: 'markdown', code: fencedRaftCode };
const PLAIN_TEXT: HoverMarkup = { kind: 'plaintext', code: (code) => code };

function statementHelpParagraphs(
  { usage, help, options, example, forms }: CommandHelp,
  { code }: HoverMarkup,
): string[] {
  const listed = (table: Readonly<Record<string, string>>): string =>
    Object.entries(table)
      .map(([words, meaning]) => `- \`${words}\`: ${meaning}`)
      .join('\n');
  const hasCondition = usage.some((form) => form.includes('CONDITION'));
  return [
    code(usage.join('\n')),
    help,
    listed(options),
    forms.includes(example) ? '' : `For example:\n\n${code(example)}`,
    hasCondition ? `Conditions:\n\n${listed(CONDITION_HELP)}` : '',
  ];
}

/** The quick fixes of all diagnostics that overlap the lines of a range. */
export function quickFixesIn(
  { document: { uri, version }, findings }: DocumentVersion,
  { start, end }: Range,
  client: ClientCapabilities,
): CodeAction[] {
  const hasVersions = client.workspace?.workspaceEdit?.documentChanges === true;
  return (findings?.marks ?? [])
    .filter(
      ({ diagnostic: { range } }) => range.start.line <= end.line && start.line <= range.end.line,
    )
    .flatMap(({ diagnostic, fixes }) =>
      fixes.map(({ title, edit, isPreferred }) => ({
        title,
        kind: 'quickfix',
        diagnostics: [diagnostic],
        isPreferred,
        edit: hasVersions
          ? { documentChanges: [{ textDocument: { uri, version }, edits: [edit] }] }
          : { changes: { [uri]: [edit] } },
      })),
    );
}

/**
 * Returns a line of the document, without its line ending. An overlong line is returned as `#`, an
 * empty comment, so that it gets no completion or hover.
 */
function documentLineText(document: TextDocument, line: number): string {
  const text = document.getText({
    start: { line, character: 0 },
    end: { line: line + 1, character: 0 },
  });
  return text.length > MAX_ANALYSED_LINE_LENGTH ? '#' : text.replace(/[\r\n]+$/, '');
}

/** Wraps code in a Markdown fence that is longer than any run of backticks in the code. */
function fencedRaftCode(code: string): string {
  const fence = '`'.repeat(
    Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1,
  );
  return `${fence}raft\n${code}\n${fence}`;
}
