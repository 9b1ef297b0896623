// How the benchmark handles the answers of its workers, and its arguments.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Find } from '../../../fuzz/index.ts';
import type {
  Answer,
  SearchOrder,
  Order,
  Workers,
} from '../../../tools/detection/planted-built-in/workers.ts';
import { runPlantedBuiltIn } from '../../../tools/detection/planted-built-in/command.ts';
import { type CapturedHost, folderWith, hostIn } from '../../cli/surroundings.ts';

const IDS = ['one', 'two', 'three'];

/** Answers every search with a find after three runs, unless the test provides another answer. */
type Story = (order: Order) => Answer | 'stuck' | Error | undefined;

function workersOf(story: Story): Workers {
  return {
    run: async (order) => {
      const answer = story(order) ?? honest(order);
      if (answer === 'stuck') return { kind: 'stuck', megabytes: null };
      if (answer instanceof Error) return { kind: 'lost', error: answer };
      return { kind: 'answer', answer: answer };
    },
    stop: () => undefined,
    [Symbol.asyncDispose]: async () => undefined,
  };
}

function honest(order: Order): Answer {
  if (order.kind === 'shrink') {
    const text = '# Two leaders.\ncluster of 3\nexpect violation of election safety\n';
    return { kind: 'shrunken', text, seconds: 1, isCut: false };
  }
  return order.bug === null ? missed(order.runsMax + 1) : find(order, 'elected-by-quorum');
}

const CLEAR = { falseAlarms: [] } as const;

const missed = (runs: number): Answer => ({
  ...{ kind: 'searched', runs, ticks: 100 * runs, seconds: 1, find: null, ...CLEAR },
});

function find({ seed }: SearchOrder, property: Find['property'], seconds = 2): Answer {
  const spec = { seed: `${seed}.2`, profile: 'everything', overrides: {} } as const;
  const plan = '# a storm\nplan\nseed "1"\n\ncluster of 3\ntick 20\n';
  const found: Find = { spec, property, message: 'two leaders', plan };
  return { kind: 'searched', runs: 3, ticks: 300, seconds, find: found, ...CLEAR };
}

const isSearchFor = (order: Order, id: string | null): order is SearchOrder =>
  order.kind === 'search' && (order.bug?.id ?? null) === id;

function hostWithBugs(): CapturedHost {
  const files: Record<string, string> = {};
  for (const id of IDS) {
    const words = { category: 'election', summary: 'A mistake.', source: 'made up' };
    const edits = [{ file: 'core/quorum.ts', find: 'a', replace: 'b' }];
    files[`bugs/${id}/bug.json`] = JSON.stringify({
      ...{ id, property: 'election-safety', ...words, edits },
    });
    files[`bugs/${id}/scenario.raft`] = '# Two leaders.\ncluster of 3\n\ntick 5\ncampaign 0\nrun\n';
  }
  return hostIn(folderWith(files));
}

/** Options by name. True means an option without a value; undefined leaves it out. */
type Typed = Readonly<Record<string, string | readonly string[] | true | undefined>>;

async function runBenchmark(
  story: Story,
  typed: Typed = {},
  host = hostWithBugs(),
): Promise<{ status: number; out: string; err: string }> {
  const options: Typed = { bugs: 'bugs', seeds: '3', budget: '10', jobs: '2', ...typed };
  const words = Object.entries(options).flatMap(([name, value]) => {
    if (value === undefined) return [];
    return value === true ? [`--${name}`] : [`--${name}`, ...[value].flat()];
  });
  const tools = { openWorkers: () => workersOf(story), patienceMs: 5_000 };
  const status = await runPlantedBuiltIn(words, host, tools);
  return { status, out: host.out.text(), err: host.err.text() };
}

describe('the canary', () => {
  const silent: Story = () => undefined;

  test('is searched for before the bugs, with the same seeds', async () => {
    const orders: Order[] = [];
    await runBenchmark((order) => void orders.push(order));
    const names = orders.map((order) => `${order.kind} ${order.bug?.id ?? 'nothing'}`);
    expect(names.slice(0, 3).sort()).toEqual(['search canary', 'search nothing', 'shrink canary']);
    expect((await runBenchmark(silent)).status).toBe(0);
  });

  const broken: readonly (readonly [string, Story])[] = [
    ['is not found', (order) => (isSearchFor(order, 'canary') ? missed(21) : undefined)],
    [
      'violates another property',
      (order) => (isSearchFor(order, 'canary') ? find(order, 'log-matching') : undefined),
    ],
    [
      'cannot be planted',
      (order) =>
        isSearchFor(order, 'canary')
          ? { kind: 'unplantable', problem: 'find matches never' }
          : undefined,
    ],
    [
      'cannot be shrunk',
      (order) =>
        order.kind === 'shrink' ? { kind: 'unshrinkable', problem: 'no test' } : undefined,
    ],
    [
      'is found, but a run fails without a bug',
      (order) => (isSearchFor(order, null) ? find(order, 'exactly-once') : undefined),
    ],
    [
      'is found, but the engine without a bug does not run',
      (order) => (isSearchFor(order, null) ? new Error('no memory') : undefined),
    ],
  ];

  test.each(broken)('that %s ends the command with status 3', async (_, story) => {
    const { status, out, err } = await runBenchmark(story);
    expect(status).toBe(3);
    expect(err).toMatchSnapshot();
    expect(out).not.toMatch(/^one /m);
  });
});

