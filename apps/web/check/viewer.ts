// The single file, opened from disk without a network.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { scratchFile, viewerOf, whitewater } from './browser.ts';
import {
  assertAccessible,
  assertHash,
  button,
  check,
  choose,
  FAILING,
  fullCheck,
  press,
  sees,
  visit,
} from './harness.ts';

const OFFLINE = { offline: true };

check(
  'a file opens at the failed line, and links explanation, events and lines',
  async (page) => {
    await visit(page, viewerOf(scratchFile('failing.raft', FAILING)));
    await assertHash(page, FAILING);
    await sees(page, '.facts', /failing.raft.*seed 1.*version \d.*built-in.*whitewater\.js run/);
    await sees(page, '.cm-line.current', 'eventually one leader');
    await page.locator('.why a', { hasText: 'crash 0 1' }).click();
    await sees(page, '.selection', 'role leader → down');
    await sees(page, '.cm-line.current', 'crash 0 1');
    await page.locator('.cm-line', { hasText: 'tick until' }).click();
    await sees(page, '.clock', 'tick 5 of');
    await page.locator('#filter').fill('n0 role leader');
    assert.deepEqual(await page.locator('.list [role=option]').allTextContents(), [
      '5 n0 becomes leader in term 1',
    ]);
  },
  OFFLINE,
);

check(
  'a recorded run opens at its violation, and offers a command instead of changes',
  async (page) => {
    const bug = 'fixtures/bugs/commit-old-term-by-count';
    await visit(page, viewerOf('scenarios/commit/figure-8-from-given-logs.raft', '--bug', bug));
    await sees(page, '.verdict', '✕');
    await assertAccessible(page);
    await press(page, 'n', 'Enter');
    await sees(page, '.menu', `--bug ${bug}`);
    assert.equal(await page.locator('.offer, .switch, #write').count(), 0);
  },
  OFFLINE,
);

check(
  'a library’s log lines are folded, and they and its views are shown as text',
  async (page) => {
    const trace = scratchFile('plain.jsonl');
    whitewater('run', scratchFile('failing.raft', FAILING), '--trace-out', trace);
    const text = '<img src=x onerror=alert(1)>';
    const lines = readFileSync(trace, 'utf8')
      .trim()
      .split('\n')
      .map((line) => {
        const event = JSON.parse(line) as { kind: string };
        const said = { timer: 'log', sync: 'view' }[event.kind];
        return said === undefined
          ? line
          : JSON.stringify({ ...event, kind: 'note', change: null, said, text });
      });
    await visit(page, viewerOf(scratchFile('talking.jsonl', `${lines.join('\n')}\n`)));
    assert.equal(await page.locator('.steps samp, .list [data-kind=log]').count(), 0);
    await page.locator('#filter').fill('logs:');
    await sees(page, '.list [data-kind=log]', text);
    await page.getByRole('checkbox', { name: 'logs' }).check();
    await sees(page, '.steps samp', `n2 logs: ${text}`);
    await page.locator('.tabs button', { hasText: 'state' }).click();
    assert.deepEqual(await page.locator('.state samp').allTextContents(), [text]);
    await assertAccessible(page);
  },
);

check('a trace file shows the same logs as its scenario', async (page) => {
  const [scenario, trace] = [
    'scenarios/replication/figure-7-from-given-logs.raft',
    scratchFile('trace.jsonl'),
  ];
  whitewater('run', scenario, '--trace-out', trace);
  const logs = async (): Promise<string> => {
    await press(page, 'End');
    return page.locator('.logs').innerHTML();
  };
  await visit(page, `#scenario=${scenario}`);
  const computed = await logs();
  await page.locator('[type=file]').setInputFiles(trace);
  await sees(page, '.facts', 'recorded');
  assert.equal(await logs(), computed);
  await page.reload();
  await sees(page, '.notices', 'To see trace.jsonl, open it again');
});

fullCheck(
  'a long run says what it leaves out',
  async (page) => {
    await visit(
      page,
      viewerOf(scratchFile('long.raft', 'cluster of 5\ntick 30000\ncheck no leader\n')),
    );
    await sees(page, '.notices', /last 200,000 events.*leaves out/);
    await sees(page, '.node', 'leader');
    await sees(page, '.verdict', 'failed at line 3');
  },
  OFFLINE,
);

check(
  'a file that opens with a preview can still be changed',
  async (page) => {
    await visit(page, viewerOf(scratchFile('medium.raft', 'cluster of 5\ntick 7000\n')));
    await page.locator('.ring .timer').first().waitFor();
    await press(page, 'n', 'Enter');
    await choose(page, 'crash 0');
  },
  OFFLINE,
);

check(
  'a file works without workers',
  async (page) => {
    await page.addInitScript('delete window.Worker');
    await visit(page, viewerOf(scratchFile('failing.raft', FAILING)));
    await sees(page, '.notices', 'no workers');
    await button(page, 'Try without line 5').click();
    await sees(page, '.verdict', 'passed');
  },
  OFFLINE,
);
