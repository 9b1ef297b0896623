// A download and the address bar give the run that the page shows.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { scratchFile, settled, viewerOf, whitewater } from './browser.ts';
import { button, check, FAILING, press, sees, visit } from './harness.ts';

/** Downloads the scenario, and checks that the page's command fails with the page's hash. */
async function assertDownloadFails(page: Page): Promise<void> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download').click(),
  ]);
  const name = download.suggestedFilename();
  const file = scratchFile(name, readFileSync(await download.path(), 'utf8'));
  const words = (await page.locator('.command code').innerText()).split(' ').slice(1);
  const report = whitewater(...words.map((word) => word.replace(name, file)), '--json');
  assert.match(report, /"verdict":"(failed|violated)"/);
  assert.ok(report.includes(await page.locator('#hash').innerText()), report);
}

check('a download has the seed, and the definitions of used files', async (page) => {
  scratchFile('steps.raft', 'define outage\n  crash 0 1\nend\n');
  const text = `use "steps.raft"\ncluster of 1\n\n${FAILING.replace('crash 0 1', 'outage')}`;
  await visit(page, viewerOf(scratchFile('using.raft', text)));
  await page.locator('.settings input').fill('3');
  await press(page, 'Enter');
  await sees(page, '.facts', 'seed 3');
  await assertDownloadFails(page);
});

check('a bug of the gallery has its step in the address, and fails as a download', async (page) => {
  await visit(page, '#bug=commit-old-term-by-count');
  await assertDownloadFails(page);
  await press(page, 'Home', 'ArrowDown', 'ArrowDown', 'ArrowDown');
  const step = await page.locator('.list [aria-selected=true]').getAttribute('id');
  const at = Number(step?.replace('event-', '')) + 1;
  await page.waitForURL((url) => url.hash === `#bug=commit-old-term-by-count&at=${at}`);
  await page.reload();
  await settled(page);
  await button(page, 'Copy link').click();
  await button(page, 'Copied').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(link, new RegExp(`^http://127\\.0\\.0\\.1:\\d+/#.*&at=${at}&bug=`));
});
