// The picture of a failure shows what the failure is about.

import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { sampleOf } from '../../../test/setup/sweep.ts';
import { overlap } from '../ui/ring/labels.ts';
import { DESKTOP, scratchFile, viewerOf, whitewater } from './browser.ts';
import {
  assertAccessible,
  check,
  choose,
  linkTo,
  PASSING,
  PHONE,
  press,
  read,
  sees,
  visit,
} from './harness.ts';

const SPLIT = read('fixtures/page/split.raft');
const LOCAL_READS = 'fixtures/bugs/leader-local-read-no-quorum';

async function assertUncovered(page: Page): Promise<void> {
  const nodes = await page.locator('.node').evaluateAll((all) =>
    all.map((node) =>
      ['.shape', '.status'].map((part) => {
        const { x, y, width, height } =
          node.querySelector(part)?.getBoundingClientRect() ?? new DOMRect();
        return { x, y, width, height };
      }),
    ),
  );
  for (const [id, [, label]] of nodes.entries()) {
    assert.ok(label.width > 0, `n${id} has no label`);
    const covered = nodes.findIndex(([shape], other) => other !== id && overlap(label, shape));
    assert.equal(covered, -1, `the label of n${id} covers a node`);
  }
}

for (const [name, device] of sampleOf(Object.entries({ desktop: DESKTOP, phone: PHONE }), 1)) {
  check(
    `a ${name} shows the partition, the learner and the pending writes of a failure`,
    async (page) => {
      await visit(page, await linkTo(SPLIT));
      assert.equal(await page.locator('.ring .group').count(), 2);
      await sees(page, '.voters', 'Partition: n0 n1 | n2 n3 n4');
      await sees(page, '.node:has(rect.shape)', /n4.*learner/);
      await sees(page, '.node:has(.pending)', /n1.*1 write pending/);
      await sees(page, '.client:has(.pending)', 'c1: x = 5');
      await sees(page, '.logs .entry:has(.pending)', 'not durable');
      await assertUncovered(page);
      await assertAccessible(page);

      await page.locator('.tabs button', { hasText: 'events' }).click();
      await page.locator('#filter').fill('n2 lost');
      await sees(page, '.list [data-kind=lose]', /the link is cut ×\d/);
      const cutOff = await page
        .locator('.list [role=option] > span')
        .evaluateAll((all) => all.filter((each) => each.scrollHeight > each.clientHeight).length);
      assert.equal(cutOff, 0);
    },
    device,
  );

  check(
    `a ${name} opens a stale read at the read, with the partition and both operations`,
    async (page) => {
      await visit(page, viewerOf('fixtures/page/stale-read.raft', '--bug', LOCAL_READS));
      await sees(page, 'header .title', 'Stale read');
      await sees(page, '.caption', /Stale read.*n0 answers in tick/);
      await sees(page, '.voters', 'Partition: n0 | n1 n2');
      await sees(page, '.faults', 'n0 is cut off');
      assert.deepEqual(await page.locator('.current').allTextContents(), [
        'client 2 reads x from 0',
      ]);
      assert.equal(await page.locator('.node', { hasText: 'leader' }).count(), 2);
      assert.deepEqual(await page.locator('.client text').allTextContents(), [
        'client 1',
        'c2: read of x',
      ]);
      await sees(page, '.why .told', /acknowledged x = 5.*x is unset/);
      await sees(page, '.why .contrast', /expected.*observed.*x = 5, sent.*read of x, sent/);
      assert.deepEqual(await page.locator('.names .caller').allTextContents(), ['c1', 'c2']);
      assert.deepEqual(await page.locator('.conflicting text').allTextContents(), [
        '✕ x = 5',
        '✕ read of x → unset',
      ]);
      const underlined = await page
        .locator('.why *')
        .evaluateAll((all) =>
          all.flatMap((each) =>
            getComputedStyle(each).textDecorationLine === 'none' ? [] : [each.textContent],
          ),
        );
      for (const text of underlined) assert.match(text, /^tick \d+$/);
      await assertAccessible(page);
    },
    device,
  );
}

check('a stale read fails in the line that was running', async (page) => {
  const text = `${read('fixtures/page/stale-read.raft')}tick 9\nheal\n`;
  await visit(page, viewerOf(scratchFile('stale.raft', text), '--bug', LOCAL_READS));
  await sees(page, '.verdict', 'failed at line 11');
  assert.deepEqual(await page.locator('.current').allTextContents(), ['tick 9']);
});

check('the traces of earlier releases open at their failure', async (page) => {
  for (const release of ['0.5.0', '0.6.0']) {
    await visit(page, viewerOf(`fixtures/released/${release}/failing.trace.jsonl`));
    await sees(page, '.facts', `version ${release}`);
    await sees(page, '.caption', '✕');
    await sees(page, '.steps .bad', '✕');
  }
});

check('lines that never ran are dimmed', async (page) => {
  await visit(page, await linkTo(SPLIT));
  const dimmed = await page.locator('.cm-line.unreached[data-note="not run"]').allTextContents();
  assert.deepEqual(dimmed, ['heal', 'eventually one leader']);
});

check('a recording knows its learners', async (page) => {
  const trace = scratchFile('split.jsonl');
  whitewater('run', 'fixtures/page/split.raft', '--trace-out', trace);
  await visit(page, viewerOf(trace));
  await sees(page, '.facts', 'recorded');
  await sees(page, '.node:has(rect.shape)', /n4.*learner/);
});

check('a crash is a difference, even if no message shows it', async (page) => {
  await visit(page, await linkTo(PASSING));
  await press(page, 'n', 'n', 'Enter');
  await choose(page, 'crash 1');
  await sees(page, '.why .side', 'tick 25: n1 crashes');
});

check(
  'each configuration is shown, also once the leader has crashed during a change',
  async (page) => {
    const lines = [
      'cluster of 3',
      'elect 0',
      'isolate 2',
      'reconfigure to {0 2}',
      'tick until 1.oldConfig is {0 1 2}',
      'crash 0',
      'check one leader',
    ];
    await visit(page, await linkTo(lines.join('\n')));
    await sees(page, '.configurations p', /^n0 n1 joint, .* 2@1 not committed$/);
    await sees(page, '.configurations p', /^n2 voters \{0 1 2\}$/);
    await assertAccessible(page);
  },
);
