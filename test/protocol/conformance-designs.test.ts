// The conformance checks assume no design of a library, and only what its adapter declares to report.

import { describe, expect, test } from 'vitest';
import { checkPlantedFault } from '../../apps/cli/check-adapter/planted-fault.ts';
import { diskAfter, EMPTY_DISK } from '../../sim/protocol/conformance/node.ts';
import {
  type AdapterOutput,
  type Call,
  checkConformance,
  type ConformanceResult,
  connectionTo,
  type HelloAnswer,
  type TickAnswer,
} from '../../sim/protocol/index.ts';
import type { AdapterMessage, Status } from '../../sim/protocol/messages.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { type Answer, answering, type Mistake, starting } from './mistakes.ts';

type Reports = NonNullable<HelloAnswer['reports']>;

function resultsOf(design: string, changes: readonly Mistake[], grep = ''): ConformanceResult[] {
  const create = () =>
    changes.reduce((inner, change) => change(inner), createDesign(design) as Answer);
  return [...checkConformance(connectionTo(create), grep)];
}

function failuresIn(results: readonly ConformanceResult[]): string[] {
  return results.flatMap(({ name, answered }) => (answered ? [`${name}: ${answered}`] : []));
}

function greeting(fields: Partial<HelloAnswer>): Mistake {
  return (answer) => (call) =>
    call.call === 'hello'
      ? { ...(answer(call) as object), failOn: 'act', ...fields }
      : answer(call);
}

/** Like `answering`, with the number of the node also for ticks. */
function forEachNode(change: (output: AdapterOutput, node: number, call: Call) => void): Mistake {
  return answering((output, call) => {
    const { node } = { ...call, ...output } as { node: number };
    change(output, node, call);
  });
}

/** Leaves out of the answers what `reports` does not have. */
function reporting(reports: Reports): Mistake {
  return (answer) => {
    const nodes = new Map<number, { disk: typeof EMPTY_DISK; status?: Status | undefined }>();
    const hasLog = reports.includes('writes');
    const reduced = forEachNode((output, number) => {
      const node = nodes.get(number)!;
      delete output.status?.members;
      node.status = output.status ?? node.status;
      if (!reports.includes('status')) delete output.status;
      if (output.messages && !reports.includes('messages'))
        output.messages = output.messages.map(({ to, body }) => ({
          kind: 'other',
          term: 0,
          to,
          body,
        }));
      if (hasLog) return;
      output.applied = (output.committed ?? []).flatMap(({ kind, data }) => (kind ? [] : [data!]));
      delete output.committed;
      if (output.write === undefined) return;
      node.disk = diskAfter(node.disk, output.write, node.status!);
      output.write = { state: JSON.stringify(node.disk) };
    })(greeting({ reports, can: [] })(answer));
    return (call) => {
      if (call.call !== 'start' || hasLog) {
        if (call.call === 'start') nodes.set(call.node, { disk: EMPTY_DISK });
        return reduced(call);
      }
      const { state, ...start } = call;
      const disk = state === undefined ? EMPTY_DISK : (JSON.parse(state) as typeof EMPTY_DISK);
      nodes.set(call.node, { disk });
      const { term, vote, commit, entries } = disk;
      return reduced({ ...start, term, vote, commit, entries: [...entries] });
    };
  };
}

const STEPS: readonly Reports[] = [[], ['status'], ['status', 'messages'], ['status', 'writes']];

describe.each(sampleOf(STEPS, 1, 'long').map((reports) => [reports]))(
  'conformance checks with the reports %j',
  (reports) => {
    test('pass a correct adapter, and skip no check for a report that it gives', () => {
      const results = resultsOf('blocking', [reporting(reports)], sweep('', 'a re', 'long'));
      expect(failuresIn(results)).toEqual([]);
      expect(results.find(({ name }) => name === 'a restart')?.outcome).toBe('passed');
      const unreported = results.flatMap((result) => result.unreported ?? []);
      expect(unreported.filter((report) => reports.includes(report))).toEqual([]);
    });

    test('fail an adapter that ignores its stored log at a restart', () => {
      const forgetful = starting(() => ({ entries: [], commit: 0 }));
      const [{ outcome }] = resultsOf(
        'blocking',
        [forgetful, reporting(reports)],
        'a restart',
      ).slice(-1);
      expect(outcome).toBe('failed');
    });
  },
);

test.each([
  ['status', [], 'a node starts'],
  ['messages', ['status'], 'reports: messages'],
  ['writes', ['status'], 'reports: writes'],
] as const)(
  'an adapter that declares the report %s but never gives it is advised to remove the declaration',
  (report, given, name) => {
    const silent = answering((output) => delete output.applied);
    const declared = greeting({ reports: ['status', report] });
    const [{ advice }] = resultsOf('blocking', [reporting([...given]), silent, declared], name);
    expect(advice).toContain(`\`reports\` without \`${report}\``);
  },
);

