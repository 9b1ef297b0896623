// Every change on the page becomes text that gives the same run in Node.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { formatReplayId } from '../../../fuzz/index.ts';
import { scratchFile, settled, viewerOf, whitewater } from './browser.ts';
import {
  assertHash,
  button,
  check,
  choose,
  FAILING,
  linkTo,
  PASSING,
  press,
  sees,
  visit,
} from './harness.ts';

/** The text in the editor, if all of it is in sight. */
async function textOf(page: Page): Promise<string> {
  return (await page.locator('.cm-line').allTextContents()).join('\n');
}

/** Checks that a link names the shown run, and that the page has no doubt about it. */
async function assertLinkHasHash(page: Page, link: string): Promise<void> {
  const hash = (await page.locator('#hash').textContent()) ?? '';
  assert.equal(/&hash=(\w+)/.exec(link)?.[1], hash.slice(0, 6));
  assert.equal(await page.locator('.notices', { hasText: /\w/ }).count(), 0);
}

async function assertForked(page: Page, statement: string): Promise<void> {
  await sees(page, '.cm-line.added', statement);
  await assertHash(page, await textOf(page));
}

check('each change of a node gives the same run in Node', async (page) => {
  await visit(page, await linkTo(PASSING));
  for (const verb of [
    'writes',
    'reads',
    'compact',
    'pause',
    'resume',
    'isolate',
    'heal',
    'step down',
    'campaign',
    'crash',
    'restart',
  ]) {
    await button(page, /^n0 term/).click();
    await choose(page, verb);
    await assertForked(page, verb);
  }
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download').click(),
  ]);
  const file = scratchFile(
    download.suggestedFilename(),
    readFileSync(await download.path(), 'utf8'),
  );
  assert.ok(whitewater('run', file, '--json').includes(await page.locator('#hash').innerText()));
});

check('a message is dropped, held and released', async (page) => {
  await visit(page, await linkTo(PASSING));
  await press(page, 'Home', ']');
  await page.locator('.message').last().click();
  await choose(page, 'drop');
  await assertForked(page, 'drop');
  await button(page, 'Undo').click();
  await assertHash(page, PASSING);
  await page.locator('.message').last().click();
  await choose(page, 'hold');
  await assertForked(page, 'hold');
  await press(page, 'ArrowRight', 'ArrowRight', 'w');
  await choose(page, 'release');
  await assertForked(page, 'release');
});

check('a drag cuts one link, several, or the whole cluster in two', async (page) => {
  await visit(page, await linkTo(`${PASSING.replace('of 3', 'of 5')}settle\n`));
  const {
    x = 0,
    y = 0,
    height = 0,
  } = (await page.locator('.node .halo').first().boundingBox()) ?? {};
  const middle = x + height / 2;
  for (const [reach, statement] of [
    [-60, /cut 0 <-> 4$/],
    [0, /cut 0 <-> 3; cut 0 <-> 4/],
    [220, /partition 0 \| 1 2 3 4/],
  ] as const) {
    await page.mouse.move(middle - 150, y + height + 10);
    await page.mouse.down();
    await page.mouse.move(middle + reach, y + height + 10, { steps: 3 });
    await page.mouse.up();
    await sees(page, '.versions', statement);
    await assertHash(page, await textOf(page));
    await press(page, 'u');
    await settled(page);
  }
});

check('a switch turns a line off, and both runs stay', async (page) => {
  await visit(page, await linkTo(FAILING));
  await page.locator('.switch').nth(-2).click();
  await sees(page, '.verdict', 'passed');
  await sees(page, '.why', 'The runs diverge at tick 25');
  await assertForked(page, '# off: crash 0 1');
  await button(page, 'as it was').click();
  await assertHash(page, FAILING);
});

