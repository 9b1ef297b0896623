// What `suite` and `fuzz` tell the author of a whole server.

import { expect, test, vi } from 'vitest';
import { onEditedExample } from './edited-example.ts';

const SHORT = 'commit/commit-does-not-wait-for-the-slowest.raft';

/** Runs a command on the example, with one edit of its server or its adapter. */
function edited(old: string | RegExp, text: string, ...words: string[]) {
  return onEditedExample([[old, text]], ...words);
}

test('the failures of one bug get one report and one search', async () => {
  const tests = ['figure-8', 'answers-of-an-earlier-term', 'stale-entry-behind-a-heartbeat'];
  const { status, out } = await edited(
    'log.splice(prevLogIndex + offset - snapshot.index, Infinity, ',
    'log.push(',
    'suite',
    ...tests.map((name) => `commit/${name}.raft`),
  );
  expect(status).toBe(1);
  expect(out.match(/^ {2}compare /gm)).toHaveLength(1);
  expect(out.match(/^ {2}reproduce /gm)).toHaveLength(1);
  expect(out).toContain('✗ 1 more test failed like commit/');
  expect(out).toMatch(/^ {2}report .* run .*figure-8\.raft/m);
  expect(out).not.toContain('also fails `check-adapter`');
});

test('a failing suite points at a wrong adapter, in the words of that adapter', async () => {
  const { sentences } = await edited(
    "reads: 'log',",
    '$& firstIndex: 0,',
    'suite',
    SHORT,
    '--bail',
  );
  expect(sentences).toContain('why the server or its adapter also fails `check-adapter`');
  expect(sentences).toContain('To correct it: declare `firstIndex: 1`');
  expect(sentences).not.toContain('`hello`');
});

test('a bug that also fails `check-adapter` is not blamed on the adapter', async () => {
  const { sentences } = await edited(
    'values.set(key, value);',
    'values.set(key, `${value}!`);',
    'suite',
    SHORT,
    '--bail',
  );
  expect(sentences).toContain('the server or its adapter also fails `check-adapter`');
  expect(sentences).not.toMatch(/check the adapter|mistake of the adapter/);
});

test.each([
  ['suite', 'clients/no-leader-yet.raft'],
  ['fuzz', '--runs', '1', '--ticks', '20'],
])('a green %s says what it has not checked', async (...words) => {
  const edits = [
    [/^ *(rpcs|can|store|members): .*$/gm, ''],
    ["reads: 'log',", '$& powerCuts: false, anyValues: false,'],
  ] as const;
  expect((await onEditedExample(edits, ...words)).sentences).toMatch(
    /not checked: (?=.*power cuts \(waived\))(?=.*odd values \(waived\)).*--verbose/i,
  );
  const { status, sentences } = await onEditedExample(edits, ...words, '--verbose');
  expect(status).toBe(0);
  expect(sentences).toContain('name the RPCs in the adapter’s `rpcs`');
  expect(sentences).toContain('stop turning them off');
  expect(sentences).toContain('the function `snapshot`');
  expect(sentences).toContain('add `store`');
  expect(sentences).not.toContain('`reports`');
});

test.each([
  ['lastLogIndex: lastIndex(),', 'lastLogIndex: lastIndex() + 1,', 'rpcs', 'correct the server'],
  ['fs.fsyncSync(folder);', '', 'a node starts', 'also the folder'],
])('`check-adapter` names the server’s fault in `%s`', async (old, text, check, advice) => {
  const { status, sentences } = await edited(old, text, 'check-adapter', '--grep', check);
  expect([status, sentences]).toEqual([1, expect.stringContaining(advice)]);
});

test('a server that polls is told which setting helps', async () => {
  const warnings = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const polls = 'setInterval(() => {}, 1);\n';
  await edited(/^(?=import .*'node:fs)/m, polls, 'suite', SHORT);
  const said = warnings.mock.calls.join();
  warnings.mockRestore();
  expect(said).toMatch(
    /slow to simulate: \S*server\.mjs:\d+ polls with a timer of 1 ms.*`delays: \{ 1: \d+ \}`/,
  );
});

test('a limit of the kit that only a restart meets is not blamed on the Raft', async () => {
  const { status, sentences } = await edited(
    /^(?=import .*'node:fs)/m,
    "import { readdirSync as list } from 'node:fs';\n" +
      "if (list('.').some((name) => name.startsWith('raft'))) process.chdir('..');\n",
    'suite',
    SHORT,
  );
  expect(status).toBe(2);
  expect(sentences).toMatch(
    /Error in the adapter.*`process.chdir` is not simulated, at \S*server.mjs/,
  );
});
