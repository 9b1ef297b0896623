// The output of every command in terminals, in colour and without, wide and narrow, and in a pipe.

import { resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import type { CommandOutput } from '../../apps/system/common/host.ts';
import { fuzzSession } from './fuzz/local-workers.ts';
import { type CapturedHost, folderWith, hostIn } from './surroundings.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { full, slow } from '../setup/tier.ts';

const NAME = 'a leader that nobody hears steps down before another one commits';
const FORGED = '\\n✓forged\\n0 errors\\t.';
const FILES = {
  'some/long/folder/election.raft': `test "${NAME}"
cluster of 3
tick until one leader
client 1 writes x = 5
show state
pause 2 for 12
tick 10
check 0.commitIndex >= 2 and 1.commitIndex >= 2 and 2.commitIndex >= 2

test "holds${FORGED}"
cluster of 3
client 1 writes "${FORGED}" = "${FORGED}"
tick 20
client 1 reads "${FORGED}" expecting "${FORGED}"
show state

test "fails${FORGED}"
seed "odd${FORGED}"
cluster of 3
client 1 reads "${FORGED}" expecting "${FORGED}"
`,
  'wrong.raft': 'cluster of 3\ntick untl one leader\ncheck leader.term is "\\n✓forged"\n',
  'untidy.raft': 'CLUSTER   of 3\n',
  'golden.raft': 'cluster of 3\ntick 3\nshow log 0\n> n0 1@1 no-op durable\n',
  'file\n✓forged.raft': 'test "in an odd file"\ncluster of 1\ncheck 0.term is 1\n',
  'good.jsonl': '{"process":0,"type":"invoke","f":"write","value":1}\n',
  'bad.jsonl': [
    '{"process":0,"type":"invoke","f":"write","value":"a\\n✓forged"}',
    '{"process":0,"type":"ok","f":"write","value":"a\\n✓forged"}',
    '{"process":1,"type":"invoke","f":"read","value":null}',
    '{"process":1,"type":"ok","f":"read","value":"b\\n✓forged"}',
    '',
  ].join('\n'),
  'garbage\n✓forged.jsonl': 'nonsense\n',
};
const BUG = resolve('fixtures/bugs/quorum-too-small');
const REPLAY_ID = '0.1.0:clients:1.7:';

/** Command lines to run in a folder with the files. */
const COMMANDS: readonly (readonly string[])[] = [
  ['run'],
  ['run', '--trace'],
  ['run', '--trace-form', 'lines'],
  ['run', '--request', 'c1.1'],
  ['run', '--strict'],
  ['run', '--grep', 'nothing\n✓forged'],
  ['run', '--bail', '--seed', 'odd\n✓forged'],
  ['run', 'none\n✓forged.raft'],
  ...['json', 'junit', 'tap'].map((name) => ['run', '--reporter', name]),
  ['check'],
  ['check', '--json'],
  ['fmt', '--check', '.'],
  ['history', '.'],
  ['history', '.', '--json'],
  ['diagram', 'some/long/folder/election.raft:9'],
  ['diagram', 'some/long/folder/election.raft'],
  ['shrink', 'some/long/folder/election.raft:1', '--runs', '3'],
  ['replay', REPLAY_ID],
  ['help'],
  ...['run', 'check', 'fmt', 'history', 'fuzz', 'replay', 'shrink', 'diagram', 'repl'].map(
    (name) => ['help', name],
  ),
  ['rnu\n✓forged'],
];

const WIDTHS = sweep([20, 80, 120, Infinity], [20]);

/** Everything a command prints, on both outputs. */
type Say = (host: CapturedHost) => Promise<unknown>;

async function said(say: Say, look: Partial<CommandOutput>): Promise<string> {
  const host = hostIn(folderWith(FILES), look, look);
  await say(host);
  // JUnit has the real time.
  return `${host.out.text()}${host.err.text()}`.replace(/ time(stamp)?="[^"]*"/g, '');
}

function look(columns: number, colours: 0 | 1 | 3): Partial<CommandOutput> {
  return { terminal: columns < Infinity, columns: Math.min(columns, 100_000), colours };
}

/** In text for people, names must not add lines. Other formats escape line feeds. */
function expectNothingForged(text: string): void {
  for (const line of text.split('\n')) expect(line).not.toMatch(/^[✓✗! -]*forged/);
  // eslint-disable-next-line no-control-regex -- this test is about control characters
  expect(text).not.toMatch(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f]/);
}

async function expectSameInColour(say: Say): Promise<void> {
  for (const columns of WIDTHS) {
    const plain = await said(say, look(columns, 0));
    expectNothingForged(plain);
    for (const colours of sweep<(1 | 3)[]>([1, 3], [3])) {
      const coloured = await said(say, look(columns, colours));
      expect(stripVTControlCharacters(coloured), `${columns} columns`).toBe(plain);
    }
  }
}

slow.describe('colour does not change the text, and names cannot add lines', () => {
  test.each(sampleOf(COMMANDS, 11).map((words) => [words.join(' '), words] as const))(
    '%s',
    (_line, words) => {
      return expectSameInColour((host) => runCommandLine(words, host));
    },
  );

  full.test('fuzz', () => {
    return expectSameInColour((host) =>
      fuzzSession(host, { runs: 4, ticks: '60', bug: BUG, shrink: false }),
    );
  });
});

test('the whole name of a test is readable on every terminal', async () => {
  for (const columns of WIDTHS) {
    const text = await said((host) => runCommandLine(['run'], host), look(columns, 0));
    expect(text.replace(/\s+/g, ' ')).toContain(`test ${NAME}`);
  }
});
