// This server needs three syncs per save, and two saves per vote. Its disk is idle between elections.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { folderWith, whitewater } from '../cli/surroundings.ts';

const EXAMPLE = new URL('../../fixtures/released/1.0.0/adapter/server/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, EXAMPLE), 'utf8');

function run(server: string) {
  const folder = folderWith({
    'server.mjs': server.replace('fs.writeFileSync(', 'for (let i = 0; i < 3; i++) $&'),
    'adapter.mjs': read('adapter.mjs')
      .replace('../kit/', new URL('../../adapters/javascript/kit/', import.meta.url).href)
      .replace('const about = {', '$& powerCuts: true,'),
    'a.raft': 'cluster of 2\nset disk.latency to 3\n',
  });
  const adapter = `node --experimental-vm-modules "${folder}/adapter.mjs"`;
  return whitewater(folder, ['run', 'a.raft', '--adapter', adapter, '--no-cause', '--json']);
}

it('a server whose votes take too many writes gets a warning', async () => {
  const { status, out } = await run(read('server.mjs'));
  expect(out).toMatch(/the disk is too slow for this Raft: n\d keeps writing/);
  expect(status).toBe(0);
});

it('a server that loses elections on a slow disk fails if it elects no leader on a fast disk afterwards', async () => {
  const { status, out } = await run(
    read('server.mjs').replace('if (success) votes', 'if (success && term < 9) votes'),
  );
  expect(out).toContain('"rule":"no-leader","facts"');
  expect(status).toBe(1);
});
