// Defects for tests of known lists, which cost no planting: the checks of the built-in Raft report made-up violations.

import { onTestFinished, vi } from 'vitest';
import { findRule } from '../../../sim/checks/catalogue.ts';
import { Checks } from '../../../sim/checks/checks.ts';
import type { World } from '../../../sim/index.ts';

/** The code of a rule, with the details of its violation. */
export type Injected = string | readonly [rule: string, ...details: string[]];

/** Until the test ends or injects another defect, each run violates these rules, in this order, by default in its second tick. */
export function inject(
  defect: (world: World) => readonly Injected[],
  isDue: (world: World) => boolean = ({ now }) => now === 2,
): void {
  const spy = vi.spyOn(Checks.prototype, 'tickEnded').mockImplementation(function (this: Checks) {
    const { world } = this as unknown as { world: World };
    if (!isDue(world)) return;
    for (const injected of defect(world)) {
      const [rule, ...details] = typeof injected === 'string' ? [injected] : injected;
      const { property = 'assertion' } = findRule(rule) ?? {};
      const words = { message: `${rule} is violated`, expected: '', observed: '' };
      const facts = rule === 'other-entry-applied' ? ['other-term'] : [];
      if (!world.halted)
        world.reportViolation({ property, rule, node: 0, facts, details, ...words });
    }
  });
  onTestFinished(() => spy.mockRestore());
}
