// The files of bugs for other libraries, and how their edits go into Go text.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { afterAll, expect, test } from 'vitest';
import { applyEdits, placeEdits } from '../../../tools/detection/planting-go/edits.ts';
import type { Edit } from '../../../tools/detection/planting-go/plantable.ts';
import { loadMutant } from '../../../tools/detection/planted-libraries/mutant.ts';

const SOURCE = `package votes

func (b *box) isFull() bool { return b.count > 1 }

// wins is true if count > size/2.
func (b *box) wins(size int) bool {
	// More than half: count > size/2.
	return b.count > size/2 && b.count > 0
}
`;
const EDIT = { file: 'box.go', in: 'box.wins', find: 'size/2', replace: 'WRONG($&, 0)' };
const BUG = { version: 1, library: 'etcd', area: 'election', summary: 'Wins.', source: 'paper' };

const folder = mkdtempSync(join(tmpdir(), 'mutants-'));
afterAll(() => rmSync(folder, { recursive: true }));

function loaded(content: object | string) {
  const path = join(folder, 'some-bug.json');
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return loadMutant(path);
}

function planted(...edits: Partial<Edit>[]): string | undefined {
  const read = (file: string) => (file === 'box.go' ? SOURCE : undefined);
  const bugs = edits.map((edit) => loaded({ ...BUG, edits: [{ ...EDIT, ...edit }] }));
  const wrappings = bugs.flatMap((bug, number) => placeEdits(bug, number, read));
  return applyEdits(wrappings, read).get('box.go');
}

test('bugs at the same place nest, each behind its own switch', () => {
  const outer = { find: 'b.count > size/2', replace: '($& || BUG)' };
  const second = { find: 'b.count', nth: 2, replace: 'WRONG($&, 1)' };
  expect(planted({}, outer, {}, second)).toBe(
    SOURCE.replace(
      'b.count > size/2 && b.count',
      '(b.count > mutantValue(0, mutantValue(2, size/2, 0), 0) || mutantOn(1)) && mutantValue(3, b.count, 1)',
    ),
  );
});

test('a function of one line ends there', () => {
  expect(planted({ in: 'box.isFull', find: 'b.count' })).toContain(
    '{ return mutantValue(0, b.count, 0) > 1 }',
  );
});

test.each<[Partial<Edit>]>([
  [{ file: 'bag.go' }],
  [{ in: 'wins' }],
  [{ find: 'More than' }],
  [{ find: 'b.count' }],
  [{ find: 'b.count', nth: 3 }],
  [{ file: '../box.go' }],
  [{ find: 'x'.repeat(81) }],
  [{ replace: 'BUG' }],
  [{ replace: '$& + 1' }],
])('the edit %j is refused', (edit) => {
  expect(() => planted(edit)).toThrowErrorMatchingSnapshot();
});

test('a file names its mistake', () => {
  expect(() => loaded('{')).toThrowErrorMatchingInlineSnapshot(
    `[BugError: planted bug some-bug: cannot read <folder>/some-bug.json as JSON: <mistake in JSON>]`,
  );
  expect(() => loaded({ ...BUG, version: 2, edits: [EDIT] })).toThrowErrorMatchingInlineSnapshot(
    `[BugError: planted bug some-bug: version: Expected 1]`,
  );
  expect(() => loaded({ ...BUG, area: 'votes', edits: [EDIT] })).toThrow(/area: .*election/);
});

test('each library has at least 30 bugs, in all seven areas', () => {
  const bugs = globSync('fixtures/mutants/*/*.json').map(loadMutant);
  for (const name of ['etcd', 'hashicorp']) {
    const own = bugs.filter(({ library }) => library === name);
    expect(own.length).toBeGreaterThanOrEqual(30);
    expect(new Set(own.map(({ area }) => area)).size).toBe(7);
  }
});
