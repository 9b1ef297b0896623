// The viewer and the overview show a service.

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { scratchFile, whitewaterIn } from './browser.ts';
import { assertAccessible, check, read, sees, visit } from './harness.ts';

const SCRATCH = dirname(scratchFile('services'));
const LOCKS = read('examples/service/locks.mjs');
const MODULE = read('examples/service/service.mjs');
const BANK = `class Bank {
  accounts = Object.fromEntries(Array.from({ length: 20 }, (_, at) => [\`account-number-\${at}\`, 1000]));
  apply({ command }) {
    const [, from, to, amount] = command.split(' ');
    this.accounts[\`account-number-\${from}\`] -= Number(amount);
    this.accounts[\`account-number-\${to}\`] += Math.min(Number(amount), 50);
    return { outcome: 'done', value: '' };
  }
  read() { return ''; }
  snapshot() { return JSON.stringify(this.accounts); }
  restore(text) { this.accounts = JSON.parse(text); }
}
export const service = () => new Bank();
const sumOf = ({ accounts }) => Object.values(accounts).reduce((sum, one) => sum + one);
export const invariants = [{
  name: 'the sum stays',
  check: ({ nodes }) => nodes.some(({ machineState: bank }) => bank && sumOf(bank) !== 20000) ? 'money is lost' : undefined,
}];`;

/** Runs a command in a new project with these files. Returns the address of the page `result`. */
function pageOf(name: string, files: Record<string, string>, line: string, result: string): string {
  const folder = join(SCRATCH, name);
  mkdirSync(folder);
  const all = {
    'whitewater.config.json': '{ "service": "./service.mjs" }',
    'locks.mjs': LOCKS,
    'service.mjs': MODULE,
    ...files,
  };
  for (const [file, text] of Object.entries(all)) writeFileSync(join(folder, file), text);
  whitewaterIn(folder, ...line.split(' '));
  return pathToFileURL(join(folder, result)).href;
}

async function openState(page: Page, name: string, files: Record<string, string>): Promise<void> {
  await visit(page, pageOf(name, files, 'view a.raft --out a.html --no-open', 'a.html'));
  await page.locator('.tabs button', { hasText: 'state' }).click();
}

check('a broken invariant marks its bar, its node and the change of the state', async (page) => {
  const lines = ['plan', 'cluster of 3', 'elect 0', 'client 1 sends "acquire a 0"', 'settle'];
  const refused = ['client 2 sends "acquire a 1"', 'settle'];
  await openState(page, 'token', {
    'locks.mjs': LOCKS.replace('holder?.token !== Number(number)', 'holder === undefined'),
    'a.raft': [...lines, ...refused, 'client 1 sends "release a 7"', 'settle'].join('\n'),
  });
  await sees(page, '.node:has(.accused)', 'n0');
  assert.deepEqual(await page.locator('.operation text').allTextContents(), [
    'acquire a 0 → 1',
    '✕ release a 7 → done',
    'acquire a 1 → refused: held',
  ]);
  assert.equal(await page.locator('.why dt:visible', { hasText: 'why' }).count(), 1);
  await sees(page, '.service', /^n0 .*release a 7.*holders\["a"\]: .*token: 1.* → absent/);
  await sees(page, '.service', /^n1 n2 .*a: \{"token":1,"until":30\}/);
  await assertAccessible(page);

  await page.locator('.steps a', { hasText: 'acquire a 0' }).click();
  await sees(page, '.service:has(mark)', /^n0 .*lastToken: 0 → 1/);
  await sees(page, '.service:not(:has(mark))', /^n1 n2 .*lastToken: 0/);
});

check('a page opens at a command that only the final check has applied', async (page) => {
  await openState(page, 'lease', {
    'locks.mjs': LOCKS.replace('LEASE = 30', 'LEASE = 31'),
    'a.raft': 'plan\ncluster of 1\nclient 1 sends "acquire a 0"\n',
  });
  await sees(page, '.service', /n0 applies .*acquire a 0/);
  await sees(page, '.state p', /^n0 1@1 no-op, .*acquire a 0/);
  await sees(page, '.service mark', '"until":31');
});

check('a large state shows the fields that a command has changed', async (page) => {
  await openState(page, 'bank', {
    'service.mjs': BANK,
    'a.raft':
      'cluster of 1\nelect 0\nclient 1 sends "move 1 2 5"\nclient 2 sends "move 3 19 70"\nclient 3 sends "move 4 5 6"\nsettle',
  });
  assert.deepEqual(await page.locator('.service mark').allTextContents(), [
    'account-number-3: 930',
    'account-number-19: 1050',
  ]);
  await sees(page, '.service .changes', /19"\]: 1000 → 1050/);
});

check('the overview has the outcomes, and names a `sometimes` that never happens', async (page) => {
  const files = { 'service.mjs': MODULE.replace("value === 'stale token'", 'false') };
  const line = 'fuzz --runs 1 --ticks 20 --jobs 1 --html pages';
  await page.goto(pageOf('never', files, line, 'pages/index.html'));
  await sees(page, 'h1.failed', 'but 1 “sometimes” never reached');
  await sees(page, '.problems', 'a stale token is refused');
  await sees(page, '#commands tr', /^acquire[\d,]+$/);
  await assertAccessible(page);
});