check('the editor reports errors, completes and helps', async (page) => {
  await visit(page, await linkTo(PASSING));
  await press(page, 'e', 'ControlOrMeta+End');
  await page.keyboard.type('iso');
  await page.getByRole('option', { name: 'isolate', exact: true }).waitFor();
  await page.keyboard.type('l');
  // After each key, the open list is disabled and ignores clicks until it has been updated.
  await page
    .locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
    .getByRole('option', { name: 'isolate', exact: true })
    .click();
  await sees(page, '.aside', 'isolate NODE');
  await page.keyboard.type(' 7');
  await sees(page, '.problems', /error in line 5.*7/);
  await sees(page, '.token-error', '7');
  await press(page, 'Backspace', '1', 'Enter', 'Space', 'Backspace');
  await assertForked(page, 'isolate 1');
});

check('a link and an embedded page carry scenario, test, seed and moment', async (page) => {
  const text = `${FAILING}\ntest "second"\ncluster of 5\ntick 40\n`;
  await visit(page, await linkTo(text));
  await page.locator('.tests select').selectOption('second');
  await settled(page);
  await page.locator('.settings input').fill('7');
  await press(page, 'Enter');
  await sees(page, '.facts', 'seed 7');
  await press(page, 'Escape', 'Home', 'ArrowRight', 'ArrowRight', 'ArrowRight');
  await button(page, 'Copy link').click();
  await button(page, 'Copied').waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  await button(page, 'Embed').click();
  const frame = await page.getByRole('textbox', { name: 'Embed' }).inputValue();
  const local = page.url().split('#')[0];

  await page.goto('about:blank');
  await visit(page, new URL(copied).href);
  await sees(page, '.clock', 'tick 3 of');
  await assertHash(page, text, { index: 1, seed: '7' });
  await assertLinkHasHash(page, copied);

  await page.goto(
    pathToFileURL(scratchFile('host.html', frame.replace(/(?<=src=")[^#]*/, local))).href,
  );
  const embedded = page.frameLocator('iframe');
  await embedded.locator('.clock', { hasText: 'tick 3 of' }).waitFor();
  await embedded.locator('.node').first().click();
  await embedded.getByRole('button', { name: 'crash 0' }).click();
  await embedded.locator('.node', { hasText: 'down' }).waitFor();
});

check('the link in the address bar follows an edit with its hash', async (page) => {
  await visit(page, await linkTo(PASSING));
  const before = page.url();
  await page.locator('.cm-content').click();
  await press(page, 'Control+End');
  await page.keyboard.insertText('crash 0\ntick 5\n');
  await page.waitForURL((url) => url.href !== before && url.hash.includes('&hash='));
  await settled(page);
  const address = page.url();
  await page.goto('about:blank');
  await visit(page, address);
  await assertHash(page, `${PASSING}crash 0\ntick 5\n`);
  await assertLinkHasHash(page, address);
});

check('the page of a replay id says if its run is another', async (page) => {
  const id = formatReplayId('1.1.0', {
    seed: '1.0',
    profile: 'clients',
    overrides: { ticks: 5 },
    edition: '1.1',
  });
  await visit(page, viewerOf(id));
  await sees(page, '.notices', 'may differ from the one that 1.1.0 made');
});

check('what can happen next is a list, from which a search starts', async (page) => {
  await visit(page, await linkTo(PASSING));
  await button(page, 'What next?').click();
  await choose(page, 'partition 0 | 1 2');
  await assertForked(page, 'partition 0 | 1 2');
  await button(page, 'What next?').click();
  await page.getByLabel('Any statement').fill('explore 1 campaign, 1 crash');
  await press(page, 'Enter');
  await sees(page, 'body', 'Nothing breaks within this scope');
  await button(page, 'What next?').click();
  await sees(page, '.offer', 'heal');
});

check('a finding of a search becomes the scenario', async (page) => {
  await visit(page, await linkTo(`${PASSING}never 1.state is leader\ntick 5\n`));
  await button(page, 'What next?').click();
  await choose(page, 'explore');
  await sees(page, 'body', 'The shortest failure takes 1 line');
  await sees(page, '.cm-line', 'campaign 1 by force');
  await assertHash(page, await textOf(page));
});
