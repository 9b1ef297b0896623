// The recipes for a statement, a fault and a call work: their steps are followed in a copy.

import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { afterAll, expect, test } from 'vitest';
import type * as Language from '../../dsl/index.ts';
import { parseFile } from '../../dsl/index.ts';
import type * as Protocol from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { blocksOf } from '../../tools/docs/pages.ts';

const copy = mkdtempSync(join(tmpdir(), 'whitewater-'));
for (const folder of ['core', 'sim', 'dsl'])
  cpSync(folder, join(copy, folder), { recursive: true });
symlinkSync(resolve('node_modules'), join(copy, 'node_modules'), 'junction');
afterAll(() => rmSync(copy, { recursive: true }));

/** The block of the page that belongs to a file. */
function blockFor(file: string): string {
  const found = blocksOf('CONTRIBUTING.md').filter(({ word }) => word === file);
  expect(found, file).toHaveLength(1);
  return found[0].text.replace(/^ {3}/gm, '');
}

async function bundled(name: string): Promise<typeof Language & typeof Protocol> {
  const outfile = join(copy, `${name}.mjs`);
  const contents = "export * from './dsl/index.ts'; export * from './sim/protocol/index.ts';";
  await build({
    stdin: { contents, resolveDir: copy },
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
  });
  return (await import(pathToFileURL(outfile).href)) as typeof Language & typeof Protocol;
}

function addTo(file: string, list: string, line: string): void {
  const text = readFileSync(join(copy, file), 'utf8');
  writeFileSync(
    join(copy, file),
    text.replace(`const ${list} = {`, (start) => start + line),
  );
}

test('one new file and one line in the list add a statement', async () => {
  const line = blockFor('dsl/statements/index.ts');
  expect(line.trim().split('\n')).toHaveLength(1);
  writeFileSync(join(copy, 'dsl/statements/flicker.ts'), blockFor('dsl/statements/flicker.ts'));
  appendFileSync(join(copy, 'dsl/statements/index.ts'), line);

  const text = blockFor('dsl/statements/flicker.raft');
  expect(parseFile('a.raft', text).diagnostics[0]?.message).toMatchInlineSnapshot(
    `"there is no command \`flicker\`"`,
  );
  const dsl = await bundled('flicker');
  const { diagnostics, tests } = dsl.parseFile('a.raft', text);
  expect(diagnostics).toEqual([]);
  expect(dsl.runTest(tests[0]).verdict).toBe('passed');
  expect(dsl.printStatements(tests[0].statements)).toContain('flicker leader');
  expect(dsl.commands.map(({ name }) => name)).toContain('flicker');
  expect(dsl.helpFor('flicker leader')?.help).toMatch(/^Stops nodes/);
  expect(dsl.highlightPattern().exec('flicker leader')?.groups?.statement).toBe('flicker');
});

test('a fault with state of its own needs two new files and two lines', async () => {
  for (const file of ['sim/faults/deafness.ts', 'dsl/statements/deafen.ts'])
    writeFileSync(join(copy, file), blockFor(file));
  appendFileSync(join(copy, 'sim/faults/index.ts'), blockFor('sim/faults/index.ts'));
  appendFileSync(join(copy, 'dsl/statements/index.ts'), "export { deafen } from './deafen.ts';");
  const dsl = await bundled('deafen');
  const text = blockFor('dsl/statements/deafen.raft');
  const verdictOf = (source: string) => {
    const { diagnostics, tests } = dsl.parseFile('a.raft', source);
    expect(diagnostics).toEqual([]);
    return dsl.runTest(tests[0]).verdict;
  };
  expect(verdictOf(text)).toBe('passed');
  expect(verdictOf(text.replace(/^deafen.*/m, ''))).toBe('failed');
});

test('five files add a call, which only adapters get that declare it', async () => {
  addTo('sim/protocol/schema/calls.ts', 'CALLS', blockFor('CALLS'));
  addTo('sim/protocol/schema/hello.ts', 'CAPABILITIES', blockFor('CAPABILITIES'));
  addTo(
    'sim/common/declared/implementation.ts',
    'CAPABILITIES',
    blockFor('sim/common/declared/implementation.ts'),
  );
  writeFileSync(join(copy, 'dsl/statements/evict.ts'), blockFor('dsl/statements/evict.ts'));
  appendFileSync(join(copy, 'dsl/statements/index.ts'), "export { evict } from './evict.ts';");
  const { Adapter, connectionTo, runTest, parseFile: parse } = await bundled('evict');
  const calls: string[] = [];
  const runWith = (can: string[]) => {
    const answer = answerer();
    const declaring = (call: Protocol.Call) => {
      calls.push(call.call);
      const given = answer(call) as Protocol.HelloAnswer;
      return call.call === 'hello' ? { ...given, can: [...given.can, ...can] } : given;
    };
    const raft = new Adapter(() => connectionTo(() => declaring));
    return runTest(parse('a.raft', 'cluster of 3\nevict 1').tests[0], { raft });
  };
  expect(runWith([]).skipped?.reason).toContain('it cannot empty its caches');
  expect(calls).not.toContain('evict');
  expect(runWith(['eviction']).verdict).toBe('passed');
  expect(calls).toContain('evict');
});
