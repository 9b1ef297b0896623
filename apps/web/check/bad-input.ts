// Whatever comes in, the page says what is wrong, and something still works.

import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { scratchFile, viewerOf } from './browser.ts';
import { button, check, fullCheck, HOME, linkTo, PASSING, read, sees, visit } from './harness.ts';

const ENDLESS = 'cluster of 9\nrepeat 100000 times\n  tick 100000\nend\n';
const HOSTILE = '</script><img src=x onerror=alert(1)><!--';

async function assertUsable(page: Page): Promise<void> {
  await page.getByLabel('Open a story').selectOption('story=split-vote');
  await sees(page, '.caption', 'n0 and n1 both become');
  await sees(page, '.verdict', 'passed');
}

check('bad links are explained', async (page) => {
  const whole = await linkTo(read('scenarios/commit/figure-8.raft'));
  for (const [link, sentence] of [
    [await linkTo('cluster of 3\ncrsh 0\n'), 'error in line 2'],
    [whole.slice(0, -200), 'cut off'],
    [whole.slice(0, 20), 'cut off'],
    [await linkTo(PASSING, { from: '1.1.0' }), 'from Whitewater 1.1.0, and this run may differ'],
    [await linkTo(PASSING, { hash: '000000' }), 'another run than the link’s'],
    [(await linkTo(PASSING, { hash: '000000' })).replace('000000', '000001'), 'changed or damaged'],
    [await linkTo(''), 'A test begins with'],
    [`#run=${deflateSync('a'.repeat(5_000_000)).toString('base64url')}`, 'larger than 1 MB'],
    [await linkTo('cluster of 40\ntick 30\n'), 'first 25 of 40 nodes'],
    ['#story=none', 'does not have the story'],
    ['#bug=__proto__', 'does not have the bug'],
    ['#scenario=../../x', 'has no scenario'],
  ]) {
    await visit(page, link);
    await sees(page, '.notices, .problems', sentence);
    await assertUsable(page);
  }
});

fullCheck('an endless scenario stops by itself', async (page) => {
  await visit(page, await linkTo(ENDLESS));
  await sees(page, '.notices', 'was stopped');
  await assertUsable(page);
});

check('an endless scenario can be stopped without workers', async (page) => {
  await page.addInitScript('delete window.Worker');
  await page.goto(HOME + (await linkTo(ENDLESS)));
  await sees(page, '.notices', 'no workers');
  await button(page, /^Stop$/).dispatchEvent('click');
  await sees(page, '.notices', 'was stopped');
  await assertUsable(page);
});

check('a trace from elsewhere is refused', async (page) => {
  await visit(page, '#story=election');
  await page
    .locator('[type=file]')
    .setInputFiles(scratchFile('other.json', '{"traceEvents":[]}\n'));
  await sees(page, '.notices', 'not a trace of Whitewater');
  await assertUsable(page);
});

check('hostile names and values stay text', async (page) => {
  const text = `# ${HOSTILE}\ntest "${HOSTILE}"\n${PASSING}client 1 writes x = "${HOSTILE}"\ntick 9\ncheck stateMachine.x is "${'w'.repeat(900)}"\n`;
  for (const address of [
    await linkTo(text, { file: HOSTILE }),
    viewerOf(scratchFile('hostile.raft', text)),
  ]) {
    await visit(page, address);
    for (const place of ['header', '.caption', '.why', '.list'])
      await sees(page, place, '</script><img');
    assert.equal(await page.locator('img[src]').count(), 0);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  }
});
