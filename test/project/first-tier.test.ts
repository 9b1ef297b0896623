// `npm test` tries every command, statement and rule, whatever else moves to a higher tier.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { commands, parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { withoutThreads } from '../cli/fuzz/local-workers.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';

const FILES = {
  'a.raft': 'cluster of 1\nelect 0\n',
  'fails.raft': 'cluster of 1\nelect 0\ncheck no leader\n',
};
const STORED = resolve('fixtures/released/0.9.0');
const ADAPTER = `"${process.execPath}" "${resolve('adapters/javascript/main.mjs')}"`;

/** For each command, the exit status that some arguments give. */
const USES: Readonly<Record<string, readonly [number, ...string[]]>> = {
  init: [0],
  run: [0, 'a.raft'],
  fuzz: [0, '--runs', '1', '--ticks', '5'],
  replay: [0, '1.0', '--ticks', '5'],
  suite: [0, 'requirements/alone.raft'],
  'check-adapter': [0, ADAPTER, '--grep', 'a node starts'],
  shrink: [0, 'fails.raft', '--runs', '5'],
  check: [0],
  fmt: [0, '.', '--check'],
  lsp: [0, '--grammar'],
  explore: [0, '--scope', '1 term, 2 lines'],
  diagram: [0, 'a.raft'],
  history: [1, `${STORED}/histories/stale-read.jsonl`],
  merge: [0, `${STORED}/shards/passing`],
  complete: [0, 'bash'],
  help: [0, 'run'],
  // These need Go, Redis or a terminal for more than a refusal. cli/repl/ drives the prompt itself.
  lab: [2, 'nowhere'],
  worker: [2],
  repl: [2, 'missing.raft'],
  // cli/page.test.ts starts these two as processes in every tier.
  view: [2, 'missing.raft'],
  play: [2, 'missing.raft'],
};

test('every command has a use here', async () => {
  const { err } = await whitewater(folderWith({}), ['help', 'nothing']);
  const names = /the commands are: (.*)/.exec(err)![1].split(', ');
  expect(Object.keys(USES).sort()).toEqual([...names, 'help'].sort());
});

test.each(Object.entries(USES))('the command %s', async (name, [expected, ...words]) => {
  withoutThreads();
  // The library of `complete` prints by itself.
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const { status, out, err } = await whitewater(folderWith(FILES), [name, ...words]);
  expect(status, out + err).toBe(expected);
});

/** The built-in Raft skips these statements. Their own tests have an adapter in the same thread. */
const NEEDS_ADAPTER = /^(call|fail next|setting|pause goroutines) /;

test.each(commands)('the example of the statement $name runs to a verdict', ({ example }) => {
  const isHeader = /^(test|seed|for|needs|source|use|define|edition|waive|fail on)\b/.test(example);
  const cluster = /^cluster/m.test(example) ? '' : 'cluster of 5\nno convergence\nelect 4';
  const text = (isHeader ? [example, cluster] : [cluster, example]).join('\n');
  const { tests, diagnostics } = parseFile('a.raft', text, { read: () => '' });
  expect(diagnostics).toEqual([]);
  const { verdict, failure } = runTest(tests[0], { random: createRandomPort() });
  // An example may be false or refused in this cluster.
  const verdicts = NEEDS_ADAPTER.test(example) ? ['skipped'] : ['passed', 'failed'];
  expect(verdicts, failure?.message).toContain(verdict);
});

test('the file that makes every rule fire has no tier and no sample', () => {
  expect(readFileSync('test/checks/fires.test.ts', 'utf8')).not.toContain('/setup/');
});
