// Every command that tests a Raft has the same reporters, and names a shipped list of known bugs.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { LabReportItem } from '../../apps/cli/lab/report.ts';
import { createLabReporter } from '../../apps/cli/lab/reporters.ts';
import { openReportOutputs } from '../../apps/cli/shared/report/outputs.ts';
import { REPORTER_NAMES, type ReporterName } from '../../apps/cli/shared/common/run-options.ts';
import { slow } from '../setup/tier.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { useOddLibrary } from './odd-library.ts';
import { folderWith, hostIn, whitewater } from './surroundings.ts';
import { readXml } from './xml.ts';

const ETCD = { name: 'etcd raft', version: '3.7.0' };
const SHIPPED = /ships a list of the known bugs of etcd raft 3\.7\.0; .*etcd-3\.7\.0\.json/s;
const FUZZ = 'fuzz --runs 1 --ticks 20 --no-shrink --no-cause --adapter odd';
const REPLAY = 'replay 1.0 --ticks 20 --no-cause --adapter odd';
const MERGE = 'merge part --no-cause --adapter odd';

/** Types command lines in a new folder, and returns how the last one ended. */
async function typed(...lines: readonly string[]) {
  withoutThreads();
  const folder = folderWith({});
  let ended = { status: null as number | null, out: '', err: '' };
  for (const line of lines) ended = await whitewater(folder, line.split(' '));
  return { ...ended, folder };
}

/** Whether a report is whole, and says that something failed. */
function saysFailed(reporter: ReporterName, out: string): boolean {
  switch (reporter) {
    case 'junit':
      return readXml(out).count('failure') > 0;
    case 'tap': {
      const points = out.match(/^(?:not )?ok \d+/gm) ?? [];
      expect(out).toMatch(new RegExp(`^TAP version 13\\n[^]*\\n1\\.\\.${points.length}\\n$`));
      return points.some((point) => point.startsWith('not'));
    }
    case 'markdown':
      expect(out).toMatch(/^### /);
      return !out.startsWith('### ✓');
    case 'json':
      return /"verdict":"violated"|"level":"bug"/.test(out);
    case 'text':
      return out.includes('✗');
  }
}

describe.each(REPORTER_NAMES)('--reporter %s', (reporter) => {
  const flag = `--reporter ${reporter}`;

  slow.test.each([
    ['fuzz', [`${FUZZ} ${flag}`]],
    ['replay', [`${REPLAY} --save run.raft ${flag}`]],
    ['merge', [`${FUZZ} --shard 1/1 --out part`, `${MERGE} ${flag}`]],
  ])('reports the failure of %s, and names the shipped list', async (_command, lines) => {
    useOddLibrary('hides-vote', ETCD);
    const { status, out, err } = await typed(...lines);
    expect([status, saysFailed(reporter, out)]).toEqual([1, true]);
    expect((out + err).replaceAll('\\', '')).toMatch(SHIPPED);
  });

  slow.test.each([
    ['fuzz', [`${FUZZ} ${flag} --output report`]],
    ['replay', [`${REPLAY} ${flag} --output report`]],
    ['merge', [`${FUZZ} --shard 1/1 --out part`, `${MERGE} ${flag} --output report`]],
  ])('goes into the file of `%s --output`, and text to the terminal', async (_command, lines) => {
    useOddLibrary('hides-vote');
    const { status, out, folder } = await typed(...lines);
    const report = readFileSync(join(folder, 'report'), 'utf8');
    expect([status, saysFailed(reporter, report), saysFailed('text', out)]).toEqual([
      1,
      true,
      true,
    ]);
    expect(out).not.toMatch(/^(\{|<\?xml|TAP|###)/m);
  });

  test.each([FUZZ, REPLAY])('reports that `%s` passes on the built-in Raft', async (line) => {
    const { status, out } = await typed(line.replace('--adapter odd', flag));
    expect([status, saysFailed(reporter, out)]).toEqual([0, false]);
  });

  test.each([
    ['bug', 1, true],
    ['warning', 0, false],
  ] as const)('reports a %s of lab', (level, status, fails) => {
    const host = hostIn('/');
    const report = createLabReporter(openReportOutputs({ reporter }, host), { runs: 0, seed: '1' });
    const part = { part: 'A', results: 'out' };
    const story = { title: 'Two leaders', happened: [], commands: {}, scenario: [], timeline: [] };
    const counts = { tests: 1, runs: 0, failed: status, bugs: status, warnings: 1 - status };
    for (const item of [
      { type: 'build', ...part, raftFolder: 'src/raft', parts: [], reports: ['status'] },
      { type: 'finding', id: 'two-leaders', level, runs: 1, ...story },
      { type: 'summary', ...part, ...counts, notChecked: [], unread: [], milliseconds: 0, status },
    ])
      report.add(item as unknown as LabReportItem);
    expect(saysFailed(reporter, host.out.text())).toBe(fails);
    expect(host.out.text()).toContain('Two leaders');
  });
});

slow.test('no list is named for another library, or for one that passes', async () => {
  useOddLibrary('hides-vote', { ...ETCD, version: '3.7.1' });
  const other = await typed(FUZZ);
  useOddLibrary('hides-vote', ETCD);
  const passing = await typed(`${REPLAY} --waive vote-cleared`);
  expect([other.status, passing.status]).toEqual([1, 0]);
  expect([other, passing].map(({ out, err }) => out + err).join()).not.toContain('ships a list');
});

slow.test('a bug that --update-known has listed is skipped, not failed', async () => {
  useOddLibrary('hides-vote');
  const { status, out } = await typed(`${FUZZ} --known known.json --update-known --reporter junit`);
  const xml = readXml(out);
  expect([status, xml.count('failure'), xml.count('skipped')]).toEqual([0, 0, 1]);
});