describe('a search', () => {
  test('with a run that also fails without the bug gives status 3, with all results', async () => {
    const { status, out, err } = await runBenchmark((order) => {
      if (!isSearchFor(order, 'two')) return undefined;
      const spec = { seed: '7.1.0', profile: 'everything', overrides: {} } as const;
      const accusation = { spec, property: 'no-disruption', message: 'a term rises' } as const;
      return { ...find(order, 'election-safety'), falseAlarms: [accusation] } as Answer;
    });
    expect(status).toBe(3);
    expect(err).toMatchInlineSnapshot(`
      "first a bug that cannot be missed, and the engine without any …
      whitewater: the results of the benchmark prove nothing:
        without a bug, the run with seed 7.1.0 fails: no-disruption: a term rises
      "
    `);
    expect(err.match(/without a bug/g)).toHaveLength(1);
    expect(out).toMatchSnapshot();
  });

  test('that loses its thread or hangs finds nothing, and the others continue', async () => {
    // The table shows how long a lost search took.
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => clock.mockRestore());
    const { status, out } = await runBenchmark((order) => {
      if (isSearchFor(order, 'one')) return 'stuck';
      return isSearchFor(order, 'two') ? new Error('out of memory\nat x.js') : undefined;
    });
    expect(status).toBe(1);
    expect(out).toMatchSnapshot();
    expect(out).toMatch(/^three .* 3\/3 /m);
  });

  test('whose thread is lost while shrinking still counts as a find', async () => {
    const { status, out } = await runBenchmark((order) =>
      order.kind === 'shrink' && order.bug.id === 'one' ? 'stuck' : undefined,
    );
    expect(status).toBe(0);
    expect(out).toMatchSnapshot();
  });
});

describe('a find with a large result', () => {
  const textOf = (statements: number): string =>
    Array.from({ length: statements }, (_, line) => `tick ${line + 1}\n`).join('');

  /** Searches for the bug `one`, whose finds shrink to these sizes. Later searches find nothing. */
  async function visitOne(
    sizes: readonly number[],
    seconds = 1,
  ): Promise<{ firsts: readonly number[]; row: Record<string, unknown>; out: string }> {
    const firsts: number[] = [];
    let shrinks = 0;
    const story: Story = (order) => {
      if (order.bug?.id !== 'one') return undefined;
      if (order.kind === 'shrink') {
        const text = textOf(sizes[shrinks++] ?? 1);
        return { kind: 'shrunken', text, seconds, isCut: false };
      }
      firsts.push(order.first);
      return firsts.length > sizes.length ? missed(9) : undefined;
    };
    const typed = { seeds: '1', jobs: '1', only: ['one'], json: true } as const;
    const { out } = await runBenchmark(story, typed);
    return { firsts, row: JSON.parse(out.split('\n')[0] ?? '') as Record<string, unknown>, out };
  }

  test('is followed by another search, and the smallest result counts', async () => {
    const { firsts, row, out } = await visitOne([40, 5]);
    expect(firsts).toEqual([0, 3]);
    expect(row).toMatchObject({ shrunk: 5, runs: 3, seconds: 2 });
    expect(row.trials).toMatchObject([{ catch: { shrinkSeconds: 2 }, runs: 3 }]);
    expect(out).toMatchSnapshot();
  });

  test('is kept if another search has a larger result or none', async () => {
    expect((await visitOne([40, 50, 41])).row).toMatchObject({ shrunk: 40 });
    expect(await visitOne([40])).toMatchObject({ firsts: [0, 3], row: { shrunk: 40 } });
  });

  test('is followed by at most two more searches, and by none if the result is small', async () => {
    expect((await visitOne([40, 30, 20, 3])).firsts).toEqual([0, 3, 6]);
    expect((await visitOne([16, 3])).firsts).toEqual([0]);
  });

  test('is the last one if it uses up the budget', async () => {
    expect((await visitOne([40, 3], 10)).firsts).toEqual([0]);
    expect((await visitOne([40, 30, 3], 6)).firsts).toEqual([0, 3]);
  });
});

