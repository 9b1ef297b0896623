// The whole benchmark: some bugs are found and shrunk, and others cannot be planted.

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check } from 'prettier';
import { beforeAll, describe, expect, test } from 'vitest';
import { ThreadHeartbeat } from '../../../apps/system/workers/index.ts';
import type { Bug, BugEdit } from '../../../tools/detection/planting/index.ts';
import type { Workers } from '../../../tools/detection/planted-built-in/workers.ts';
import answer from '../../../tools/detection/planted-built-in/search-worker.ts';
import { runPlantedBuiltIn } from '../../../tools/detection/planted-built-in/command.ts';
import { BUGS } from '../../bugs/planted.ts';
import { type CapturedHost, hostIn } from '../../cli/surroundings.ts';
import { linesWith } from '../../excerpts.ts';

/** Bugs that are quick to find and to shrink. */
const SAMPLE = ['apply-past-commit', 'every-node-bootstraps-itself', 'vote-not-persisted'];

const QUORUM = 'Math.trunc(voters.length / 2) + 1';

/** Bugs with mistakes. */
const BROKEN: Readonly<Record<string, BugEdit>> = {
  'does-not-compile': { file: 'core/quorum.ts', find: QUORUM, replace: '(1' },
  'does-not-load': {
    ...{ file: 'core/quorum.ts', find: 'export function majorityOf(' },
    replace: 'undefinedName();\nexport function majorityOf(',
  },
  'matches-never': { file: 'core/quorum.ts', find: 'this text is not there', replace: '' },
};

interface Line {
  readonly bug: string;
  readonly found: boolean;
  readonly runs: number;
  readonly seconds: number;
  readonly shrunk: number | null;
  readonly handwritten: number | null;
  readonly problem?: string;
  readonly trials: readonly { readonly catch: { readonly scenario: string } | null }[];
}

const folder = mkdtempSync(join(tmpdir(), 'whitewater-planted-'));
const lines = new Map<string, Line>();
let status: number;
let host: CapturedHost;
let page = '';
let summary: unknown;

beforeAll(async () => {
  for (const id of SAMPLE) cpSync(join(BUGS, id), join(folder, 'bugs', id), { recursive: true });
  for (const [id, edit] of Object.entries(BROKEN)) plantIn(join(folder, 'bugs', id), id, edit);
  host = hostIn(folder);
  const words = '--bugs bugs --seeds 1 --budget 60 --jobs 1 --json --out table.md'.split(' ');
  status = await runPlantedBuiltIn(words, host, {
    openWorkers,
    patienceMs: Infinity,
  });
  for (const text of host.out.text().trim().split('\n')) {
    const object = JSON.parse(text) as Line & { readonly type: string };
    if (object.type === 'bug') lines.set(object.bug, object);
    else summary = object;
  }
  page = readFileSync(join(folder, 'table.md'), 'utf8');
  rmSync(folder, { recursive: true, force: true });
});

/** Does the work of the benchmark's threads on this thread. */
function openWorkers(): Workers {
  return {
    run: async (order) => {
      return {
        kind: 'answer',
        answer: await answer({ order, cells: new ThreadHeartbeat().cells }),
      };
    },
    stop: () => undefined,
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}

function plantIn(place: string, id: string, edit: BugEdit): void {
  const words = { category: 'election', summary: 'A mistake.', source: 'made up' };
  const bug: Bug = { id, property: 'election-safety', ...words, edits: [edit] };
  mkdirSync(place, { recursive: true });
  writeFileSync(join(place, 'bug.json'), JSON.stringify(bug));
}

describe('a sample of the planted bugs', () => {
  test.each(SAMPLE)('%s is found', (id) => {
    const line = lines.get(id);
    expect(line).toMatchObject({ found: true });
    expect(line?.runs).toBeGreaterThan(0);
    expect(line?.seconds).toBeGreaterThan(0);
  });

  test.each(SAMPLE)('%s is shrunk to at most twice the size of its fixture', (id) => {
    const line = lines.get(id);
    expect(line?.shrunk).toBeLessThanOrEqual(2 * (line?.handwritten ?? 0));
    expect(line?.trials[0]?.catch?.scenario).toMatch(/^expect violation of /m);
  });

  test('contains every find', () => {
    expect(summary).toMatchObject({
      ...{ type: 'summary', found: SAMPLE.length, status: 2 },
      ...{ bugs: SAMPLE.length + Object.keys(BROKEN).length },
    });
  });
});

describe('an unusable bug', () => {
  test('does not prevent the searches for the others, and gives status 2', () => {
    expect(status).toBe(2);
    expect(host.err.text()).toMatchInlineSnapshot(`
      "first a bug that cannot be missed, and the engine without any …
      "
    `);
    expect(host.err.text()).not.toContain('whitewater:');
    expect([...lines.keys()].sort()).toEqual([...SAMPLE, ...Object.keys(BROKEN)].sort());
  });

  test.each(['matches-never', 'does-not-compile', 'does-not-load'])('%s is reported', (id) => {
    expect(lines.get(id)).toMatchObject({ found: false });
    expect(lines.get(id)?.problem).toMatchSnapshot();
  });
});

test('the page has a row for each bug, names its command, and is formatted', async () => {
  const rows = page.split('\n').filter((line) => line.startsWith('| `'));
  const ids = rows.map((row) => /`([^`]+)`/.exec(row)?.[1]);
  expect(ids).toEqual([...SAMPLE].sort());
  expect(page.replace(' --no-shrink', '')).toContain(
    'npm run planted-built-in -- --seeds 1 --seed 1 --budget 60 --bugs bugs --out table.md',
  );
  expect(linesWith(page, '`matches-never`: ')).toMatchInlineSnapshot(
    `"- \`matches-never\`: planted bug matches-never: find matches never in core/quorum.ts, it must match exactly once: "this text is not there""`,
  );
  const withoutMark = page.replace(/<!-- Whitewater may replace .*\n$/, '');
  expect(await check(withoutMark, { parser: 'markdown' })).toBe(true);
});
