// What integrations/editors/check.sh runs: the manual's lines in a real Neovim, and the server in the packed extension.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { Client } from '../../tools/editors/client.ts';
import { blocksOf } from '../../tools/docs/pages.ts';

const home = mkdtempSync(join(tmpdir(), 'whitewater-'));
after(() => rmSync(home, { recursive: true, force: true }));

function save(file: string, text: string): void {
  mkdirSync(join(home, file, '..'), { recursive: true });
  writeFileSync(join(home, file), text);
}

const blockOf = (language: string): string =>
  blocksOf('docs/reference/editors.md').find((block) => block.language === language)!.text;

/** A Neovim whose only settings are the manual's lines, with `whitewater` on its path. */
async function startNeovim(file: string) {
  save('config/nvim/init.lua', blockOf('lua'));
  mkdirSync(join(home, 'bin'));
  symlinkSync(resolve('bin/whitewater.js'), join(home, 'bin/whitewater'));
  const socket = join(home, 'nvim.socket');
  const env: NodeJS.ProcessEnv = {
    ...process.env,
    PATH: join(home, 'bin') + delimiter + process.env.PATH!,
  };
  for (const kind of ['config', 'data', 'state', 'cache'])
    env[`XDG_${kind.toUpperCase()}_HOME`] = join(home, kind);
  const words = ['--headless', '-n', '--listen', socket, '--cmd', 'set columns=160', file];
  const child = spawn('nvim', words, { cwd: home, env, stdio: 'ignore' });
  await once(child, 'spawn');
  while (!existsSync(socket) && child.exitCode === null) await setTimeout(20);
  const remote = (option: string, text: string): string =>
    execFileSync('nvim', ['--clean', '--headless', '--server', socket, option, text], {
      env,
      encoding: 'utf8',
    });
  const SCREEN =
    "execute('redraw') . join(map(range(1, &lines), {_, row -> trim(join(map(range(1, &columns), {_, column -> screenstring(row, column)}), ''), ' ', 2)}), \"\\n\")";
  /** Waits until an expression, by default the text on the screen, matches. */
  const shows = async (wanted: RegExp, expression = SCREEN): Promise<void> => {
    let found = '';
    for (let tries = 0; tries < 100 && !wanted.test(found); tries += 1) {
      await setTimeout(200);
      found = remote('--remote-expr', expression);
    }
    assert.match(found, wanted);
  };
  return { child, shows, type: (keys: string) => void remote('--remote-send', keys) };
}

void test('Neovim, with the lines of the manual', async (context) => {
  save('project/package.json', '{}');
  save('project/parts/common.raft', 'define rest\n  tick 7\nend\n');
  save('project/tests/a.raft', blockOf('text').replace(/ {2,}.*/g, ''));
  save(
    'project/tests/b.raft',
    'use "../parts/common.raft"\ntest "short"\nCLUSTER  of 3\nrest\ncheck 0.trem is 0\n',
  );
  const { child, shows, type } = await startNeovim('project/tests/a.raft');
  context.after(() => child.kill());

  await context.test('shows what the manual shows', async () => {
    const lines = blockOf('text').trim().split('\n');
    const patterns = lines.map((line) =>
      line
        .split(/ +/)
        .map((word) => RegExp.escape(word))
        .join(' +'),
    );
    await shows(new RegExp(patterns.join('.*\n.*')));
    await shows(/^W +isolate 2 .*causes the failure/m);
    await shows(
      /^8$/,
      "join(map(luaeval('vim.diagnostic.get(0, { severity = 1 })'), {_, one -> one.lnum + 1}))",
    );
  });
  await context.test('colours statements', () =>
    shows(
      /^keyword$/,
      'luaeval(\'vim.tbl_get(vim.lsp.semantic_tokens.get_at_pos(0, 1, 0) or {}, 1, "type") or ""\')',
    ),
  );
  await context.test('runs again after an edit', async () => {
    type('/^isolate<CR>dd');
    await shows(/^(?![^]*causes the failure)[^]*✓ passes in/);
  });
  await context.test('applies a quick fix', async () => {
    type(':edit! project/tests/b.raft<CR>G');
    await shows(/^E +check 0\.trem/m);
    type(':lua vim.lsp.buf.code_action({ apply = true })<CR>');
    await shows(/✓ passes[^]*rest → tick 7 [^]*check 0\.term is 0/);
  });
  await context.test('formats', async () => {
    type('gggqG');
    await shows(/^ *cluster of 3 → tick 0/m);
  });
  await context.test('shows help', async () => {
    type('/^cluster<CR>K');
    await shows(/Starts a test with N nodes/);
  });
  await context.test('completes', async () => {
    type('Goparti<C-x><C-o>');
    await shows(
      /^partition$/,
      "get(get(complete_info(['items']).items, 0, {}), 'word', getline('.'))",
    );
    type('<Esc>dd');
  });
  await context.test('lists the outline', async () => {
    type('gO');
    await shows(/\[Method\] short/);
    type(':lclose<CR>');
  });
  await context.test('goes to a definition in another file', async () => {
    type('/^rest<CR><C-]>');
    await shows(/^common\.raft:1$/, "expand('%:t') . ':' . line('.')");
  });
});

void test('the packed extension has its files, and a server that needs nothing else', async () => {
  const zip = resolve('whitewater.vsix');
  execFileSync('python3', ['-m', 'zipfile', '--extract', zip, join(home, 'vsix')]);
  const folder = join(home, 'vsix/extension');
  const manifest = readFileSync(join(folder, 'package.json'), 'utf8');
  const named = manifest.match(/(?<=")\.\/[^"]+/g)!;
  assert.equal(named.length, 3);
  for (const file of named) assert.ok(existsSync(join(folder, file)), file);

  const words = ['lsp', '--stdio', `--clientProcessId=${process.pid}`];
  // VS Code's Node lacks `Map.getOrInsert`, which this flag removes.
  const flag = '--no-js-upsert';
  const server = spawn(process.execPath, [flag, join(folder, 'dist/server.cjs'), ...words]);
  const client = new Client(server, home);
  try {
    await client.initialize();
    await client.write('a.raft', 'test "a"\ncluster of 3\nrun random 100 ticks\n');
    assert.match((await client.hints('a.raft'))[1], /^✓ passes/);
  } finally {
    await client.end();
  }
  assert.deepEqual(await once(server, 'exit'), [0, null]);
});
