// What an adapter lists in `added` changes no random run of an earlier edition.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort, RandomRun } from '../../fuzz/index.ts';
import type { EditionName } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';

const CAN = ['shutdown', 'write-errors', 'read-errors', 'late-write-errors', 'snapshot-errors'];
const GAINS = { can: CAN, settings: [{ name: 'kept', min: 1, max: 9, usual: 1 }] };
const ADDED = { ...GAINS, added: [...CAN, 'kept'].map((name) => ({ name, edition: '0.9' })) };
const KINDS = 'shutdowns, storage-errors, snapshot-errors, errors-under-load, other-options';

/** The built-in Raft as an adapter, which accepts shutdowns and storage errors. */
function adapterWith({ can = [], ...hello }: { can?: string[]; [field: string]: unknown }) {
  const create = () => {
    const answer = answerer();
    return (call: Call): unknown => {
      if (call.call === 'shutdown') return { shutDown: { open: 0 } };
      if (call.call === 'failStorage') return {};
      const given = answer(call) as { can: string[] };
      if (call.call !== 'hello') return given;
      const others = given.can.filter((one) => !CAN.includes(one));
      return { ...given, failOn: 'act', can: [...others, ...can], ...hello };
    };
  };
  return new Adapter(() => connectionTo(create));
}

function hashOf(raft: Adapter, text: string) {
  const [scenario] = parseFile('a.raft', text).tests;
  return runTest(scenario, { raft, random: createRandomPort() }).hash;
}

function plansOf(raft: Adapter, edition: EditionName): string[] {
  return ['1', '2', '3', '4'].map((seed) => {
    const spec = { seed, edition, profile: 'everything', overrides: { ticks: 10 } } as const;
    const run = new RandomRun(spec, { raft });
    while (!run.advance(1_000)) continue;
    return run.planText();
  });
}

slow.test(
  'random runs inject a fault that an adapter lists in `added` only from the listed edition on',
  () => {
    const [before, unlisted, listed] = [{}, GAINS, ADDED].map(adapterWith);
    const text = (edition: string) =>
      `edition ${edition}\ncluster of 3\nrun random 200 ticks with ${KINDS}\n`;
    expect(hashOf(unlisted, text('0.8'))).not.toBe(hashOf(before, text('0.8')));
    expect(hashOf(listed, text('0.8'))).toBe(hashOf(before, text('0.8')));
    expect(hashOf(listed, text('0.9'))).toBe(hashOf(unlisted, text('0.9')));
  },
);

slow.test(
  'random runs vary a setting that an adapter lists in `added` only from the listed edition on',
  () => {
    expect(plansOf(adapterWith(GAINS), '0.7').join()).toContain('setting kept');
    expect(plansOf(adapterWith(ADDED), '0.7')).toEqual(plansOf(adapterWith({}), '0.7'));
    expect(plansOf(adapterWith(ADDED), '0.9').join()).toContain('setting kept');
  },
);

test('a written scenario can use what an adapter lists in `added`, even in an earlier edition', () => {
  const text = 'edition 0.7\ncluster of 3 with setting kept 2\nshut down 0 cleanly\n';
  const [scenario] = parseFile('a.raft', text).tests;
  expect(runTest(scenario, { raft: adapterWith(ADDED) }).verdict).toBe('passed');
});

test.each([
  [{ added: [{ name: 'shutdown', edition: '0.9' }] }, '"shutdown" in `added`'],
  [{ added: [{ name: 'campaign', edition: '0.9' }] }, '"campaign" in `added`'],
  [{ ...GAINS, added: [{ name: 'kept', edition: 'new' }] }, 'in edition "new"'],
])('an invalid `added` list in `hello` is an adapter error: %#', (hello, message) => {
  expect(() => adapterWith(hello)).toThrow(message);
});
