import { CHANGES } from './members/changes.ts';
import { READS } from './members/reads.ts';
import { REMOVALS } from './members/removals.ts';
import { SNAPSHOTS } from './members/snapshots.ts';
import { STEP_DOWNS } from './members/step-downs.ts';
import { TRANSFERS } from './members/transfers.ts';

export const MEMBERS = {
  ...CHANGES,
  ...READS,
  ...REMOVALS,
  ...SNAPSHOTS,
  ...STEP_DOWNS,
  ...TRANSFERS,
};
