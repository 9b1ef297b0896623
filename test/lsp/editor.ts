// One language server for all tests of a file, started as an editor starts it.

import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import type { ClientCapabilities, Diagnostic } from 'vscode-languageserver';
import { Client } from '../../tools/editors/client.ts';
import { start } from '../cli/built-command.ts';

const RICH_FORMS: ClientCapabilities = {
  textDocument: {
    hover: { contentFormat: ['markdown'] },
    documentSymbol: { hierarchicalDocumentSymbolSupport: true },
    codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: ['quickfix'] } } },
  },
};

export function editorFor(capabilities = RICH_FORMS) {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'whitewater-')));
  const folder = join(home, 'work space');
  mkdirSync(folder);
  const { child, ended } = start(home, ['lsp', '--stdio']);
  const client = new Client({ stdin: child.stdin!, stdout: child.stdout! }, folder);
  beforeAll(() => client.initialize(capabilities));
  afterAll(async () => {
    await client.end();
    const { status, err } = await ended;
    rmSync(home, { recursive: true });
    expect({ status, err }).toEqual({ status: 0, err: '' });
  });
  let count = 0;
  return {
    client,
    folder,
    save: (file: string, text: string): void => {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), text);
    },
    /** Opens a new file, and waits for all its results. Semicolons separate lines. */
    open: async (lines: string, file = `${(count += 1)}.raft`) => {
      const text = lines.replaceAll('; ', '\n');
      await client.write(file, text);
      const hints = await client.hints(file);
      return { file, text, hints, diagnostics: await client.diagnostics(file) };
    },
  };
}

/** Lines from 1, with the codes of their diagnostics. */
export function marked(diagnostics: readonly Diagnostic[]): string[] {
  return diagnostics.map(({ range, code }) => `${range.start.line + 1} ${code!}`);
}

/** A position, with its line from 1. */
export function at(line: number, character: number) {
  return { position: { line: line - 1, character } };
}
