// A downloaded file gives the viewer's run without a seed, an edition or another file.

import { expect, it } from 'vitest';
import { downloadOf } from '../../apps/web/engine/download.ts';
import type { Scenario } from '../../apps/page-data/index.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';

const USED: Scenario['used'] = [
  ['a/one.raft', 'use "lib/base.raft"\ndefine hit $n\n  crash $n\n  wait\nend\ncluster of 1\n'],
  ['a/two.raft', 'use "lib/base.raft"\ndefine hit $n\n  isolate $n\nend\n'],
  ['a/lib/base.raft', 'define wait\n  repeat 2 times\n    tick 3\n  end\nend\n'],
  ['a/none.raft', '# Nothing yet.\n'],
];
const BODY = 'cluster of 3\nhit 0\ntick 12\n';
const OWN = 'define hit $n\n  pause $n\nend\n';

function scenario(text: string, test = 0, seed = '3'): Scenario {
  return { file: 'a/my test.raft', text, used: USED, test, seed };
}

it.each<[string, string, number?, string?]>([
  ['a chain of files', `use "one.raft"\nuse "none.raft"\n${BODY}`],
  ['two files with the same names', `use "one.raft"\r\nuse "two.raft"\r\n${BODY}`],
  ['an own definition below a `use`', `use "one.raft"\n${OWN}${BODY}`],
  ['an own definition above a `use`', `${OWN}use "one.raft"\n${BODY}`],
  ['a `use` for each test', `use "one.raft"\n${BODY}\nuse "two.raft"\n${BODY}`, 1],
  ['a test right below another', `${OWN}${BODY}${BODY}`, 1],
  ['a loop', `${OWN}test "each"\nfor $k in 1 2\n${BODY}tick $k\n`, 1],
  ['its own seed', `${OWN}seed 9\n${BODY}`],
  ['a seed that is no number', `${OWN}${BODY}`, 0, '007 "x"'],
])('a download with %s has the same hash', (_, text, test = 0, seed = '3') => {
  const files = { read: (path: string) => new Map(USED).get(path) };
  const shown = parseFile('a/my test.raft', text, files).tests[test];
  const download = downloadOf(scenario(text, test, seed));
  const { tests, diagnostics } = parseFile(download.name, download.text);
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(runTest(tests[test]).hash).toBe(runTest(shown, { seed }).hash);
});

it('the command names the test by its line in the download, and the bug', () => {
  const { text, command } = downloadOf(scenario('cluster of 1\n\ncluster of 3\n', 1), 'some-bug');
  expect(command).toBe('whitewater run my_test.raft:6 --bug fixtures/bugs/some-bug');
  expect(text.split('\n').slice(4, 6)).toEqual(['seed 3', 'cluster of 3']);
});

it('a random run gets its edition, which a project would otherwise choose', () => {
  const text = 'cluster of 3\nrun random 5 ticks\n';
  expect(downloadOf(scenario(text, 0, '1')).text).toBe(`edition ${NEWEST_EDITION}\n${text}`);
});

it('a text with errors is downloaded whole', () => {
  const text = 'use "gone.raft"\ncluster of 3\ncrsh 0';
  const command = 'whitewater run my_test.raft --seed 3';
  expect(downloadOf(scenario(text))).toMatchObject({ text, command });
});
