// What campaigns print for programs. The reference lists the fields that `--json` prints.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { resolve } from 'node:path';
import { folderWith, hostIn } from '../surroundings.ts';
import { fuzzSession, objectsIn } from './local-workers.ts';

/** Fields by type, as in the table. */
function documented(): Map<string, string[]> {
  const page = readFileSync('docs/reference/files.md', 'utf8');
  const rows = page.split('\n').filter((line) => /^\| `[a-z]+` +\|.*\|.*\|$/.test(line));
  return new Map(
    rows.map((row) => {
      const [, type = '', , fields = ''] = row.split('|').map((cell) => cell.trim());
      return [
        type.replaceAll('`', ''),
        [...fields.matchAll(/`(\w+)`/g)].map(([, name = '']) => name),
      ];
    }),
  );
}

test('every field of every object is documented, and properties are given by id', async () => {
  const fields = documented();
  const folder = folderWith({ 'found/old.raft': 'cluster of 1\ntick 1\n' });
  const bug = resolve('fixtures/bugs/quorum-too-small');
  const options = { runs: 12, ticks: '60', shrinkRuns: 2, coverage: true, json: true, bug };
  const objects = objectsIn(await fuzzSession(hostIn(folder), options));
  const types = ['campaign', 'saved', 'run', 'bug', 'test', 'coverage', 'summary'];
  expect(new Set(objects.map(({ type }) => type))).toEqual(new Set(types));
  for (const { type, ...rest } of objects) {
    const known = fields.get(String(type)) ?? [];
    expect(Object.keys(rest).filter((name) => !known.includes(name))).toEqual([]);
  }
  const failing = objects.filter(({ type, property }) => type === 'test' && property !== undefined);
  expect(failing.map(({ property }) => property)).toContain('commit-durability');
});

test('Markdown tells what the first bug did, in at most 15 lines before the folded list', async () => {
  const bug = resolve('fixtures/bugs/quorum-too-small');
  const host = hostIn(folderWith({}));
  const options = { edition: '0.8', runs: 4, ticks: '60', shrinkRuns: 2, bug } as const;
  await fuzzSession(host, { ...options, reporter: 'markdown' });
  const lines = host.out.text().split('<details>')[0].trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(15);
  expect(lines[0]).toMatchInlineSnapshot(
    `"### ✗ 2 bugs found in 4 random runs on the planted bug quorum-too-small"`,
  );
  expect(lines.join('\n')).toMatch(/^- .*`whitewater run found\//m);
});
