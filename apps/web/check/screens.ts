// What matters is on the first screen of a laptop and of a phone.

import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { scratchFile, viewerOf } from './browser.ts';
import { check, linkTo, PHONE, press, sees, showsTicks, visit } from './harness.ts';

const SLOW_LINK = `cluster of 2
elect 0
delay 2 on 1 <-> {0}
add 2 then promote
tick 1
client 1 reads x
tick 5
`;

async function assertInSight(page: Page, selector: string): Promise<void> {
  const box = await page.locator(selector).first().boundingBox();
  assert.ok(box, `${selector} is hidden`);
  const excess = Math.floor(box.y + box.height) - (page.viewportSize()?.height ?? 0);
  assert.ok(excess <= 0, `${selector} ends ${excess} pixels below the screen`);
}

check(
  'a phone shows the cause at once, and both directions of a slow link',
  async (page) => {
    const bug = 'fixtures/bugs/joint-commit-single-config';
    await visit(page, viewerOf(scratchFile('slow-link.raft', SLOW_LINK), '--bug', bug));
    await sees(page, '.causes', 'delay 2 on 1 <-> {0} ← cause');
    await assertInSight(page, '.causes');
    await sees(page, '.faults', 'n1 <-> n0');
  },
  { ...PHONE, viewport: { width: 390, height: 720 } },
);

check('a long random run fits a laptop, and its timeline zooms out to all of it', async (page) => {
  await visit(page, await linkTo('cluster of 5\nrun random 1000 ticks\n'));
  const lanes = await page.locator('.names .caller').allTextContents();
  assert.deepEqual(
    lanes.filter((name) => name.startsWith('operator')),
    ['operator'],
  );
  await press(page, ...Array<string>(12).fill('-'));
  await showsTicks(page, '0', '1\\d{3}');
  for (const [width, height] of [
    [1280, 800],
    [1366, 650],
  ]) {
    await page.setViewportSize({ width, height });
    await page.evaluate(
      () => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn))),
    );
    await assertInSight(page, 'main');
  }
});
