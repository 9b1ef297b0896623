import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { loadBug, parseBug } from '../../../tools/detection/planting/bug.ts';

const sound = {
  id: 'vote-twice',
  category: 'election',
  property: 'election-safety',
  summary: 'A follower votes twice in one term.',
  source: 'paper 5.2',
  edits: [{ file: 'core/election.ts', find: 'a', replace: 'b' }],
};

const folder = mkdtempSync(join(tmpdir(), 'whitewater-bug-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function writeBug(id: string, text: string): string {
  const path = join(folder, id);
  mkdirSync(path, { recursive: true });
  writeFileSync(join(path, 'bug.json'), text);
  return path;
}

test('a valid bug is read unchanged', () => {
  expect(loadBug(writeBug('vote-twice', JSON.stringify(sound)))).toEqual(sound);
});

test('a folder without bug.json, and text that is not JSON, are named', () => {
  expect(() => loadBug(join(folder, 'nowhere'))).toThrowErrorMatchingInlineSnapshot(
    `[BugError: planted bug nowhere: cannot read <folder>/nowhere/bug.json]`,
  );
  expect(() => loadBug(writeBug('broken', '{'))).toThrowErrorMatchingInlineSnapshot(
    `[BugError: planted bug broken: <folder>/broken/bug.json is not JSON: <mistake in JSON>]`,
  );
});

describe('each broken rule has its own message', () => {
  const edit = sound.edits[0];
  test.each<[rule: string, value: unknown]>([
    ['a list', []],
    ['another id', { ...sound, id: 'other' }],
    ['no summary', { ...sound, summary: undefined }],
    ['an empty source', { ...sound, source: ' ' }],
    ['a loose category', { ...sound, category: 'Election!' }],
    ['one field too many', { ...sound, sumary: 'x' }],
    ['no edits', { ...sound, edits: [] }],
    ['a text as edit', { ...sound, edits: ['x'] }],
    ['no replace', { ...sound, edits: [{ file: 'core/a.ts', find: 'x' }] }],
    ['a number', { ...sound, edits: [{ ...edit, find: 1 }] }],
    ['nothing to find', { ...sound, edits: [{ ...edit, find: '' }] }],
    ['no change', { ...sound, edits: [{ ...edit, replace: 'a' }] }],
    ['another folder', { ...sound, edits: [{ ...edit, file: 'dsl/a.ts' }] }],
    ['a way out', { ...sound, edits: [{ ...edit, file: 'core/../x.ts' }] }],
  ])('%s', (_rule, value) => {
    expect(() => parseBug('vote-twice', value)).toThrowErrorMatchingSnapshot();
  });
});

test('all broken rules are reported at once', () => {
  const value = { ...sound, category: '?', edits: [{ file: 'x', find: '', replace: 1 }] };
  expect(() => parseBug('vote-twice', value)).toThrowErrorMatchingInlineSnapshot(`
    [BugError: planted bug vote-twice: category must be lower-case words joined by - (got ?)
    planted bug vote-twice: edit 1: file must be a source below core/ or sim/ (got x)
    planted bug vote-twice: edit 1: find must not be empty
    planted bug vote-twice: edit 1: replace must be a text]
  `);
});
