// The language server: connects LSP requests to the workspace. Tests run in another thread, so the
// server stays responsive.

import {
  createConnection,
  DidChangeWatchedFilesNotification,
  type ClientCapabilities,
  ErrorCodes,
  LSPErrorCodes,
  ResponseError,
  type ServerCapabilities,
  type TextDocumentIdentifier,
  TextDocumentSyncKind,
  type WorkspaceEdit,
} from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { packageVersion } from '../../system/common/version.ts';
import { actionsFor, APPLY_EDIT_COMMAND, symbolsFor, takesActionLiterals } from './capabilities.ts';
import { SEMANTIC_TOKENS_LEGEND, semanticTokensOf } from './colours.ts';
import { completionsAt, hoverAt, quickFixesIn } from './editing.ts';
import { formattingEditsFor } from './formatting.ts';
import { definitionAt, documentSymbolsOf } from './navigation.ts';
import { type DocumentVersion, Workspace } from './workspace.ts';

const LSP_SERVER_CAPABILITIES: ServerCapabilities = {
  textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental },
  completionProvider: { triggerCharacters: ['.'] },
  hoverProvider: true,
  documentFormattingProvider: true,
  // Without this, `gq` in Neovim would join the lines like prose.
  documentRangeFormattingProvider: true,
  documentSymbolProvider: true,
  definitionProvider: true,
  inlayHintProvider: true,
  semanticTokensProvider: { legend: SEMANTIC_TOKENS_LEGEND, full: true },
  workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
};

const isParsed = ({ reading }: DocumentVersion): boolean => reading !== undefined;
const hasDiagnosticResults = ({ findings }: DocumentVersion): boolean => findings !== undefined;

