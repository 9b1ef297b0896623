// TAP, as Perl's `prove` reads it.

import assert from 'node:assert/strict';
import type { Shell } from './shell.ts';

const NAME = 'a # SKIP \\\\ <b> & ]]>: é';
const FILES = {
  'passes.raft': `test "${NAME}"\ncluster of 3\nelect 0\nclient 1 writes x = "a: b"\ntick 9\n`,
  'fails.raft': `test "${NAME} # TODO"\ncluster of 3\nelect 0\ncheck 0.term is 99\n`,
  'known.raft': 'cluster of 1\ncheck 0.term is 99\n',
  'mistaken.raft': 'clutser of 3\n',
  'endless.raft': 'cluster of 5\ntick 9000000\ntick 9000000\n',
};
const KNOWN = 'run passes.raft known.raft --known known.json';

async function prepare(shell: Shell): Promise<void> {
  for (const [name, text] of Object.entries(FILES)) shell.write(name, text);
  await shell.run('whitewater run known.raft --known known.json --update-known');
}

export async function checkTap(shell: Shell): Promise<void> {
  await prepare(shell);
  const proved = async (status: number): Promise<string> => {
    const said = await shell.run('prove --exec cat ./report.tap', status === 0 ? 0 : [1, 255]);
    // A run that bails out has no plan.
    assert.doesNotMatch(said, /Parse errors: (?!No plan)|YAMLish/);
    return said;
  };
  for (const [words, status, verdict] of [
    ['run passes.raft --request c1.1', 0, /Tests=1,[^]*Result: PASS/],
    ['run passes.raft --request c7.1', 0, /Tests=1,[^]*Result: PASS/],
    [KNOWN, 0, /Tests=2,[^]*Result: PASS/],
    ['suite elections', 0, /Result: PASS/],
    ['run passes.raft fails.raft', 1, /Tests: 2 Failed: 1\)/],
    ['run passes.raft mistaken.raft', 2, /Result: FAIL/],
    ['run passes.raft --grep nothing', 2, /Further testing stopped/],
  ] as const) {
    await shell.run(`whitewater ${words} --reporter tap >report.tap`, status);
    assert.match(await proved(status), verdict, words);
  }
  await shell.run('rm report.tap');
  const long = shell.start(
    'exec whitewater run passes.raft endless.raft --reporter tap -o report.tap',
  );
  await long.says(/passes\.raft/);
  assert.equal((await long.interrupt()).status, 130);
  assert.match(await proved(130), /Further testing stopped: +interrupted/);
}
