// A service in an ordinary TypeScript project.

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { CAN_LINK } from '../platform.ts';
import { runProcess } from './built-command.ts';
import { folderWith, whitewater } from './surroundings.ts';

/** A project with the compilers installed. */
function project(files: Readonly<Record<string, string>>): string {
  const folder = folderWith({ 'package.json': '{ "type": "module" }', ...files });
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  for (const [name, installed, program] of [
    ['typescript', 'typescript-7', 'tsc'],
    ['esbuild', 'esbuild', 'esbuild'],
  ]) {
    symlinkSync(resolve('node_modules', installed), join(folder, 'node_modules', name));
    symlinkSync(`../${name}/bin/${program}`, join(folder, 'node_modules/.bin', program));
  }
  return folder;
}

test.each(['locks', 'service'])('%s is the same in TypeScript and in JavaScript', (name) => {
  const codeOf = (file: string): string =>
    transformSync(readFileSync(`examples/${file}`, 'utf8').replace('locks.mjs', 'locks.js'), {
      loader: 'ts',
      minifyWhitespace: true,
    }).code;
  expect(codeOf(`service-typescript/${name}.ts`)).toBe(codeOf(`service/${name}.mjs`));
});

test.skipIf(!CAN_LINK)('beside a tsconfig.json, `init service` writes a build', async () => {
  const folder = project({
    'tsconfig.json': '{ "compilerOptions": { "module": "nodenext", "rootDir": "src" } }',
    'src/other.ts': '',
  });
  expect(await whitewater(folder, ['init', 'service'])).toMatchObject({ status: 0 });
  const file = join(folder, 'src/locks.ts');
  const lines = readFileSync(file, 'utf8').split('\n');
  const at = lines.findIndex((line) => line.includes('const now'));
  writeFileSync(file, lines.with(at, `${lines[at]} if (now) throw new Error('late');`).join('\n'));
  const first = await runProcess(folder, ['run', 'scenarios']);
  expect(first.err).toContain('building: npx --no-install tsc');
  expect(first.out).toContain(`src/locks.ts:${at + 1}:`);
  expect((await runProcess(folder, ['run', 'scenarios'])).err).not.toContain('building');
});

test.skipIf(!CAN_LINK)('a module that Node refuses gets the lines that make it load', async () => {
  const folder = project({
    'whitewater.config.json': '{ "service": "./service.ts" }',
    'a.raft': 'cluster of 1\nclient 1 reads "x" expecting "yes"\n',
    'answers.ts': "export enum Answer { Yes = 'yes' }\nexport type Text = string;",
    'service.ts': `import { Answer, Text } from './answers';
      class Oracle {
        constructor(private readonly answer: Text) {}
        apply() {} read() { return this.answer; } snapshot() { return ''; } restore() {}
      }
      export const service = () => new Oracle(Answer.Yes);`,
  });
  const { status, err } = await runProcess(folder, ['run', 'a.raft']);
  expect([status, err]).toEqual([2, expect.stringContaining('service.ts:3: cannot load')]);
  writeFileSync(join(folder, 'whitewater.config.json'), /^\{$[^]*^\}$/m.exec(err)![0]);
  expect(await runProcess(folder, ['run', 'a.raft'])).toMatchObject({ status: 0 });
});
