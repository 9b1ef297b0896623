// Random runs draw only the faults that the implementation's fault model allows.

import { expect, test } from 'vitest';
import { isInFaultModel } from '../../fuzz/generate/fault-kinds.ts';
import { CORE } from '../../sim/index.ts';

test.each([
  ['timing-faults', 'skewed-clocks'],
  ['disk-faults', 'full-disks'],
  ['clients', 'writes'],
] as const)('a fault model without %s has no %s', (excluded, fault) => {
  const about = { ...CORE.about, model: { excludes: [excluded] } };
  expect([CORE.about, about].map((one) => isInFaultModel(one, fault))).toEqual([true, false]);
});
