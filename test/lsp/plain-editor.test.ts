// An editor that declares none of the richer forms of answers.

import { expect, test } from 'vitest';
import type * as Lsp from 'vscode-languageserver';
import { at, editorFor } from './editor.ts';

const { client, open } = editorFor({ workspace: { applyEdit: true } });

test('symbols are flat, and hovers are plain text', async () => {
  const { file } = await open('test "a"; cluster of 3');
  expect(await client.ask('documentSymbol', file)).toMatchObject([
    { name: 'a', location: { uri: client.uriOf(file) } },
  ]);
  const { contents } = await client.ask<{ contents: Lsp.MarkupContent }>('hover', file, at(2, 2));
  expect(contents.kind).toBe('plaintext');
  expect(contents.value).toMatch(/^cluster of/);
});

test('a quick fix is a command, for which the server sends the edit', async () => {
  const { file } = await open('cluster of 3; crsh 0');
  const { position } = at(2, 0);
  const params = { range: { start: position, end: position }, context: { diagnostics: [] } };
  const [fix] = await client.ask<Lsp.Command[]>('codeAction', file, params);
  const edits: unknown[] = [];
  client.connection.onRequest('workspace/applyEdit', ({ edit }: Lsp.ApplyWorkspaceEditParams) => {
    edits.push(edit.changes?.[client.uriOf(file)]);
    return { applied: true };
  });
  await client.connection.sendRequest('workspace/executeCommand', fix);
  expect(edits).toMatchObject([[{ newText: 'crash' }]]);
});

test('a request after `shutdown` is invalid', async () => {
  const { file } = await open('cluster of 3');
  await client.connection.sendRequest('shutdown');
  await expect(client.ask('documentSymbol', file)).rejects.toMatchObject({ code: -32600 });
});