/** Serves one editor on stdin and stdout. The process ends when the editor asks, or disconnects. */
export function startLanguageServer(): void {
  const connection = createConnection(process.stdin, process.stdout);
  let client: ClientCapabilities = {};
  let isShutDown = false;
  const refuseAfterShutdown = (): void => {
    if (isShutDown) throw new ResponseError(ErrorCodes.InvalidRequest, 'the server is shut down');
  };
  let folders: readonly string[] = [];
  const canRefresh = (): boolean => client.workspace?.inlayHint?.refreshSupport === true;
  const ignore = (): undefined => undefined;

  const workspace = new Workspace(({ uri, version }, { marks }) => {
    const diagnostics = marks.map(({ diagnostic }) => diagnostic);
    connection.sendDiagnostics({ uri, version, diagnostics }).catch(ignore);
    if (canRefresh()) connection.languages.inlayHint.refresh().catch(ignore);
  });

  /**
   * Wraps `answer` in a request handler that waits until `isKnown` is true or the analysis ends. If
   * the text changes meanwhile, the request fails, and the editor sends it again.
   */
  const answering =
    <Params extends { textDocument: TextDocumentIdentifier }, Result>(
      answer: (version: DocumentVersion, params: Params) => Result,
      isKnown: (version: DocumentVersion) => boolean = () => true,
    ) =>
    async (params: Params): Promise<Result | null> => {
      refuseAfterShutdown();
      const { uri } = params.textDocument;
      let version = workspace.versionOf(uri);
      const asked = version?.document.version;
      // A change to an imported file also replaces this document's `DocumentVersion`. The request
      // is still valid then, so retry it with the new one.
      for (; version !== undefined; version = workspace.versionOf(uri)) {
        if (version.document.version !== asked)
          throw new ResponseError(LSPErrorCodes.ContentModified, 'the text has changed');
        if (isKnown(version) || version.isDone) return answer(version, params);
        await version.until(isKnown);
      }
      return null;
    };

  connection.onInitialize(({ capabilities, workspaceFolders, rootUri }) => {
    client = capabilities;
    folders = workspaceFolders?.map(({ uri }) => uri) ?? (rootUri ? [rootUri] : []);
    workspace.setFolders(folders);
    const serverInfo = { name: 'whitewater', version: packageVersion() };
    const fixes: ServerCapabilities = takesActionLiterals(client)
      ? { codeActionProvider: { codeActionKinds: ['quickfix'] } }
      : { codeActionProvider: true, executeCommandProvider: { commands: [APPLY_EDIT_COMMAND] } };
    return { capabilities: { ...LSP_SERVER_CAPABILITIES, ...fixes }, serverInfo };
  });
  connection.onShutdown(() => void (isShutDown = true));
  connection.onInitialized(() => {
    if (client.workspace?.didChangeWatchedFiles?.dynamicRegistration) {
      const watchers = [{ globPattern: '**/*.raft' }, { globPattern: `**/${PROJECT_FILE_NAME}` }];
      connection.client
        .register(DidChangeWatchedFilesNotification.type, { watchers })
        .catch(ignore);
    }
    if (!client.workspace?.workspaceFolders) return;
    connection.workspace.onDidChangeWorkspaceFolders(({ added, removed }) => {
      const kept = folders.filter((folder) => !removed.some(({ uri }) => uri === folder));
      folders = [...kept, ...added.map(({ uri }) => uri)];
      workspace.setFolders(folders);
    });
  });

  connection.onDidOpenTextDocument(({ textDocument: { uri, languageId, version, text } }) =>
    workspace.change(TextDocument.create(uri, languageId, version, text), 0),
  );
  connection.onDidChangeTextDocument(({ textDocument: { uri, version }, contentChanges }) => {
    const known = workspace.versionOf(uri);
    const last = contentChanges.at(-1);
    if (known === undefined || last === undefined) return;
    const line = 'range' in last ? last.range.start.line : known.editedLine;
    workspace.change(TextDocument.update(known.document, contentChanges, version), line);
  });
  connection.onDidCloseTextDocument(({ textDocument: { uri } }) => {
    const known = workspace.versionOf(uri);
    if (known !== undefined) workspace.close(known.document);
  });
  connection.onDidChangeWatchedFiles(({ changes }) => {
    for (const { uri } of changes) workspace.touch(uri);
  });

  connection.onCompletion(
    answering(
      (version, { position }) => completionsAt(version, position),
      ({ lastReading }) => lastReading !== undefined,
    ),
  );
  connection.onHover(
    answering((version, { position }) => hoverAt(version, position, client), isParsed),
  );
  connection.onDefinition(
    answering(({ reading }, { position }) => definitionAt(reading, position), isParsed),
  );
  connection.onDocumentSymbol(
    answering(
      (version) => symbolsFor(client, version.document.uri, documentSymbolsOf(version)),
      isParsed,
    ),
  );
  connection.onDocumentFormatting(answering(({ document }) => formattingEditsFor(document)));
  connection.onDocumentRangeFormatting(
    answering(({ document }, { range }) => formattingEditsFor(document, range)),
  );
  connection.onCodeAction(
    answering(
      (version, { range }) => actionsFor(client, quickFixesIn(version, range, client)),
      hasDiagnosticResults,
    ),
  );
  connection.onExecuteCommand(async ({ command, arguments: [edit] = [] }) => {
    refuseAfterShutdown();
    if (command !== APPLY_EDIT_COMMAND)
      throw new ResponseError(ErrorCodes.InvalidParams, `there is no command ${command}`);
    await connection.workspace.applyEdit({ edit: edit as WorkspaceEdit });
    return null;
  });
  connection.languages.semanticTokens.on(answering(({ document }) => semanticTokensOf(document)));
  connection.languages.inlayHint.on(
    answering(
      ({ findings }, { range: { start, end } }) =>
        findings?.hints.filter(({ position: { line } }) => start.line <= line && line <= end.line),
      // An editor that cannot be asked to refresh its hints must wait for the final results.
      (version) => canRefresh() && hasDiagnosticResults(version),
    ),
  );
  connection.listen();
}
