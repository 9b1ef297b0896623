// A service that misbehaves cannot spoil the command's status or report. Only a real process shows that.

import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesOfModule } from '../../apps/system/code/imports.ts';
import { CAN_LINK, IS_WINDOWS } from '../platform.ts';
import { runProcess, start } from './built-command.ts';
import { folderWith, until } from './surroundings.ts';

const TEST = `cluster of 1
client 1 sends "first"
client 1 sends "second"
tick until client 1 is answered
check client 1 got "2"
`;
const FUZZ = ['fuzz', '--runs', '1', '--ticks', '40', '--jobs', '1', '--bail', '--no-cause'];

/** A counter with `inApply` in line 4, and `inModule` in line 13. */
function project(inApply: string, inModule = ''): string {
  return folderWith({
    'whitewater.config.json': '{ "service": "./service.mjs" }',
    'a.raft': TEST,
    'service.mjs': `class Counter {
      count = 0;
      apply({ command }) { this.count += 1;
        ${inApply}
        return { outcome: 'done', value: String(this.count) };
      }
      read() { return ''; }
      snapshot() { return JSON.stringify(this.count); }
      restore(text) { this.count = Number(text); }
    }
    export const service = () => new Counter();
    export const workload = { command: (random) => (random() < 0.5 ? 'first' : 'second') };
    ${inModule}`,
  });
}

async function run(folder: string, words: readonly string[] = ['run', 'a.raft']) {
  const { status, out, err } = await runProcess(folder, words);
  return { status, out, err, text: (out + err).replace(/\s+/g, ' ') };
}

test.each([
  ['process.exit(0);', 'service.mjs:13: cannot load ./service.mjs: a service must not call'],
  ['await new Promise(() => {});', 'a top-level `await` waits for ever'],
  ['let let;', 'service.mjs:13: cannot load'],
  ['Counter.prototype.snapshot = () => JSON.stringify(1n);', 'whitewater: service.mjs:13: the'],
])('a module with `%s` is refused', async (line, message) => {
  expect(await run(project('', line))).toMatchObject({
    status: 2,
    err: expect.stringContaining(message) as unknown,
  });
});

test('output, timers and handlers of a service change neither report nor status', async () => {
  const noisy = `await 1; setInterval(Date, 1000); process.exitCode = 0; process.on('exit', () => process.exit(0));`;
  const folder = project(`console.log('applying'); this.count += 1;`, noisy);
  const { status, out, err } = await run(folder, ['run', 'a.raft', '--json']);
  expect(JSON.parse(out.split('\n')[0])).toMatchObject({ verdict: 'failed' });
  expect([status, out.includes('applying'), err.includes('applying')]).toEqual([1, false, true]);
  const searched = await run(folder, FUZZ);
  expect([searched.status, searched.text.includes('applying')]).toEqual([0, false]);
});

test('`shrink` does not show what a service prints for each candidate', async () => {
  const folder = project(`console.log('applying'); if (command === 'second') process.exit(0);`);
  const { status, out, err } = await run(folder, ['shrink', 'a.raft', '--runs', '40']);
  expect([status, out]).toEqual([0, expect.stringContaining('must not call process.exit(0)')]);
  expect(err.match(/applying/g)?.length).toBeLessThan(40);
});

test.each([[['run', 'a.raft']], [FUZZ]])('a stray rejection fails %j', async (words) => {
  const folder = project(`if (command === 'second') Promise.reject(new Error('no audit'));`);
  const { status, text } = await run(folder, words);
  expect(text).toMatch(/service.mjs:4: .*no audit .* in apply\("second"\)/);
  expect([status, text.includes('passed')]).toEqual([1, false]);
});

test('an endless loop in a thread is a failure with its command and its line', async () => {
  const { status, text } = await run(project(`while (command === 'second');`), FUZZ);
  expect(text).toContain('apply("second") was stopped twice');
  expect(text).toContain('service.mjs:4');
  expect(text).toContain('sends "second"');
  expect(status).toBe(1);
});

test('a wrong result, which has no stack, names the line of its method', async () => {
  const { status, text } = await run(project('return 5;'));
  expect([status, text]).toEqual([1, expect.stringContaining('apply is defined at service.mjs:3')]);
});

test('a call that is cut off once is made again, on the state before it', async () => {
  const once = `if (command === 'second' && !globalThis.wasSlow) for (globalThis.wasSlow = true; ; );`;
  expect(await run(project(once))).toMatchObject({ status: 0 });
});

test.skipIf(IS_WINDOWS)('Ctrl-C ends a module that is busy', async () => {
  const folder = project('', `process.getBuiltinModule('fs').writeFileSync('busy', ''); for (;;);`);
  const { child, ended } = start(folder, ['run', 'a.raft']);
  await until(() => existsSync(join(folder, 'busy')));
  child.kill('SIGINT');
  await ended;
  expect(child.signalCode).toBe('SIGINT');
});

test.skipIf(!CAN_LINK)('`--watch` runs today’s code of a workspace package', async () => {
  const rules = folderWith({
    'package.json': '{ "exports": { "import": "./index.mjs", "require": "./other.cjs" } }',
    'index.mjs': "export { default } from './step.cjs';",
    'step.cjs': "module.exports = require('./step.mjs').step;",
    'step.mjs': 'export const step = 0;',
    'other.cjs': '',
  });
  const folder = project('this.count += step;', "import step from 'rules';");
  cpSync(rules, join(folder, 'rules'), { recursive: true });
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync('../rules', join(folder, 'node_modules/rules'));
  expect(filesOfModule('service.mjs', folder)).toEqual([
    'service.mjs',
    ...['index.mjs', 'step.cjs', 'step.mjs'].map((file) => `rules/${file}`),
  ]);
  const { child, says, ended } = start(folder, ['run', 'a.raft', '--watch', '--jobs', '1']);
  await says(/1 passed[^]*waiting/);
  writeFileSync(join(folder, 'rules/step.mjs'), 'export const step = 10;');
  await says(/1 failed/);
  child.kill('SIGINT');
  expect((await ended).status).toBe(130);
});
