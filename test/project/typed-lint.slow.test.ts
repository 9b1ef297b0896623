import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const PLANTED = {
  'await-thenable': 'await 1;',
  'no-floating-promises': 'Promise.resolve(1);',
  'no-misused-promises': '[1].forEach(async () => 1);',
  'no-unsafe-assignment': "export const one: number = JSON.parse('1');",
  'no-unsafe-return': "export const one = (): number => JSON.parse('1');",
  'require-array-sort-compare': '[10, 9].sort();',
  'restrict-template-expressions': 'export const name = (id?: number) => `n${id}`;',
  'switch-exhaustiveness-check':
    "export function on(kind: 'a' | 'b') { switch (kind) { case 'a': } }",
};

test('the rules that need types find each planted fault, and nothing in correct code', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'typed-lint-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  copyFileSync('.oxlintrc.json', join(cwd, '.oxlintrc.json'));
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'), 'junction');
  const compilerOptions = { strict: true, module: 'esnext', lib: ['es2023'], types: [] };
  writeFileSync(join(cwd, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  const files = { ...PLANTED, correct: 'await Promise.resolve(`n${1}`);' };
  for (const [name, code] of Object.entries(files))
    writeFileSync(join(cwd, `${name}.ts`), `${code}\nexport {};\n`);

  const words = [
    'node_modules/oxlint/bin/oxlint',
    '--format',
    'json',
    '--ignore-pattern',
    'node_modules',
  ];
  const { stdout, status } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: Record<string, string>[] };
  expect(diagnostics.map(({ filename, code }) => `${filename}: ${code}`).sort()).toEqual(
    Object.keys(PLANTED).map((rule) => `${rule}.ts: typescript(${rule})`),
  );
  expect(status).toBe(1);
});
