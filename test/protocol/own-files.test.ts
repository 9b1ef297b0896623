// What the host does for a library that keeps its own files.

import { expect, test } from 'vitest';
import { conformanceSummaryOf } from '../../apps/cli/check-adapter/conformance-summary.ts';
import { adapterNextStepLine } from '../../apps/cli/shared/report/account.ts';
import type { TestOutcome } from '../../apps/cli/shared/report/reporter.ts';
import { suiteTopicAndFileOf, SuiteScore } from '../../apps/cli/shared/suite/score.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { addableReports, OutsideModel } from '../../sim/common/declared/model.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { PLAIN } from '../../sim/view/index.ts';
import { slow } from '../setup/tier.ts';

const ABOUT = { protocol: 5, name: 'files', version: '1', reports: [], can: [], options: [] };

/** Each node writes `before` as it starts, and `after` in its tenth tick. `starts` gets the states. */
function writer(hello: object, starts: (string | undefined)[] = [], partialState?: string) {
  const create = () => {
    let ticks = 0;
    return (call: Call): object => {
      if (call.call === 'hello') return { ...ABOUT, ...hello };
      if (call.call === 'start') {
        starts.push(call.state);
        return call.state === undefined ? { write: { state: 'before' } } : {};
      }
      if (call.call !== 'tick') return {};
      const write: AdapterOutput['write'] = {
        state: 'after',
        ...(partialState && { partialState }),
      };
      return { ticks: 1, outputs: ++ticks === 10 ? [{ node: call.nodes[0], write }] : [] };
    };
  };
  return new Adapter(() => connectionTo(create));
}

function run(raft: Adapter, lines: string) {
  const text = `cluster of 1\nno convergence\ntick 2\n${lines.replaceAll('; ', '\n')}\nrestart 0\n`;
  return runTest(parseFile('a.raft', text).tests[0], { raft });
}

const UNSEEN = { unseenSyncs: 'RocksDB' };

test.each([
  ['crash 0 before next sync; tick 20', 'torn', 'torn'],
  ['disk 0 full; tick 20; crash 0', 'torn', 'torn'],
  ['disk 0 full; tick 20; crash 0', undefined, 'before'],
  ['tick 20; crash 0', 'torn', 'after'],
  ['crash 0', 'torn', 'before'],
])(
  'after `%s`, a node whose write has the `partialState` %s restarts with the state %s',
  (lines, partialState, left) => {
    const starts: string[] = [];
    expect(run(writer({}, starts, partialState), lines).verdict).toBe('passed');
    expect(starts.at(-1)).toBe(left);
  },
);

test.each(['crash 0 before next sync; tick 20', 'disk 0 full; tick 20; crash 0'])(
  'with `unseenSyncs`, `%s` loses no write, and durability is reported as not checked',
  (lines) => {
    const starts: string[] = [];
    const { verdict, gaps } = run(writer(UNSEEN, starts), lines);
    expect([verdict, starts]).toEqual(['passed', [undefined, 'after']]);
    expect(gaps).toContainEqual(
      expect.objectContaining({ kind: 'unchecked', code: 'durability/unseen-syncs' }),
    );
  },
);

test('declaring `unseenSyncs` excludes disk faults from the fault model', () => {
  const { model } = writer({ ...UNSEEN, model: { excludes: ['reordering'] } }).about;
  expect(model?.excludes).toEqual(['reordering', 'disk-faults']);
});

test.each([
  [{ ...UNSEEN, reports: ['status', 'writes'] }, 'leave out one of them'],
  [{ unseenSyncs: ' ' }, 'an empty `unseenSyncs`'],
])('an invalid declaration of `unseenSyncs` is an adapter error: %#', (hello, message) => {
  expect(() => writer(hello)).toThrow(message);
});

slow.test.each([
  [3_000, undefined],
  [Infinity, 'Too many writes in a row'],
])('with unseen syncs, %d writes in a row give the failure %s', (count, headline) => {
  let written = 0;
  const answer = ({ call }: Call): object => {
    if (call === 'hello') return { ...ABOUT, ...UNSEEN };
    if (call === 'tick') return { ticks: 1 };
    const writes = call === 'start' || (call === 'written' && ++written < count);
    return writes ? { write: { state: `${written}` } } : {};
  };
  const { failure } = run(new Adapter(() => connectionTo(() => answer)), 'crash 0');
  expect(failure?.headline ?? failure?.message).toBe(headline);
  expect(written).toBeGreaterThanOrEqual(3_000);
});

test('an adapter with `unseenSyncs` is not advised to add `reports` that it cannot provide', () => {
  const store = writer({ ...UNSEEN, reports: ['status'] });
  const server = writer({ unseenSyncs: "the node's own files", reports: ['status'] });
  expect([addableReports(store.about), addableReports(server.about)]).toEqual([['messages'], []]);
  expect(run(server, 'check 0.log is []').skipped?.reason).toMatchInlineSnapshot(
    `"its adapter declares no \`reads\`, and so no view of the node"`,
  );
  expect(adapterNextStepLine({ report: 'messages', rules: 8, tests: 0 })).toMatch(/8 rules$/);
});

test.each([
  [{}, ['needs-writes']],
  [UNSEEN, []],
])('the suite advises reporting writes only without `unseenSyncs`: %j gives %j', (hello, codes) => {
  const raft = writer({ ...hello, reports: ['status'] });
  const [one] = parseFile('a.raft', 'cluster of 1\ncheck 0.log is []\n').tests;
  const score = new SuiteScore(raft.about);
  score.count(one, suiteTopicAndFileOf(one, '.'), {
    result: runTest(one, { raft }),
  } as TestOutcome);
  expect(score.summary().lacks.map(({ code }) => code)).toEqual(codes);
  expect(score.summary().topics).toMatchObject([{ skipped: 1 }]);
});

test('the reason for skipping disk faults names the unseen syncs, not the fault model', () => {
  const { about } = writer(UNSEEN);
  expect(new OutsideModel(about, 'disk-faults').message).toMatchInlineSnapshot(
    `"its adapter does not see the syncs of RocksDB, which rules out that a disk or a state machine is slow, fails or loses data"`,
  );
  const check = { name: '', required: '', section: 'nodes', exchanges: [] } as const;
  const skipped = { ...check, outcome: 'skipped', excluded: 'disk-faults' } as const;
  expect(conformanceSummaryOf([skipped], about, PLAIN)).toMatchInlineSnapshot(
    `"0 passed, 1 skipped, because the adapter does not see the syncs of RocksDB"`,
  );
});
