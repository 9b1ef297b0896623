// Inconclusive tests in the reports of the suite. Files of this test stand in for those that ship.

import { describe, expect, test } from 'vitest';
import { runCommand } from '../../apps/cli/run/action.ts';
import type { RunOptions } from '../../apps/cli/shared/common/run-options.ts';
import { folderWith, hostIn } from './surroundings.ts';
import { readXml } from './xml.ts';

const STUCK = 'test "stuck"\ncluster of 1\ntick until one leader within 1\ncheck no leader\n';

/** The suite with one inconclusive test, and some that pass. */
async function suite(passing: number, options: Partial<RunOptions> = {}) {
  const others = Array.from({ length: passing }, (_, at) => `test "t${at}"\ncluster of 1\n`);
  const folder = folderWith({ 'votes/a.raft': [STUCK, ...others].join('\n') });
  const host = { ...hostIn(folder), ...(options.reporter === 'markdown' && { workspace: folder }) };
  const all = { seed: '1', isSuite: true, failOn: 'act', cause: false, ...options } as const;
  const status = await runCommand(['votes'], all, host);
  return { status, out: host.out.text(), err: host.err.text() };
}

async function objects(passing: number, options: Partial<RunOptions> = {}) {
  const { status, out } = await suite(passing, { json: true, ...options });
  const lines = out.trim().split('\n');
  return {
    status,
    first: JSON.parse(lines[0]) as unknown,
    summary: JSON.parse(lines.at(-1)!) as unknown,
  };
}

test('a tenth of the tests may be inconclusive, and no more', async () => {
  expect(await objects(9)).toMatchObject({
    status: 0,
    first: {
      verdict: 'inconclusive',
      inconclusive: { line: 3, statement: 'tick until one leader within 1' },
      ticket: expect.stringMatching(/ suite votes\/a.raft:1 --seed 1 --fail-on act /) as unknown,
    },
    summary: { passed: 9, skipped: 0, inconclusive: 1, suite: { topics: [{ inconclusive: 1 }] } },
  });
  expect(await objects(8)).toMatchObject({ status: 1, summary: { failed: 0, status: 1 } });
});

test('with `convention`, the test has failed, and a field says why', async () => {
  expect(await objects(9, { failOn: undefined })).toMatchObject({
    status: 1,
    first: {
      verdict: 'failed',
      inconclusive: { line: 3 },
      ticket: expect.stringMatching(/ run votes\/a.raft:1 /) as unknown,
    },
    summary: { failed: 1, inconclusive: 0, suite: { failures: [{ inconclusive: true }] } },
  });
});

test('with several seeds, all are tried', async () => {
  expect(await objects(0, { seeds: { first: 1, last: 2 } })).toMatchObject({
    first: { verdict: 'inconclusive', seeds: { last: 2, passed: 0 } },
  });
});

describe.each(['text', 'tap', 'junit', 'markdown'] as const)('%s', (reporter) => {
  test('names the test, and says why the suite fails', async () => {
    const { status, out, err } = await suite(1, { reporter });
    expect(status).toBe(1);
    expect(out.replace(/ time(stamp)?="[^"]*"/g, '') + err).toMatchSnapshot();
    if (reporter === 'junit') expect(() => readXml(out)).not.toThrow();
  });

  test('says that a failed test was inconclusive', async () => {
    expect((await suite(0, { reporter, failOn: 'convention' })).out).toContain('inconclusive');
  });
});
