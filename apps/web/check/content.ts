// Stories, the gallery, and the scenarios that ship.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { sampleOf } from '../../../test/setup/sweep.ts';
import { GALLERY, STORIES } from '../content/index.ts';
import { narrate } from '../content/narration.ts';
import { ROOT, settled } from './browser.ts';
import {
  assertAccessible,
  assertHash,
  button,
  check,
  choose,
  EMBEDDED,
  fullCheck,
  linkTo,
  read,
  sees,
  visit,
} from './harness.ts';

/** An alarm for accidents, such as a library that is bundled twice. If the viewer outgrows it, raise it by a quarter. */
const KILOBYTES_MAX = 940;

void test(`the first load is below ${KILOBYTES_MAX} kB compressed`, () => {
  const kilobytes = gzipSync(read('dist/page/index.html')).length / 1000;
  assert.ok(kilobytes < KILOBYTES_MAX, `it has ${kilobytes} kB`);
});

check('every story tells its captions in order, and ends with its task', async (page) => {
  for (const { id, path } of sampleOf(STORIES, 2)) {
    await visit(page, `#story=${id}`);
    assert.equal(await page.locator('.goal').count(), 0);
    for (const { text } of narrate({ path, text: read(path), test: 0, seed: '1' }).captions) {
      await sees(page, '.caption', text.replaceAll('`', ''));
      await button(page, 'Next step of the story').click();
    }
    await sees(page, '.caption', 'Now you');
    await sees(page, '.goal', 'Not yet');
  }
});

check(
  'a story opens with its caption and the cluster, and has the rest on request',
  async (page) => {
    await visit(page, '#story=partition');
    const text = await page.locator('body').innerText();
    assert.equal(text.split('n0 leads five nodes').length, 2);
    assert.equal(await page.locator('#hash:visible, .list:visible').count(), 0);
    await assertAccessible(page);
    await button(page, 'Scenario and events').click();
    await sees(page, '.cm-line', 'cluster of 5');
    await sees(page, '.list', 'commits up to 1');
  },
);

fullCheck(
  'a story plays, and a click solves its task',
  async (page) => {
    await visit(page, '#story=election');
    while (await button(page, 'Next step').isEnabled()) {
      await button(page, 'Next step').click();
      await button(page, /^Play$/).waitFor();
    }
    await button(page, /^n\d.*leader/).click();
    await choose(page, 'crash');
    await sees(page, '.goal', 'Done');
  },
  { reducedMotion: 'no-preference' },
);

check('every exhibit fails with its bug, and passes without', async (page) => {
  for (const { bug, title, url } of sampleOf(GALLERY, 4, 'full')) {
    await visit(page, `#bug=${bug}`);
    await sees(page, '.exhibit', title);
    await sees(page, '.versions', /✓ without the bug.*✕ with the bug/);
    assert.equal(await page.locator('.exhibit a').getAttribute('href'), url);
  }
});

check(
  'shipped scenarios open from their links, with the hash that Node computes',
  async (page) => {
    const all = globSync('scenarios/**/*.raft', { cwd: ROOT }).sort();
    const files = sampleOf(all, 8, 'full');
    assert.ok(files.length > 0);
    for (const file of files) {
      await visit(page, await linkTo(read(file), { file }));
      // A slow machine can reach the time limit.
      if ((await page.locator('.notices button').count()) > 0) {
        await button(page, 'Run for a minute').click();
        await settled(page);
      }
      await assertHash(page, read(file));
    }
  },
  EMBEDDED,
);