describe('the table', () => {
  test('counts a bug as found if most of its searches find it, and a miss as the longest search', async () => {
    const times = [9, 1, 0];
    const story: Story = (order) => {
      if (order.kind !== 'search' || order.bug === null || order.bug.id === 'canary')
        return undefined;
      const search = Number(order.seed.split('.')[1]) - 1;
      const limit = IDS.indexOf(order.bug.id);
      return search < limit ? missed(7) : find(order, 'log-matching', times[search]);
    };
    const { status, out } = await runBenchmark(story, { json: true });
    const [one, two, three] = IDS.map((id) => {
      const line = out.split('\n').find((text) => text.includes(`"bug":"${id}","category"`));
      return JSON.parse(line ?? '{}') as Record<string, unknown>;
    });
    expect(one).toMatchObject({ found: true, foundSeeds: 3, seeds: 3, runs: 3, seconds: 1 });
    expect(two).toMatchObject({ found: true, foundSeeds: 2, seeds: 3, runs: 3, seconds: 1 });
    expect(three).toMatchObject({ found: false, foundSeeds: 1, seeds: 3, runs: 7, seconds: 1 });
    expect(one).toMatchObject({ original: 3, shrunk: 2, handwritten: 4, ratio: 0.5 });
    const seen = { property: 'log-matching', times: 3, isOwn: false };
    expect(one).toMatchObject({ properties: [seen] });
    expect(status).toBe(1);
  });

  test('does not depend on the number of threads', async () => {
    const tables = await Promise.all(
      ['1', '2', '7'].map(async (jobs) =>
        (await runBenchmark(() => undefined, { jobs })).out.split('\n').sort(),
      ),
    );
    expect(tables[1]).toEqual(tables[0]);
    expect(tables[2]).toEqual(tables[0]);
  });

  test('omits the results of shrinking with --no-shrink', async () => {
    const orders: Order[] = [];
    const { out } = await runBenchmark((order) => void orders.push(order), { 'no-shrink': true });
    expect(orders.filter(({ kind }) => kind === 'shrink')).toEqual([]);
    expect(out).toMatch(/^one .* 3 +– +4 +–$/m);
  });

  test('fits into a narrow terminal', async () => {
    const host = hostWithBugs();
    const narrow = hostIn(host.folder, { terminal: true, columns: 80 });
    const { out } = await runBenchmark(() => undefined, {}, narrow);
    const table = out.split('\n').slice(0, 4);
    expect(Math.max(...table.map(({ length }) => length))).toBeLessThanOrEqual(80);
    expect(table[0]).toMatch(/^bug +found +runs/);
  });
});

describe('Ctrl-C', () => {
  test('prints the results so far, keeps the page and gives status 130', async () => {
    const host = hostWithBugs();
    let searches = 0;
    const story: Story = (order) => {
      if (order.kind !== 'search' || order.bug === null || order.bug.id === 'canary')
        return undefined;
      searches += 1;
      if (searches < 5) return undefined;
      host.interrupt();
      return missed(1);
    };
    const { status, out, err } = await runBenchmark(story, { jobs: '1', out: 'table.md' }, host);
    expect(status).toBe(130);
    expect(searches).toBe(5);
    // By id: one, three, two. The fifth search was under way and is not counted.
    expect(out).toMatch(/^one .* 3\/3 /m);
    expect(out).toMatch(/^three .* 1\/1 /m);
    expect(out).not.toMatch(/^two /m);
    expect(out).toMatchSnapshot();
    expect(err).toMatchInlineSnapshot(`
      "first a bug that cannot be missed, and the engine without any …
      table.md was not written, because some bugs were not searched for
      "
    `);
  });
});

describe('the arguments', () => {
  test.each<[what: string, typed: Typed]>([
    ['no threads', { jobs: '0' }],
    ['half a thread', { jobs: '0.5' }],
    ['a negative budget', { budget: '-3' }],
    ['no budget', { budget: '0' }],
    ['a budget in words', { budget: 'soon' }],
    ['no seeds', { seeds: '0' }],
    ['a seed that no replay id can hold', { seed: 'a b' }],
    ['a bug that is not there', { only: ['won'] }],
    ['a folder that is not there', { bugs: 'cages' }],
    ['a folder without bugs', { bugs: 'bugs/one' }],
    ['a page in no folder', { out: 'pages/table.md' }],
    ['a page without a name', { out: '' }],
  ])('%s is refused before the first search', async (_, typed) => {
    const orders: Order[] = [];
    const { status, err } = await runBenchmark((order) => void orders.push(order), typed);
    expect(err).toMatch(/^whitewater: /);
    expect(err).toMatchSnapshot();
    expect(status).toBe(2);
    expect(orders).toEqual([]);
  });

  test('--only searches for only the given bugs', async () => {
    const { out } = await runBenchmark(() => undefined, { only: ['two', 'one'] });
    expect(out).toMatchSnapshot();
    expect(out).not.toContain('three');
  });

  test('a bug.json with errors is reported, and the others are searched for', async () => {
    const bad = hostIn(
      folderWith({ 'bugs/four/bug.json': '{ "id": "for" }', 'bugs/five/readme.txt': '' }),
    );
    const { status, out } = await runBenchmark(() => undefined, {}, bad);
    expect(status).toBe(2);
    expect(out).toMatchSnapshot();
  });
});
