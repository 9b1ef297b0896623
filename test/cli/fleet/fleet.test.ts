// What a fleet decides without Redis. `bash .ci/run queue` has the rest.

import { expect, test } from 'vitest';
import { QueueExecutor } from '../../../apps/cli/fuzz/queue-executor.ts';
import {
  type Job,
  type SharedJobFields,
  whyJobIsRefused,
  whyJobResultIsInvalid,
} from '../../../apps/cli/shared/fuzzing/queue/jobs.ts';
import { makeRuns } from '../../../apps/cli/shared/fuzzing/runs.ts';
import type { RunRange, RunRangeSummary } from '../../../apps/cli/shared/session/schemas.ts';
import { joinedSummaries } from '../../../apps/cli/shared/fuzzing/summary.ts';
import { EMPTY_TOTALS } from '../../../apps/cli/shared/session/totals.ts';
import { RedisAddress } from '../../../apps/system/queue/address.ts';
import type { JobOutcome } from '../../../apps/system/queue/dispatcher.ts';
import { folderWith, whitewater } from '../surroundings.ts';

const HEAD: SharedJobFields = {
  ...{ version: 1, bail: false, patterns: [] },
  identity: { version: '0.6.0', name: 'the core', checksum: '0123abcd' },
  campaign: {
    ...{ version: '0.6.0', edition: '0.6', seed: '1', profile: 'everything', overrides: {} },
    ...{ coverage: false, audit: false, bug: null },
  },
};
const JOB = { ...HEAD, range: { from: 4, to: 8 } };

const resultFor = ({ from, to }: RunRange) => ({
  version: 1,
  summary: { totals: { ...EMPTY_TOTALS, runs: to - from }, different: [] },
});

/** A fleet that takes all jobs at once, and dies with all of them if one has a poisoned run. */
async function sessionWith(runs: number, poisoned: readonly number[]) {
  let taken: { range: RunRange; resolve: (outcome: JobOutcome) => void }[] = [];
  let widest = 0;
  const work = (): void => {
    const isDead = taken.some(({ range }) =>
      poisoned.some((at) => at >= range.from && at < range.to),
    );
    widest = Math.max(widest, taken.length);
    for (const { range, resolve } of taken)
      resolve(isDead ? { kind: 'stalled' } : { kind: 'answer', answer: resultFor(range) });
    taken = [];
  };
  const ask = (_id: string, job: object): Promise<JobOutcome> =>
    new Promise((resolve) => {
      if (taken.push({ range: (job as typeof JOB).range, resolve }) === 1) setImmediate(work);
    });
  const executor = new QueueExecutor(
    { ask, withdraw: () => undefined, workers: new Map() },
    HEAD,
    'a',
  );
  let sum: RunRangeSummary = { totals: EMPTY_TOTALS, different: [] };
  const { signal } = new AbortController();
  const order = { executor, signal, bail: false, totals: () => sum.totals, isOver: () => false };
  await makeRuns(
    { ...order, range: { from: 0, to: runs } },
    (made) => (sum = joinedSummaries(sum, made)),
  );
  return { ...sum.totals, widest };
}

test('a worker refuses a job for other sources, or for unknown ones', () => {
  const refuses = (theirs?: string, own?: string): boolean =>
    whyJobIsRefused({ ...JOB, sources: theirs }, HEAD.identity, own) !== undefined;
  expect([refuses('a', 'b'), refuses('a'), refuses(undefined, 'b')]).not.toContain(false);
  expect([refuses('a', 'a'), refuses()]).not.toContain(true);
});

test('only a bounded window of jobs is handed out, however many runs there are', async () => {
  expect(await sessionWith(50_000, [])).toMatchObject({ runs: 50_000, failed: 0, widest: 16 });
});

test('runs that die together with a poisoned one are not blamed', async () => {
  expect(await sessionWith(600, [0, 300, 301, 599])).toMatchObject({ runs: 600, failed: 4 });
  const { bugs } = await sessionWith(600, [300]);
  expect(bugs).toMatchObject([{ runs: 1, first: { index: 300 } }]);
});

test.each<[object]>([
  [{ version: 2 }],
  [{ adapter: './program' }],
  [{ campaign: { ...HEAD.campaign, bug: '/tmp/bug' } }],
  [{ campaign: { ...HEAD.campaign, overrides: { ticks: 1e9 } } }],
  [{ identity: { ...HEAD.identity, version: '0.5.0' } }],
  [{ identity: { ...HEAD.identity, checksum: 'ffffffff' } }],
  [{ range: { from: 0, to: 1e6 } }],
  [{ shrink: { text: '', runs: 1 } }],
])('a worker refuses a job with %j', (change) => {
  expect(whyJobIsRefused(JOB, HEAD.identity)).toBeUndefined();
  expect(whyJobIsRefused({ ...JOB, ...change }, HEAD.identity)).toMatchSnapshot();
});

test('a result must be that of its job', () => {
  const shrink: Job = { ...HEAD, shrink: { text: '', runs: 1 } };
  expect(whyJobResultIsInvalid(resultFor(JOB.range), JOB)).toBeUndefined();
  expect(whyJobResultIsInvalid(resultFor({ from: 4, to: 7 }), JOB)).toMatchInlineSnapshot(
    `"it has 3 runs instead of 4"`,
  );
  expect(whyJobResultIsInvalid(null, JOB)).toMatchInlineSnapshot(`"all of it: expected object"`);
  expect(whyJobResultIsInvalid({ version: 1, text: '', file: 'x' }, shrink)).toMatchInlineSnapshot(
    `"file: unexpected property"`,
  );
});

test('an address has all parts of its URL, and shows no password', () => {
  const address = new RedisAddress('rediss://me:p%2Fw@queue.example:7000/2');
  expect(address.options()).toEqual({
    ...{ host: 'queue.example', port: 7000, db: 2, username: 'me', password: 'p/w' },
    tls: { servername: 'queue.example' },
  });
  expect(JSON.stringify(address)).toBe('{"shown":"rediss://queue.example:7000/2","again":true}');
  expect(new RedisAddress('redis://[::1]').options()).toEqual({ host: '::1', port: 6379, db: 0 });
});

test.each([
  'fuzz --queue',
  'worker',
  'fuzz --queue queue.example:6379',
  'fuzz --queue redis://:sec/ret@queue.example',
  'worker --queue redis://queue.example?password=sec',
  'fuzz --queu=redis://:sec@queue.example',
  'fuzz --queue --jobs 2',
  'fuzz --queue --shard 1/2',
  'fuzz --queue-timeout 5',
])('%s is refused', async (line) => {
  const { status, err } = await whitewater(folderWith({}), line.split(' '));
  expect(status).toBe(2);
  expect(err).toMatchSnapshot();
  expect(err).not.toMatch(/[:=]sec/);
});
