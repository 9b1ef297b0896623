// Bugs that only a faithful runtime shows, in the JavaScript server and adapter of 1.0, on today's kit.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { folderWith, whitewater } from '../cli/surroundings.ts';

const KIT = new URL('../../adapters/javascript/kit/', import.meta.url);
const EXAMPLE = new URL('../../fixtures/released/1.0.0/adapter/server/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, EXAMPLE), 'utf8');

function run(edits: Record<string, string>, scenario: string, settings = '', ...flags: string[]) {
  let server = read('server.mjs');
  for (const [old, text] of Object.entries(edits)) {
    expect(server).toContain(old);
    server = server.replace(old, text);
  }
  const folder = folderWith({
    'server.mjs': server,
    'adapter.mjs': read('adapter.mjs')
      .replace('../kit/', KIT.href)
      .replace('const about = {', `$& powerCuts: false, ${settings}`),
    'a.raft': scenario,
  });
  const adapter = `node --experimental-vm-modules "${folder}/adapter.mjs"`;
  return whitewater(folder, ['run', 'a.raft', '--adapter', adapter, '--no-cause', ...flags]);
}

const SAVE = `const text = JSON.stringify({ term, vote: from, log });
  await fs.promises.writeFile('vote.json', text);`;
const grantsWith = (lines: string) => ({
  // The adapter fails unless this ends while the node starts.
  'fs.existsSync(file)': 'await fs.promises.stat(file).catch(() => false)',
  'function grant': 'async function grant',
  "&& (path === '/vote' ?": "&& await (path === '/vote' ?",
  'vote = from;': lines,
});
const rivals = (interleaves: number) => `cluster of 3 with setting interleavesIo ${interleaves}
pause 1
cut 0 <-> 2
tick until 0.term is 1 and 2.term is 1
tick 1
resume 1
tick 6
`;

test('a vote that is noted only after an awaited write is given twice', async () => {
  const late = grantsWith(`${SAVE} vote = from;`);
  const { status, out } = await run(late, rivals(1), '', '--json');
  expect(out).toContain('"rule":"two-leaders"');
  expect(status).toBe(1);
  expect(await run(late, rivals(0))).toMatchObject({ status: 0 });
  expect(await run(grantsWith(`vote = from; ${SAVE}`), rivals(1))).toMatchObject({ status: 0 });
});

test('a power cut loses a rename without a sync of the folder', async () => {
  const scenario = `cluster of 3
elect 0
client 1 writes x = 5
tick until client 1 is answered
crash all
restart all
`;
  const { status, out } = await run({}, scenario, 'powerCuts: true,');
  expect(out).toContain('in a power cut, raft-1.json has lost');
  expect(status).toBe(1);
  const synced = { '.new`, file);': "$& fs.fsyncSync(fs.openSync('.'));" };
  expect(await run(synced, scenario, 'powerCuts: true,')).toMatchObject({ status: 0 });
});
