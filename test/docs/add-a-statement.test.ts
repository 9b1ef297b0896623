// "How to add a statement" works: its steps are followed in a copy, and its scenario runs there.

import { appendFileSync, cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { afterAll, expect, test } from 'vitest';
import type * as Language from '../../dsl/index.ts';
import { parseFile } from '../../dsl/index.ts';
import { blocksOf } from './pages.ts';

const copy = mkdtempSync(join(tmpdir(), 'whitewater-'));
afterAll(() => rmSync(copy, { recursive: true }));

/** The block of the page that belongs to a file. */
function blockFor(file: string): string {
  const found = blocksOf('docs/architecture.md').filter(({ word }) => word === file);
  expect(found, file).toHaveLength(1);
  return found[0].text.replace(/^ {3}/gm, '');
}

test('one new file and one line in the list add a statement', async () => {
  for (const folder of ['core', 'client', 'linearizability', 'sim', 'explore', 'dsl'])
    cpSync(folder, join(copy, folder), { recursive: true });
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'));
  const line = blockFor('dsl/statements/index.ts');
  expect(line.trim().split('\n')).toHaveLength(1);
  writeFileSync(join(copy, 'dsl/statements/reboot.ts'), blockFor('dsl/statements/reboot.ts'));
  appendFileSync(join(copy, 'dsl/statements/index.ts'), line);
  const outfile = join(copy, 'dsl.mjs');
  await build({
    entryPoints: [join(copy, 'dsl/index.ts')],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
  });

  const text = blockFor('dsl/statements/reboot.raft');
  expect(parseFile('a.raft', text).diagnostics[0]?.message).toBe('there is no command `reboot`');
  const dsl = (await import(pathToFileURL(outfile).href)) as typeof Language;
  const { diagnostics, tests } = dsl.parseFile('a.raft', text);
  expect(diagnostics).toEqual([]);
  expect(dsl.runTest(tests[0]).verdict).toBe('passed');
  expect(dsl.printStatements(tests[0].statements)).toContain('reboot leader');
  expect(dsl.commands.map(({ name }) => name)).toContain('reboot');
});
