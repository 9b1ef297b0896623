// Starts Whitewater's language server for .raft files.
'use strict';

const { readFileSync } = require('node:fs');
const { join } = require('node:path');
const { workspace } = require('vscode');
const { LanguageClient, TransportKind } = require('vscode-languageclient/node');

/** @type {LanguageClient | undefined} */
let client;

/** @param {import('vscode').ExtensionContext} context */
async function activate(context) {
  const start = async () => {
    await deactivate();
    const module = commandOfProject() ?? context.asAbsolutePath('dist/server.cjs');
    client = new LanguageClient(
      'whitewater',
      'Whitewater',
      { module, args: ['lsp'], transport: TransportKind.stdio },
      {
        documentSelector: ['file', 'untitled'].map((scheme) => ({ scheme, language: 'raft' })),
      },
    );
    await client.start();
  };
  context.subscriptions.push(workspace.onDidGrantWorkspaceTrust(start));
  await start();
}

async function deactivate() {
  await client?.dispose();
}

/**
 * The project's own Whitewater gives the same results as its CI. It is a program, so it needs trust.
 * @returns {string | undefined}
 */
function commandOfProject() {
  const folders = workspace.isTrusted ? (workspace.workspaceFolders ?? []) : [];
  const home = folders
    .map(({ uri }) => join(uri.fsPath, 'node_modules/whitewater'))
    .find(hasServer);
  return home === undefined ? undefined : join(home, 'bin/whitewater.js');
}

/**
 * Versions before 0.6 have no server, and another package may have the same name.
 * @param {string} home
 */
function hasServer(home) {
  try {
    const { bin, version } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'));
    return bin.whitewater === 'bin/whitewater.js' && !/^0\.[0-5]\./.test(version);
  } catch {
    return false;
  }
}

module.exports = { activate, deactivate };
