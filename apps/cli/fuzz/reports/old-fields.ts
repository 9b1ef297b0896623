// The deprecated fields that `fuzz --json` had in 0.1.0, by the `type` of their JSON line.

import { currentName, OLD_NAMES, RANDOM_FAULTS, type RandomFault } from '../../../../dsl/index.ts';
import type { FuzzOptions } from '../options.ts';

export const DEPRECATED_JSON_FIELDS = {
  campaign({ isDrawn, bug }: Pick<FuzzOptions, 'isDrawn' | 'bug'>): object {
    return { drawn: isDrawn, shownBug: bug ?? null };
  },
  coverage(faults: Partial<Record<RandomFault, number>>, missingKinds: readonly string[]): object {
    const counts = [...RANDOM_FAULTS, ...OLD_NAMES.keys()].flatMap((name) => {
      const fault = RANDOM_FAULTS.find((each) => each === currentName(name));
      return fault === undefined ? [] : [[name, faults[fault] ?? 0] as const];
    });
    return { kinds: Object.fromEntries(counts), missingKinds };
  },
  // Always 0, because a run now counts only after its determinism check.
  summary: { unaudited: 0 },
};
