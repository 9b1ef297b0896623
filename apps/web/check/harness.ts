// What the checks share: one browser, `whitewater play`, and what a visitor does and sees.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import axe from 'axe-core';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { parseFile } from '../../../dsl/index.ts';
import { GeneratingRunner } from '../../../fuzz/index.ts';
import { reaches } from '../../../test/setup/sweep.ts';
import { encodeLink } from '../../page-data/index.ts';
import { DESKTOP, launch, ROOT, settled } from './browser.ts';

/** How long to wait for anything, in milliseconds. No check is about speed. */
const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 120_000);
/** A folder for a picture of the page at the end of each check. */
const { SCREENSHOTS } = process.env;
export const EMBEDDED = { viewport: { width: 800, height: 580 } };
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

export const PASSING =
  'cluster of 3\nset 0.leaderTimeout to 0\ntick until 0.state is leader\ntick 20\n';
export const FAILING = `${PASSING}crash 0 1\neventually one leader\n`;

export const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const { version } = JSON.parse(read('package.json')) as { version: string };

const server = spawn(process.execPath, ['bin/whitewater.js', 'play', '--port', '0', '--no-open'], {
  cwd: ROOT,
  stdio: ['ignore', 'pipe', 'inherit'],
});
process.on('exit', () => server.kill());
export const HOME = /http:\S+/.exec(String(await once(server.stdout, 'data')))?.[0] ?? '';
const browser = await launch();
after(async () => {
  server.kill();
  await browser.close();
});

/** A check in a fresh tab. It also fails if the page throws, logs an error, opens an alert or asks another host. */
export function check(
  name: string,
  body: (page: Page) => Promise<void>,
  device: BrowserContextOptions = {},
): void {
  void test(name, async () => {
    const context = await browser.newContext({
      ...DESKTOP,
      reducedMotion: 'reduce',
      permissions: ['clipboard-read', 'clipboard-write'],
      ...device,
    });
    const page = await context.newPage();
    const problems: string[] = [];
    context.setDefaultTimeout(PATIENCE_MS);
    page.on('pageerror', ({ message }) => problems.push(message));
    page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
    page.on('dialog', (dialog) => {
      if (dialog.type() !== 'beforeunload') problems.push(dialog.message());
      void dialog.accept();
    });
    page.on(
      'request',
      (request) =>
        /^https?:/.test(request.url()) &&
        !request.url().startsWith(HOME) &&
        problems.push(request.url()),
    );
    try {
      await body(page);
    } finally {
      if (SCREENSHOTS !== undefined)
        await page.screenshot({ path: join(SCREENSHOTS, `${name.replace(/\W+/g, '-')}.png`) });
      await context.close();
      assert.deepEqual(problems, []);
    }
  });
}

/** Declares a costly check only in the tier `full`. */
export const fullCheck: typeof check = reaches('full') ? check : () => undefined;

/** A link to a scenario, from `#` on. */
export async function linkTo(
  text: string,
  { file = 'a.raft', from = version, hash }: { file?: string; from?: string; hash?: string } = {},
): Promise<string> {
  return `#${await encodeLink({ scenario: { file, text, used: [], test: 0, seed: '1' }, hash }, from)}`;
}

/** Opens an address, or a fragment in the playground. */
export async function visit(page: Page, address: string): Promise<void> {
  if (address.startsWith('#') && page.url().startsWith(HOME)) {
    await page.evaluate(
      (fragment) =>
        new Promise((changed) => {
          addEventListener('hashchange', changed, { once: true });
          location.hash = fragment;
        }).then(() => null),
      address,
    );
  } else await page.goto(new URL(address, HOME).href);
  await settled(page);
}

export function button(page: Page, name: string | RegExp): Locator {
  return page.getByRole('button', { name }).first();
}

export async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Waits until an element with a text is visible. */
export function sees(page: Page, selector: string, hasText: string | RegExp): Promise<void> {
  return page.locator(selector, { hasText }).first().waitFor();
}

/** Waits until the timeline shows these ticks. Each is a number or a pattern. */
export function showsTicks(page: Page, first: string, last: string): Promise<unknown> {
  return page.waitForFunction(
    (pattern) =>
      new RegExp(pattern).test(
        document.querySelector('canvas')?.getAttribute('aria-description') ?? '',
      ),
    `^Ticks (${first}) to (${last}) `,
  );
}

/** Adds text at the end of the editor. */
export async function type(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').focus();
  await press(page, 'ControlOrMeta+End');
  await page.keyboard.insertText(text);
}

/** Chooses a statement in the open menu. */
export async function choose(page: Page, statement: string): Promise<void> {
  await page.locator('.offer > code', { hasText: statement }).first().click();
  await sees(page, '.versions', statement);
  await settled(page);
}

/** Checks that the page shows the hash that Node computes for a text. */
export async function assertHash(
  page: Page,
  text: string,
  { index = 0, seed = '1' } = {},
): Promise<void> {
  const { hash } = new GeneratingRunner({ seed }).run(parseFile('a.raft', text).tests[index]);
  assert.equal(await page.locator('#hash').textContent(), hash, text);
}

/** Checks that axe-core finds nothing, and that the page does not scroll sideways. */
export async function assertAccessible(page: Page): Promise<void> {
  if (await page.evaluate(() => !('axe' in window))) await page.evaluate(axe.source);
  const violations = await page.evaluate<axe.Result[]>(
    'axe.run({ resultTypes: ["violations"] }).then((all) => all.violations)',
  );
  assert.deepEqual(
    violations.flatMap(({ id, nodes }) =>
      nodes.map(({ html, failureSummary = '' }) => `${id}: ${html} ${failureSummary}`),
    ),
    [],
  );
  assert.equal(
    await page.evaluate(() => document.documentElement.scrollWidth),
    page.viewportSize()?.width,
  );
}
