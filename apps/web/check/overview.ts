// The overview of `--html`, opened from disk.

import assert from 'node:assert/strict';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { DESKTOP, scratchFile, settled, whitewater } from './browser.ts';
import { assertAccessible, button, check, FAILING, PASSING, PHONE, sees } from './harness.ts';

const FOREIGN = '</script><img src=x onerror=alert(1)>';
const TESTS = scratchFile(
  'index.raft',
  `test "index"\n${FAILING}test "${FOREIGN}"\ncluster of 1\ncheck 0.term is 9\ntest "fine"\n${PASSING}`,
);

/** Runs a command with `--html`. Returns the address of its overview. */
function overviewOf(...words: string[]): string {
  const folder = join(dirname(TESTS), `overview-${words[0]}`);
  whitewater(...words, '--html', folder);
  return pathToFileURL(join(folder, 'index.html')).href;
}

const OF_TESTS = overviewOf('run', TESTS, 'scenarios/clients');
const OF_SESSION = overviewOf(
  ...'fuzz --runs 12 --ticks 60 --jobs 1 --shrink-runs 20 --no-cause'.split(' '),
  ...['--bug', 'fixtures/bugs/quorum-too-small', '--out', join(dirname(TESTS), 'overview-out')],
);

function visibleTests(page: Page): Promise<string[]> {
  return page.locator('.rows > li:visible > span').allTextContents();
}

check('the overview filters tests, and leads from a test to its viewer', async (page) => {
  await page.goto(OF_TESTS);
  await page.getByRole('radio', { name: 'failed' }).check();
  assert.deepEqual(await visibleTests(page), ['index', FOREIGN]);
  await page.getByRole('searchbox').fill('IMG onerror');
  assert.deepEqual(await visibleTests(page), [FOREIGN]);
  await page.getByRole('searchbox').fill('fine');
  await sees(page, '#matches', '0 tests match');
  await page.getByRole('radio', { name: 'all' }).check();
  assert.deepEqual(await visibleTests(page), ['fine']);

  await page.getByRole('searchbox').fill('');
  await page
    .locator('.rows > li', { hasText: /^index/ })
    .getByText('viewer')
    .click();
  await settled(page);
  await sees(page, '.cm-content', 'crash 0 1');
  await page.getByRole('link', { name: 'Back to the overview' }).click();
  await page.waitForURL(OF_TESTS);
});

check('a point of the plot opens its bug, whose command can be copied', async (page) => {
  await page.goto(OF_SESSION);
  await page.locator('#bug-1 > summary').click();
  await page.locator('.plot a[href="#bug-1"]').press('Enter');
  await sees(page, '#bug-1 .scenario', 'cluster of');
  await page.locator('#bug-1 .command', { hasText: ' replay ' }).getByRole('button').click();
  await button(page, 'Copied').waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), / replay \S+ --bug /);
  await page.getByRole('link', { name: 'Open in the viewer' }).first().click();
  await settled(page);
});

for (const [name, device] of Object.entries({
  desktop: DESKTOP,
  'dark phone': { ...PHONE, colorScheme: 'dark' as const },
})) {
  check(
    `axe finds nothing in the overview on a ${name}`,
    async (page) => {
      for (const address of [OF_TESTS, OF_SESSION]) {
        await page.goto(address);
        await page.locator('#rules-checked > summary').click();
        await assertAccessible(page);
      }
    },
    device,
  );
}
