import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../cli/surroundings.ts';
import { filesOf } from '../setup/files.ts';
import { TIERS } from '../setup/sweep.ts';
import { full, long, slow } from '../setup/tier.ts';

test.each([
  ['test/a.test.ts', 'fast slow long full'],
  ['test/slow.test.ts', 'fast slow long full'],
  ['test/a.slow.test.ts', 'slow long full'],
  ['test/bugs/a.long.test.ts', 'long full'],
  ['test/a.full.test.ts', 'full'],
  ['test/a.queue.ts', ''],
  ['test/mermaid/node_modules/a.test.ts', ''],
])('%s is loaded in: %s', (file, tiers) => {
  const cwd = folderWith({ [file]: '' });
  const loading = TIERS.filter((tier) => {
    const { include, exclude } = filesOf(tier);
    return globSync(include, { cwd, ignore: exclude }).includes(file);
  });
  expect(loading.join(' ')).toBe(tiers);
});

describe('a marked test, table or group', () => {
  const present = process.env.WHITEWATER_TIER;

  test('is declared only from its tier on', ({ task }) => {
    const declared = task.suite?.tasks.filter((other) => other !== task).map(({ name }) => name);
    const marks = ['marked slow', 'marked long', 'marked full'];
    const count = TIERS.findIndex((tier) => tier === present);
    expect(declared).toEqual(marks.slice(0, count));
  });

  slow.test('marked slow', () => expect(present).not.toBe('fast'));

  long.test.each(['long'])('marked %s', (tier) => expect([tier, 'full']).toContain(present));

  full.describe('marked full', () => {
    test('runs in no other tier', () => expect(present).toBe('full'));
  });
});
