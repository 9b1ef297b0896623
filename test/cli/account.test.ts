// Every reporter names the level of a finding, and says what was not tested.

import { expect, test } from 'vitest';
import { REPORTER_NAMES } from '../../apps/cli/shared/common/run-options.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { slow } from '../setup/tier.ts';
import { fuzzSession, localSetup } from './fuzz/local-workers.ts';
import { folderWith, hostIn, whitewater } from './surroundings.ts';
import { linesWith } from '../excerpts.ts';

const REFUSES = `
import { createInterface } from 'node:readline';
const hello = { protocol: 5, name: 'refuses', version: '1', can: [], options: [] };
for await (const line of createInterface({ input: process.stdin }))
  console.log(JSON.stringify({ hello, start: { refused: 'no' } }[JSON.parse(line).call] ?? {}));
`;
const FAILING = 'cluster of 3\ncrash 0 1\ntick 50\ncheck one leader\n';

test.each(REPORTER_NAMES)('run as %s has the level, and counts excuses', async (reporter) => {
  const lost = 'cluster of 3\ntick 50\nwipe 0 1\n';
  const folder = folderWith({ 'a.raft': lost, 'b.raft': lost, 'c.raft': FAILING });
  const { out } = await whitewater(folder, [
    'run',
    '--no-cause',
    '--verbose',
    '--reporter',
    reporter,
  ]);
  expect(out).toContain('expectation');
  if (reporter === 'json') expect(out).toMatch(/"kind":"excused","code":"convergence[^}]*"runs":2/);
  else expect(linesWith(out, 'convergence')).toMatchSnapshot();
});

test('--no-cause leaves out the search', async () => {
  const folder = folderWith({ 'a.raft': FAILING });
  expect((await whitewater(folder, ['run', '--json'])).out).toContain('"cause":{');
  expect((await whitewater(folder, ['run', '--json', '--no-cause'])).out).not.toContain(
    '"cause":{',
  );
});

slow.test.each(REPORTER_NAMES)(
  'a session as %s that tested nothing does not pass',
  async (reporter) => {
    const host = hostIn(folderWith({ 'refuses.mjs': REFUSES }));
    const adapter = `"${process.execPath}" "${host.folder}/refuses.mjs"`;
    const setup = { ...localSetup(undefined, true), loadEngine };
    await expect(
      fuzzSession(host, { adapter, runs: 5, reporter }, setup),
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UsageError: every run was skipped or ended at its start, so nothing was tested]`,
    );
    if (reporter === 'json')
      expect(host.out.text()).toMatch(/"skipped":5,.*"status":2.*"kind":"skipped"/);
    else if (reporter === 'junit')
      expect(host.out.text()).toContain('tests="1" failures="0" errors="1"');
    else if (reporter === 'tap') expect(host.out.text()).toContain('not ok 1 - fuzz: the session');
    else expect(host.out.text()).toMatchSnapshot();
  },
);
