// The page works with the keyboard alone, by touch, in the dark and with large text.

import type { Page } from 'playwright-core';
import { sampleOf } from '../../../test/setup/sweep.ts';
import { DESKTOP, settled } from './browser.ts';
import {
  assertAccessible,
  button,
  check,
  EMBEDDED,
  FAILING,
  linkTo,
  PASSING,
  PHONE,
  press,
  sees,
  visit,
} from './harness.ts';

/** Moves down the open menu to an item, and chooses it. */
async function chooseByKeys(page: Page, hasText: string): Promise<void> {
  await sees(page, '.menu button', hasText);
  const position = (await page.locator('.menu button').allTextContents()).findIndex((text) =>
    text.startsWith(hasText),
  );
  await press(page, ...Array<string>(position).fill('ArrowDown'), 'Enter');
  await settled(page);
}

check(
  'the keyboard drops a message, cuts a link, adds a statement and switches a line',
  async (page) => {
    await visit(page, await linkTo(PASSING));
    await press(page, 'Home', ']', 'm', 'Enter');
    await chooseByKeys(page, 'drop');
    await sees(page, '.versions', 'drop');
    await press(page, 'n', 'Enter');
    await chooseByKeys(page, 'n2');
    await chooseByKeys(page, 'cut 0 -> 2');
    await sees(page, '.versions', 'cut 0 -> 2');
    await sees(page, '.node:focus', 'n0');
    await press(page, 'w');
    await sees(page, '.offer:focus', 'writes');
    await press(page, 'ArrowUp');
    await page.keyboard.type('wipe 1\n');
    await sees(page, '.node', 'wiped');
    await press(page, 'e', 'ControlOrMeta+Home', 'ArrowDown', 'ControlOrMeta+/');
    await sees(page, '.versions', 'without line 2');
  },
);

check(
  'a phone works by touch',
  async (page) => {
    await visit(page, '#story=election');
    while (await button(page, 'Next step').isEnabled()) await button(page, 'Next step').tap();
    await button(page, /^n0 term/).tap();
    await button(page, 'crash 0').tap();
    await sees(page, '.goal', 'Done');
    await settled(page);
    const { y = 0, height = 0 } = (await page.locator('.node .halo').first().boundingBox()) ?? {};
    const screen = await page.context().newCDPSession(page);
    for (const [type, x] of [
      ['touchStart', 30],
      ['touchMove', 150],
      ['touchMove', 360],
      ['touchEnd', 360],
    ] as const) {
      await screen.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y: y + height }] });
    }
    await sees(page, '.versions', 'partition');
    await assertAccessible(page);
  },
  PHONE,
);

const DEVICES = Object.entries({
  'dark frame': { ...EMBEDDED, colorScheme: 'dark' as const },
  desktop: DESKTOP,
  phone: PHONE,
});

for (const [name, device] of sampleOf(DEVICES, 2)) {
  check(
    `axe finds nothing on a ${name}`,
    async (page) => {
      await visit(page, await linkTo(`# A caption.\n${FAILING}`));
      await press(page, '[');
      for (const tab of await page.locator('.tabs button').all()) {
        await tab.click();
        await assertAccessible(page);
      }
      await press(page, 'n', 'Enter');
      await sees(page, '.offer', 'restart');
      await assertAccessible(page);
      await press(page, 'Escape', '?');
      await sees(page, 'dialog', 'Keys');
      await assertAccessible(page);
      await press(page, 'Escape');
      await page.addStyleTag({ content: 'html { font-size: 200% }' });
      await visit(page, '#bug=commit-old-term-by-count');
      await assertAccessible(page);
    },
    device,
  );
}
