// The language server goes on answering, and shows only what is true of the newest text.

import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type * as Lsp from 'vscode-languageserver';
import { runProcess } from '../cli/built-command.ts';
import { at, editorFor, marked } from './editor.ts';
import { CAN_LINK } from '../platform.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { long } from '../setup/tier.ts';

const { client, folder, open, save } = editorFor();

const ENDLESS = 'cluster of 5\nrepeat 999999 times\n  tick 9999\nend\n';

test('every beginning of a file gets an answer to every request', async () => {
  const text =
    'define a $n\n  crash $n # "x\nend\ntest "t"\ncluster of 3 with preVote on\nwhen 0.term in {1 2}: cut 0 <-> 1\na 2\nshow log 0\n> x';
  for (let length = 0; length <= text.length; length += sweep(1, 13)) {
    const lines = text.slice(0, length).split('\n');
    const end = at(lines.length, lines.at(-1)!.length);
    const range = { start: { line: 0, character: 0 }, end: end.position };
    await client.write('typed.raft', lines.join('\n'));
    const methods = ['completion', 'hover', 'definition', 'documentSymbol', 'formatting'];
    await Promise.all(
      [...methods, 'rangeFormatting', 'codeAction', 'semanticTokens/full', 'inlayHint'].map(
        (method) => client.ask(method, 'typed.raft', { ...end, range }),
      ),
    );
    for (const {
      range: { end: last },
      code,
    } of await client.diagnostics('typed.raft')) {
      expect(code).not.toBe('stopped');
      expect(last.character).toBeLessThanOrEqual(lines[last.line].length);
    }
  }
});

test.each(
  sampleOf(
    [
      ['lines', `cluster of 3\n${'tick 1000\n'.repeat(1_000_000)}`],
      ['one line', `cluster of 3\n${'x'.repeat(10_000_000)}`],
    ],
    1,
    'long',
  ),
)('a file of 10 MB in %s says that it is not checked, and still has help', async (_, text) => {
  await client.write('large.raft', text);
  const [note, ...others] = await client.diagnostics('large.raft');
  expect(others).toEqual([]);
  expect(note.message).toMatchInlineSnapshot(`
    "this file is not checked and run completely while you type, because it has more than a million characters
    hint: \`whitewater run\` checks and runs it"
  `);
  expect(await client.ask('hover', 'large.raft', at(1, 1))).not.toBeNull();
  const { items } = await client.ask<Lsp.CompletionList>('completion', 'large.raft', at(1, 2));
  expect(items.map(({ label }) => label)).toContain('cluster of');
  await client.ask('completion', 'large.raft', at(2, 9_999_999));
  expect(await client.ask('formatting', 'large.raft')).toEqual([]);
  await client.write('large.raft', 'cluster of 1\ntick 4');
  expect((await client.hints('large.raft'))[2]).toMatch(/^→ tick 4 /);
});

describe('an endless test', () => {
  test.each(
    sampleOf(
      [
        ['cluster of 3; repeat 999999 times; repeat 999999 times; end; end', 3],
        [ENDLESS, 3],
        ['cluster of 3; run random 9000000 ticks; show trace', 2],
      ] as const,
      1,
      'long',
    ),
  )('is stopped, without a verdict: %j', async (lines, line) => {
    const { hints, diagnostics } = await open(lines);
    expect(marked(diagnostics)).toEqual([`${line} stopped`]);
    expect(hints[1]).toMatch(/^stopped · → tick 0/);
    expect(hints[line]).toBeUndefined();
  });

  test('gives way to an edit, and to another file', async () => {
    const many = `for $n in ${'1 '.repeat(500)}\n${ENDLESS}`;
    await client.write('endless.raft', many);
    await client.ask('documentSymbol', 'endless.raft');
    const waiting = client.hints('endless.raft').catch((error: unknown) => error);
    expect((await open('cluster of 1; tick 2')).hints[2]).toMatch(/^→ tick 2 /);
    await client.write('endless.raft', 'cluster of 1\ntick 3');
    expect(await waiting).toMatchObject({ code: -32801 });
    expect((await client.hints('endless.raft'))[2]).toMatch(/^→ tick 3 /);
  });

  long.test('gives way even within a tick that never pauses', async () => {
    await client.write('wide.raft', `cluster of 1001\n${'campaign all\n'.repeat(99)}settle`);
    await client.ask('documentSymbol', 'wide.raft');
    await client.write('wide.raft', 'cluster of 1\ntick 3');
    expect((await client.hints('wide.raft'))[2]).toMatch(/^→ tick 3 /);
  });
});

describe('`use` reads nothing outside the workspace', () => {
  save('../private.raft', 'confidential\n');
  if (CAN_LINK) symlinkSync(join(folder, '../private.raft'), join(folder, 'link.raft'));

  test.each([
    '../private.raft',
    join(folder, '../private.raft'),
    ...(CAN_LINK ? ['link.raft'] : []),
  ])('%s', async (path) => {
    // Not even if the editor has it open.
    await client.write('../private.raft', 'confidential\n');
    await client.write('link.raft', 'confidential\n');
    const { file, diagnostics } = await open(`use ${JSON.stringify(path)}; cluster of 3`);
    expect(diagnostics).toMatchObject([{ message: expect.stringContaining('outside') as string }]);
    expect(JSON.stringify(diagnostics)).not.toContain('confidential');
    expect(await client.ask('definition', file, at(1, 6))).toBeNull();
  });
});

test('edits faster than runs get only results of their own text', async () => {
  // Version N fails in line N + 2.
  const published: Lsp.PublishDiagnosticsParams[] = [];
  client.onPublish = (one) => published.push(one);
  for (let version = 1; version <= sweep(300, 50); version += 1) {
    await client.write('fast.raft', `cluster of 3\n${'tick 0\n'.repeat(version)}check 2 leaders`);
    if (version % 25 === 0) await client.diagnostics('fast.raft', ({ length }) => length > 0);
  }
  expect((await client.hints('fast.raft'))[sweep(301, 51)]).toMatch(/^→ tick 0 /);
  const own = published.filter(({ uri }) => uri === client.uriOf('fast.raft'));
  const versions = own.map(({ version }) => version!);
  expect(versions).toEqual(versions.toSorted((a, b) => a - b));
  for (const { version, diagnostics } of own)
    if (diagnostics.length > 0) expect(marked(diagnostics)[0]).toBe(`${version! + 2} failed`);
  await client.close('fast.raft');
  await client.diagnostics('fast.raft', ({ length }) => length === 0);
});

test('a request about a file that is not open has no result', async () => {
  expect(await client.ask('hover', 'closed.raft', at(1, 1))).toBeNull();
});

test('without --stdio, the command says what it is for', async () => {
  const { status, err } = await runProcess(folder, ['lsp']);
  expect([status, err]).toEqual([2, expect.stringContaining('lsp --stdio')]);
});

test('a plain run loads neither the library of the server nor TypeBox', async () => {
  save('list.cjs', "process.on('exit', () => console.log(Object.keys(require.cache).join()))");
  save('plain.raft', 'cluster of 1');
  const env = { NODE_OPTIONS: '--require ./list.cjs' };
  expect((await runProcess(folder, ['lsp', '--stdio'], env)).out).toContain(
    'vscode-languageserver',
  );
  const { status, out } = await runProcess(folder, ['run', 'plain.raft'], env);
  expect([status, out]).toEqual([0, expect.not.stringMatching(/vscode-|typebox/)]);
});
