// Random runs draw only the faults that the implementation's fault model allows.

import { expect, test } from 'vitest';
import { TestRun } from '../../dsl/index.ts';
import { isInFaultModel } from '../../fuzz/generate/fault-kinds.ts';
import { statementOf } from '../../fuzz/generate/statements.ts';
import { isOutsideModelOrStage } from '../../fuzz/generate/within-model.ts';
import { CORE } from '../../sim/index.ts';
import { parse } from '../dsl/helpers.ts';

test.each([
  ['timing-faults', 'skewed-clocks'],
  ['disk-faults', 'full-disks'],
  ['clients', 'writes'],
] as const)('a fault model without %s has no %s', (excluded, fault) => {
  const about = { ...CORE.about, model: { excludes: [excluded] } };
  expect([CORE.about, about].map((one) => isInFaultModel(one, fault))).toEqual([true, false]);
});

test.each([
  ['timing-faults', 'pause 1', 'pauses'],
  ['disk-faults', 'disk 1 full', 'full-disks'],
  ['crashes', 'crash 1', 'crashes'],
] as const)(
  'without %s, a fault sequence leaves out `%s` unless `run random` names a kind of fault',
  (excluded, step, kind) => {
    const about = { ...CORE.about, model: { excludes: [excluded] } };
    const raft = { about, begin: () => ({ ...CORE, about }), end: () => undefined };
    const { world } = new TestRun(parse('cluster of 3\ntick').tests[0], { raft }).scope;
    const leftOut = (...words: string[]): string[] =>
      [step, 'isolate 1'].filter((line) => isOutsideModelOrStage(statementOf(line), world, words));
    expect([leftOut(), leftOut('everything')]).toEqual([[step], [step]]);
    expect([leftOut(kind), leftOut('network', kind)]).toEqual([[], []]);
  },
);
