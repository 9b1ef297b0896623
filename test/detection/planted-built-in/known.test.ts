// A table made in several parts: earlier results are read from what was printed.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadBug } from '../../../tools/detection/planting/index.ts';
import { collectBugs } from '../../../tools/detection/planted-built-in/bugs.ts';
import { readKnown } from '../../../tools/detection/planted-built-in/known.ts';
import { jsonReporter, type Reporter } from '../../../tools/detection/planted-built-in/report.ts';
import { type Row, rowOf } from '../../../tools/detection/planted-built-in/rows.ts';
import type { Trial } from '../../../tools/detection/planted-built-in/trial.ts';
import { BUGS } from '../../bugs/planted.ts';
import { hostIn } from '../../cli/surroundings.ts';

const IDS = ['apply-past-commit', 'quorum-too-small', 'vote-not-persisted'];
const collection = collectBugs(BUGS, BUGS, IDS);

const MISSED: Trial = {
  ...{ seed: '1.2', reason: 'nothing in 5 s', runs: 70, ticks: 9_000, seconds: 5, catch: null },
  falseAlarms: [
    {
      spec: { seed: '1.2.3', profile: 'everything', overrides: {} },
      ...{ property: 'election-safety', message: 'two leaders' },
    },
  ],
};

const FOUND: Trial = {
  ...{ seed: '1.1', reason: null, runs: 7, ticks: 900, seconds: 0.25 },
  falseAlarms: [],
  catch: {
    ...{ run: '1.1.6', property: 'election-safety', message: 'two leaders', isOwn: true },
    ...{ original: 20, shrunk: 5, shrinkSeconds: 1.5, scenario: 'cluster of 3\n', remark: null },
  },
};

function rowsOf(trials: readonly Trial[]): Row[] {
  return collection.targets.map((target) => rowOf(target, trials));
}

/** Files with the given lines. */
function filesWith(...texts: string[]): { readonly folder: string; readonly names: string[] } {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-known-'));
  const names = texts.map((_, number) => `${number}.jsonl`);
  for (const [number, text] of texts.entries()) writeFileSync(join(folder, names[number]), text);
  return { folder, names };
}

/** What `--json` prints. */
function printed(report: (reporter: Reporter) => void): string {
  const host = hostIn('.');
  report(jsonReporter(host, collection));
  return host.out.text();
}

const printedRows = (rows: readonly Row[]): string =>
  printed((reporter) => rows.forEach((row) => reporter.row(row)));

test('printed rows are read back unchanged', () => {
  const rows = rowsOf([FOUND, MISSED, FOUND]);
  const text = printed((reporter) => {
    for (const row of rows) reporter.row(row);
    reporter.unusableBug({ id: IDS[0], problem: 'it does not compile' });
    reporter.end(rows, 0);
  });
  const { folder, names } = filesWith(text);
  expect(readKnown(names, folder, collection.targets, 1)).toEqual(rows);
});

test('a bug with fewer searches than requested is searched for again', () => {
  const [whole, cut] = rowsOf([FOUND, MISSED]);
  const partial = rowOf(collection.targets[1], [FOUND]);
  const { folder, names } = filesWith(printedRows([whole, partial]));
  const idsFor = (seeds: number): string[] =>
    readKnown(names, folder, collection.targets, seeds).map(({ id }) => id);
  expect(idsFor(1)).toEqual([whole.id, cut.id]);
  expect(idsFor(2)).toEqual([whole.id]);
  expect(idsFor(3)).toEqual([]);
});

test('the later of two rows for a bug counts, and other bugs are ignored', () => {
  const [first, second, third] = rowsOf([FOUND]);
  const other = rowOf(
    {
      bug: loadBug(join(BUGS, 'meta-loss-resets-term')),
      property: 'election-safety',
      handwritten: 3,
    },
    [FOUND],
  );
  const better = rowOf(collection.targets[0], [FOUND, FOUND]);
  const { folder, names } = filesWith(printedRows([first, third, other]), printedRows([better]));
  expect(
    readKnown(names, folder, collection.targets, 1).map(({ id, seeds }) => [id, seeds]),
  ).toEqual([
    [first.id, 2],
    [third.id, 1],
  ]);
  expect(second.id).toBe(IDS[1]);
});

test('a bug whose row is incomplete is searched for again', () => {
  const [first, second] = rowsOf([FOUND]);
  const text = printedRows([first, second]);
  const { folder, names } = filesWith(text.slice(0, -40));
  expect(readKnown(names, folder, collection.targets, 1).map(({ id }) => id)).toEqual([first.id]);
});

test.each([
  ['a text', 'hello\nworld\n'],
  ['other objects', '{"type":"run"}\n'],
  ['a bug without searches', '{"type":"bug","bug":"x"}\n'],
  ['a search without numbers', '{"type":"bug","bug":"x","trials":[{"seed":"1"}]}\n'],
  ['null', 'null\n'],
])('%s is refused', (_what, text) => {
  const { folder, names } = filesWith(text);
  expect(() => readKnown(names, folder, collection.targets, 1)).toThrowErrorMatchingInlineSnapshot(
    `[UsageError: line 1 of 0.jsonl is not a result for a bug]`,
  );
});

test('a missing file is named', () => {
  const { folder } = filesWith();
  expect(() =>
    readKnown(['none.jsonl'], folder, collection.targets, 1),
  ).toThrowErrorMatchingInlineSnapshot(
    `[UsageError: cannot read none.jsonl: there is no such file or folder]`,
  );
});
