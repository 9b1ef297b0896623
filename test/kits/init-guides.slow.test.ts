// `init tutorial` and `init skeleton`. test/install/tutorial.ts builds them, and follows the
// guides.

import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { ADAPTER_REPORTS } from '../../sim/index.ts';
import { afterStep } from '../../tools/kits/steps.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';

async function written(name: string): Promise<{ folder: string; files: string[] }> {
  const { out } = await whitewater(folderWith({}), ['init', name, 'my-raft', '--json']);
  return JSON.parse(out) as { folder: string; files: string[] };
}

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

test.each([
  ['tutorial', undefined],
  ['skeleton', 'elections'],
])('the %s has one Raft, and a kit that can be updated', async (name, stage) => {
  const { folder, files } = await written(name);
  const sources = files.filter((file) => /\.(ts|mjs)$/.test(file) && !file.startsWith('kit/'));
  expect(sources).toEqual(['src/adapter.ts', 'src/raft.ts']);
  for (const source of sources) {
    for (const [, path] of read(folder, source).matchAll(/ from '(.+)';/g)) {
      const imported = posix.join('src', path).replace(/\.js$/, '.ts');
      expect(files).toContain(imported.replace('messages.mjs', 'messages.d.mts'));
    }
  }
  const config = JSON.parse(read(folder, 'whitewater.config.json')) as Record<string, unknown>;
  expect([config.adapter, config.stage]).toEqual(['node dist/src/adapter.js', stage]);
  expect((await whitewater(folder, ['init', '--update'])).status).toBe(0);
});

test('the tutorial’s adapter is the black box after the steps of the kit’s page', async () => {
  const expected = ADAPTER_REPORTS.reduce(
    (text, report) => afterStep(text, read('docs/kits/javascript.md'), report),
    read('adapters/javascript/src/adapter.ts'),
  );
  const withoutHeader = (text: string): string => text.slice(text.indexOf('\n\n'));
  const { folder } = await written('tutorial');
  expect(withoutHeader(read(folder, 'src/adapter.ts'))).toBe(withoutHeader(expected));
});

test.each([
  ['a Raft that is already there', { 'src/raft.ts': 'mine' }, []],
  ['--server', {}, ['--server']],
])('with %s, nothing is written', async (_, files, words) => {
  const folder = folderWith(files);
  expect((await whitewater(folder, ['init', 'skeleton', '.', ...words])).status).toBe(2);
  expect(existsSync(join(folder, 'kit'))).toBe(false);
});
