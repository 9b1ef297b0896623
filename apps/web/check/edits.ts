// Whatever is typed stays: through reloads, other scenarios, other tabs and a storage that refuses.

import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { scratchFile, settled, viewerOf } from './browser.ts';
import {
  assertAccessible,
  assertHash,
  button,
  check,
  choose,
  FAILING,
  HOME,
  linkTo,
  PASSING,
  press,
  sees,
  type,
  visit,
} from './harness.ts';

/** Opens the list of edits in the playground. Returns the last lines of each, newest first. */
async function listedEdits(page: Page): Promise<string[]> {
  await page.getByLabel('Open a story').selectOption('edits');
  await sees(page, 'dialog', 'Your edits');
  const summaries = await page.locator('.edits code').allTextContents();
  return summaries.map((summary) => summary.replace(/.*; /, ''));
}

check('text survives a reload while it runs, and while it has errors', async (page) => {
  await visit(page, await linkTo(PASSING));
  await type(page, 'run random 2');
  await type(page, '00000 ticks');
  await page.reload();
  await sees(page, '.cm-line', 'run random 200000 ticks');
  await type(page, '\ncrsh');
  await page.reload();
  await sees(page, '.problems', 'error in line 6');
});

check('no story, undo or other tab overwrites typed text', async (page) => {
  await visit(page, await linkTo(PASSING));
  await type(page, 'tick 11');
  await sees(page, '.versions', 'with your edit');
  await button(page, 'Undo').click();
  await type(page, 'tick 12');
  await page.getByLabel('Open a story').selectOption('story=election');
  await sees(page, '.caption', '1/');
  await settled(page);
  await press(page, 'n', 'Enter');
  await choose(page, 'crash 0');

  const second = await page.context().newPage();
  await second.goto(HOME + (await linkTo(PASSING)));
  await settled(second);
  assert.deepEqual((await listedEdits(second)).slice(1), ['tick 12', 'tick 11']);
  await second.locator('.edits li', { hasText: 'tick 12' }).getByText('Open').click();
  await sees(second, '.cm-line', 'tick 12');
  await type(second, '3');
  await second.close();

  await page.goBack();
  await sees(page, '.cm-line', /^tick 12$/);
  assert.deepEqual((await listedEdits(page)).toSpliced(1, 1), ['tick 123', 'tick 12', 'tick 11']);
  await assertAccessible(page);
  await button(page, 'Delete').click();
  await button(page, 'Delete for good?').click();
  await page.locator('.edits li', { hasText: 'tick 123' }).waitFor({ state: 'detached' });
  assert.equal(await page.locator('.edits li').count(), 3);
});

check(
  'an opened file survives a reload, and the edit of an earlier release opens',
  async (page) => {
    await visit(page, await linkTo(PASSING));
    await page.locator('[type=file]').setInputFiles(scratchFile('mine.raft', FAILING));
    await sees(page, '.cm-line', 'crash 0 1');
    await page.reload();
    await sees(page, '.facts', 'mine.raft');
    await assertHash(page, FAILING);

    const former = await linkTo('cluster of 5\n', { from: '1.2.0' });
    await page.evaluate((link) => localStorage.setItem('whitewater-draft', link.slice(1)), former);
    await listedEdits(page);
    await page.locator('.edits li', { hasText: 'earlier release' }).getByText('Open').click();
    await sees(page, '.cm-line', 'cluster of 5');
  },
);

check('a page of `view` keeps an edit, and its link opens that edit', async (page) => {
  const address = viewerOf(scratchFile('edited.raft', PASSING));
  await visit(page, address);
  await type(page, 'crash 0');
  await page.reload();
  await sees(page, '.cm-line', 'crash 0');
  await settled(page);
  await press(page, 'Home', 'ArrowRight', 'ArrowRight', 'ArrowRight');
  await button(page, 'Copy link').click();
  await button(page, 'Copied').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await page.goto('about:blank');
  await visit(page, link);
  await sees(page, '.clock', 'tick 2 of');
  await assertHash(page, `${PASSING}crash 0`);
  await button(page, 'Open the original').click();
  await sees(page, '.command', /^node.* run .*edited\.raft/);
  await assertHash(page, PASSING);
  await button(page, 'Your edits').click();
  await sees(page, '.edits', 'crash 0');
});

const STORAGE_PROBLEMS = {
  full: `for (let size = 1 << 23; size >= 1; size >>= 1)
    try { localStorage.setItem(size, 'x'.repeat(size)) } catch {}`,
  forbidden: `for (const name of ['localStorage', 'sessionStorage'])
    Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError') } })`,
};

for (const [problem, script] of Object.entries(STORAGE_PROBLEMS)) {
  check(`text survives a reload although storage is ${problem}`, async (page) => {
    await page.addInitScript(script);
    await visit(page, await linkTo(PASSING));
    await type(page, 'crash 0');
    // Without any storage, a reload loses the tab's state if it coincides with a change of the address.
    if (problem === 'forbidden') await page.waitForURL(/&hash=/);
    const [question] = await Promise.all([page.waitForEvent('dialog'), page.reload()]);
    assert.equal(question.type(), 'beforeunload');
    await sees(page, '.cm-line', 'crash 0');
    await sees(page, '.notices', 'full or forbidden');
    await page.getByLabel('Open a story').selectOption('new');
    await sees(page, '.cm-line', 'my scenario');
    assert.deepEqual(await listedEdits(page), ['crash 0']);
  });
}
