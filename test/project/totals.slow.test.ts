import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';

// Programs rely on the totals, so they are tested with a real run of the test runner.

const root = resolve(import.meta.dirname, '../..');
// Below the root, where the runner finds itself; a name that no pattern of the project matches.
const folder = mkdtempSync(join(root, 'node_modules/.totals-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const config = `
import { TotalsReporter } from ${JSON.stringify(join(root, 'test/project/totals-reporter.ts'))};
export default {
  test: { include: ['*.check.ts'], exclude: [], pool: 'threads', isolate: false, maxWorkers: 1, reporters: ['default', new TotalsReporter()] },
};`;

interface Run {
  readonly status: number;
  readonly lastLine: string | undefined;
}

function runTests(files: Record<string, string>): Promise<Run> {
  const cwd = mkdtempSync(join(folder, 'run-'));
  writeFileSync(join(cwd, 'vitest.config.ts'), config);
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(cwd, name), `import { describe, test } from 'vitest';\n${text}\n`);
  const args = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--root', cwd];
  return new Promise((done) => {
    execFile(process.execPath, args, { cwd }, (error, stdout) => {
      const status = error === null ? 0 : Number(error.code);
      done({ status, lastLine: stdout.trimEnd().split('\n').at(-1) });
    });
  });
}

const passing = "test('holds', () => {});";

test('the last line counts tests, files that cannot be loaded and errors outside of tests', async () => {
  const run = await runTests({
    'passed.check.ts': `${passing}\ndescribe('inside', () => { ${passing} });\ntest.skip('x');`,
    'failed.check.ts': "test('no', () => { throw new Error('no'); });",
    'unloadable.check.ts': "throw new Error('broken');",
    'outside.check.ts': "test('holds', () => { void Promise.reject(new Error('lost')); });",
  });
  expect(run).toEqual({ status: 1, lastLine: '3 passed, 3 failed' });
});