test('an error in the adapter’s own code is not blamed on the library', () => {
  const broken: Mistake = (answer) => (call) =>
    call.call === 'step' ? { adapterError: 'x is undefined at adapter.js:7' } : answer(call);
  const [{ answered }] = resultsOf('paper', [broken, greeting({})], 'commands');
  expect(answered).toMatch(/adapter’s own code.*adapter\.js:7/);
});

test('conformance checks are skipped if the fault model excludes them or their rule is waived', () => {
  const model = greeting({
    model: { excludes: ['duplication'], clusterSizes: [5, 7] },
    waivers: [{ rule: 'times-out-early', reason: 'elections are safe at any time' }],
  });
  const resultOf = (name: string) => resultsOf('paper', [model], name)[0];
  expect(resultOf('arrive twice')).toMatchObject({ outcome: 'skipped', excluded: 'duplication' });
  expect(resultOf('commitQuorum')).toMatchObject({ outcome: 'skipped', excluded: '4 voters' });
  expect(resultOf('quiet ticks')).toMatchObject({ outcome: 'skipped', waived: 'times-out-early' });
  const { outcome, exchanges } = resultOf('a lost write');
  expect(outcome).toBe('passed');
  expect(exchanges[0].call).toMatchObject({ members: { voters: [0, 1, 2, 3, 4] } });
});

test('a status that shows a deposed leader in the new term fails the check', () => {
  const roles = new Map<number, Status>();
  const owed = new Map<number, Status>();
  const storesTermFirst = forEachNode((output, node, { call }) => {
    const before = roles.get(node);
    const status = output.status;
    if (call === 'written' && owed.has(node)) output.status ??= owed.get(node)!;
    if (call === 'written') owed.delete(node);
    if (status === undefined) return;
    roles.set(node, status);
    if (before?.role !== 'leader' || status.term === before.term || !output.write) return;
    owed.set(node, status);
    output.status = { ...status, role: 'leader' };
  });
  const [result] = resultsOf('blocking', [storesTermFirst], 'during a write');
  expect(result.outcome).toBe('failed');
  expect(result.answered).toMatch(/leads term \d+ while it stored that term/);
});

/** A follower asks its leader in every tick, and a leader answers only those that have asked. */
const pulling: Mistake = (answer) => {
  const nodes = new Map<number, { id: number; leader: number; askers: Set<number> }>();
  const pulled = forEachNode((output, number, { call }) => {
    const node = nodes.get(number)!;
    node.leader = output.status?.leader ?? node.leader;
    const isAnswer = ({ kind, to }: AdapterMessage) =>
      kind !== 'append-request' || node.askers.delete(to);
    output.messages = output.messages?.filter(isAnswer) ?? [];
    if (call === 'tick' && node.leader >= 0 && node.leader !== node.id)
      output.messages.push({ kind: 'other', term: 0, to: node.leader, body: node.id });
  })((call) => {
    if (call.call !== 'tick') return answer(call);
    const { outputs = [] } = answer({ ...call, count: 1 }) as TickAnswer;
    const all = call.nodes.map((node) => outputs.find((one) => one.node === node) ?? { node });
    return { ticks: 1, outputs: all };
  });
  return (call) => {
    if (call.call === 'start')
      nodes.set(call.node, { id: call.id, leader: -1, askers: new Set([0, 1, 2]) });
    if (call.call !== 'step' || typeof call.body !== 'number') return pulled(call);
    nodes.get(call.node)!.askers.add(call.body);
    return {};
  };
};

slow.test(
  'a library whose followers pull entries passes the conformance check of `rpcTimeout`',
  () => {
    const results = resultsOf('always-pre-vote', [pulling], 'rpcTimeout');
    expect(results).toMatchObject([{ outcome: 'passed' }]);
  },
);

test('a node that campaigns right after a restart passes the conformance check "a lost write"', () => {
  const hasty: Mistake = (answer) => (call) => {
    const output = answer(call);
    if (call.call === 'start' && call.term > 0)
      answer({ call: 'timeout', node: call.node, ticks: 0 });
    return output;
  };
  expect(failuresIn(resultsOf('no-no-op', [hasty], 'a lost write'))).toEqual([]);
});

slow.test(
  'the conformance checks’ planted fault is also detected if configurations take effect on commit',
  () => {
    const needsCommit = starting(({ term, commit }) =>
      term > 1 && commit === 0 ? { entries: [], joins: true } : {},
    );
    const { outcome } = checkPlantedFault(() =>
      connectionTo(() => needsCommit(createDesign('first-entry'))),
    );
    expect(outcome).toBe('passed');
  },
);

slow.test(
  'a broken prerequisite fails the first conformance check that needs it, and skips the others',
  () => {
    const appliesNothing = answering((output) => delete output.committed);
    const [first, ...others] = resultsOf('no-no-op', [appliesNothing]).filter(
      ({ required, waitsFor }) => waitsFor ?? required.startsWith('this check needs'),
    );
    expect(first.outcome).toBe('failed');
    expect(new Set(others.map(({ outcome }) => outcome))).toEqual(new Set(['skipped']));
  },
);
