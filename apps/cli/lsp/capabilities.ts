// Gives an editor the plain forms of answers, unless it has declared that it takes the richer ones.

import type {
  ClientCapabilities,
  CodeAction,
  Command,
  DocumentSymbol,
  SymbolInformation,
} from 'vscode-languageserver/node';

/** The command that makes the server apply the workspace edit in its argument. */
export const APPLY_EDIT_COMMAND = 'whitewater.applyEdit';

export function takesActionLiterals(client: ClientCapabilities): boolean {
  return client.textDocument?.codeAction?.codeActionLiteralSupport !== undefined;
}

export function actionsFor(
  client: ClientCapabilities,
  actions: CodeAction[],
): CodeAction[] | Command[] {
  if (takesActionLiterals(client)) return actions;
  if (client.workspace?.applyEdit !== true) return [];
  return actions.map(({ title, edit }) => ({
    title,
    command: APPLY_EDIT_COMMAND,
    arguments: [edit],
  }));
}

export function symbolsFor(
  client: ClientCapabilities,
  uri: string,
  symbols: DocumentSymbol[],
): DocumentSymbol[] | SymbolInformation[] {
  if (client.textDocument?.documentSymbol?.hierarchicalDocumentSymbolSupport) return symbols;
  return symbols.map(({ name, kind, range }) => ({ name, kind, location: { uri, range } }));
}

export function takesMarkdownHovers(client: ClientCapabilities): boolean {
  return client.textDocument?.hover?.contentFormat?.includes('markdown') === true;
}
