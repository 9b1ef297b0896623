// The viewer opens on the cause of a failure, and its timeline zooms.

import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { DESKTOP, scratchFile, viewerOf } from './browser.ts';
import {
  assertAccessible,
  button,
  check,
  fullCheck,
  linkTo,
  PHONE,
  press,
  sees,
  showsTicks,
  visit,
} from './harness.ts';

const READ_FAILURE_ID = '2.0.0:everything:1.9:bug=joint-commit-single-config:run=60b9cb:8393';
const TITLE = 'a write waits for a slow link, while the only other link of the leader is cut';
/** The faults begin in tick 60, after idle ticks, and the check fails in tick 64. */
const BAD_LINKS = `test "${TITLE}"
cluster of 3
set 0.leaderTimeout to 0
tick 30
client 1 writes x = 1
tick 30
delay 6 on 0 <-> 1
cut 0 -> 2
client 2 writes long_key = long_value to 0
tick 4
check 0.commitIndex is 3
`;

/** Checks that `expected` stands above `observed`, and both are on the first screen. */
async function assertContrast(page: Page): Promise<void> {
  const [expected, observed] = await Promise.all(
    ['expected', 'observed'].map((hasText) =>
      page.locator('.contrast dt:visible', { hasText }).first().boundingBox(),
    ),
  );
  assert.ok(expected && observed);
  assert.ok(expected.y < observed.y, '`expected` is not above `observed`');
  assert.ok(observed.y < (page.viewportSize()?.height ?? 0), '`observed` is out of sight');
}

for (const [name, device] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
  check(
    `a ${name} opens on the slow and the cut link, with a lane for each client`,
    async (page) => {
      await visit(page, viewerOf(scratchFile('bad-links.raft', BAD_LINKS)));
      await assertContrast(page);
      await showsTicks(page, '60', '64');
      assert.deepEqual(await page.locator('.link title').allTextContents(), [
        'the link of n0 and n1 is slow: 6 ticks',
        'n0 → n2 is cut',
      ]);
      const looks = await page.locator('.link .wire').evaluateAll((wires) =>
        wires.map((wire) => ({
          isWavy: wire.getAttribute('d')?.includes('q'),
          isDashed: getComputedStyle(wire).strokeDasharray !== 'none',
        })),
      );
      assert.deepEqual(looks, [
        { isWavy: true, isDashed: false },
        { isWavy: false, isDashed: true },
        { isWavy: false, isDashed: false },
      ]);
      assert.deepEqual(await page.locator('.names .caller').allTextContents(), ['c1', 'c2']);
      assert.deepEqual(await page.locator('.operation text').allTextContents(), [
        'long_key = long_value',
      ]);
      await sees(page, '.client text', /^c2: long_key = long_value$/);
      assert.deepEqual(await page.locator('[data-note="← cause"]').allTextContents(), [
        'delay 6 on 0 <-> 1',
        'cut 0 -> 2',
      ]);
      if (device === DESKTOP) {
        const hidden = await page
          .locator('header .title')
          .evaluate((title) => title.scrollWidth - title.clientWidth);
        assert.equal(hidden, 0, 'the title is cut');
      }
      await button(page, 'Zoom out').click();
      await showsTicks(page, '5\\d', '64');
      await assertAccessible(page);
    },
    device,
  );

  fullCheck(
    `a ${name} opens a failed read on its ticks`,
    async (page) => {
      await visit(
        page,
        viewerOf(READ_FAILURE_ID, '--bug', 'fixtures/bugs/joint-commit-single-config'),
      );
      await assertContrast(page);
      await showsTicks(page, '86', '89');
      assert.deepEqual(await page.locator('.conflicting text').allTextContents(), ['✕ read of y']);
    },
    device,
  );
}

check('the keys and the wheel zoom the timeline, and `v` fits it again', async (page) => {
  await visit(page, await linkTo(BAD_LINKS));
  await showsTicks(page, '60', '64');
  await press(page, '+', '+');
  await showsTicks(page, '6[23]', '64');
  await press(page, ...Array<string>(10).fill('-'));
  await showsTicks(page, '0', '64');
  await page.locator('.operation text').first().click();
  await sees(page, '.caption', /c1 sends.*x = 1/);

  // The start of the run stays under the pointer, although the present then leaves the picture.
  await page.locator('canvas').hover({ position: { x: 12, y: 30 } });
  await page.mouse.wheel(0, -500);
  await showsTicks(page, '[01]', '1?\\d');
  await page.mouse.wheel(0, 1000);
  await showsTicks(page, '0', '64');
  await press(page, 'v');
  await showsTicks(page, '60', '64');
});
