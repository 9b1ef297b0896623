// The files of fixes for other libraries. `npm run known-bugs` runs them.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { brokenTests } from '../../../tools/detection/known-bugs/broken-tests.ts';
import { fixFiles, loadFix, only, without } from '../../../tools/detection/known-bugs/fix.ts';
import { applyEdits, placeEdits } from '../../../tools/detection/planting-go/edits.ts';
import { LIBRARIES } from '../../../tools/detection/planting-go/libraries.ts';
import type { BugsOn } from '../../../tools/detection/planting-go/switches.ts';

const FIXES = fixFiles(process.cwd()).map(loadFix);

function loaded(replace: string | string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'fixes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'some-fix.json');
  const edits = [{ file: 'box.go', in: 'wins', find: 'size/2', replace }];
  writeFileSync(
    path,
    JSON.stringify({ version: 1, library: 'etcd', bug: 'A', summary: 'B', edits }),
  );
  return loadFix(path);
}

test.for(LIBRARIES)('each listed bug of $name has one fix', ({ name, known }) => {
  const { findings } = JSON.parse(readFileSync(known, 'utf8')) as { findings: { title: string }[] };
  const titles = findings.map(({ title }) => title).sort();
  const own = FIXES.filter(({ library }) => library === name);
  const bugsOf = (isHalf: boolean) =>
    own.filter((one) => one.isHalf === isHalf).map(({ bug }) => bug);
  expect(bugsOf(false).sort()).toEqual(titles);
  expect(titles).toEqual(expect.arrayContaining(bugsOf(true)));
});

test('a fix is on while its switch is off', () => {
  const read = () => 'func wins() bool { return count >= size/2 }\n';
  const fix = loaded(['FIXED($&, size/2+1) &&', 'FIX']);
  expect(applyEdits(placeEdits(fix, 4, read), read).get('box.go')).toContain(
    'count >= mutantFixed(4, size/2, size/2+1) &&\n(!mutantOn(4)) }',
  );
});

test('a fix needs a switch', () => {
  expect(() => loaded('$& + 1')).toThrow(/no edit uses FIX/);
});

const FIX = { ...FIXES[0], isHalf: false };
const PLANTED = [
  { ...FIX, id: 'a' },
  { ...FIX, id: 'b' },
  { ...FIX, id: 'half', isHalf: true },
];

test('a half fix is on only when it is chosen', () => {
  expect([without(PLANTED), without(PLANTED, 'a')]).toEqual([['half'], ['a', 'half']]);
  expect([only(PLANTED), only(PLANTED, 'half')]).toEqual([
    ['a', 'b', 'half'],
    ['a', 'b'],
  ]);
});

test('an own test is broken only if it passes without the fixes', async () => {
  const fails: Record<string, (isOn: (id: string) => boolean) => boolean> = {
    never: () => false,
    always: () => true,
    byOne: (isOn) => isOn('b'),
    byBoth: (isOn) => isOn('a') && isOn('b'),
  };
  const failure = { signature: '', property: '', message: '', isKnown: false };
  const attempt = (trial: string, bugs?: BugsOn) => {
    const isFailed = fails[trial]((id) => ![bugs].flat().includes(id));
    return Promise.resolve({ struck: ['a', 'b'], failure: isFailed ? failure : undefined });
  };
  const judge = {
    trials: Object.keys(fails),
    width: 2,
    repeats: 2,
    attempt,
    [Symbol.dispose]() {},
  };
  expect(await brokenTests(judge, PLANTED)).toEqual([
    { test: 'byOne', by: ['b'] },
    { test: 'byBoth', by: [] },
  ]);
});
