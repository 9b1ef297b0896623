// Every kind of fault and operation in random runs, each as one record. They are here because the language names
// them; `fuzz/` has the function that chooses the steps of each.

import { HOST_FAULTS } from './fault-records/hosts.ts';
import { OVERLAPPING_FAULTS } from './fault-records/overlapping.ts';
import type { FaultRecord } from './fault-records/record.ts';
import { FAULT_SEQUENCES } from './fault-records/sequences.ts';
import { SINGLE_FAULTS } from './fault-records/single.ts';

/**
 * A kind's position determines its random draws. Add new kinds only at the very end, so old seeds keep their
 * runs.
 */
const RECORDS = {
  ...SINGLE_FAULTS,
  ...FAULT_SEQUENCES,
  ...HOST_FAULTS,
  ...OVERLAPPING_FAULTS,
} as const;

/** A fault or an operation, by name. */
export type RandomFault = keyof typeof RECORDS;

export const FAULT_RECORDS: Readonly<Record<RandomFault, FaultRecord>> = RECORDS;

/** The names of all faults and operations. */
export const RANDOM_FAULTS = Object.keys(RECORDS) as readonly RandomFault[];

/** What each fault and each operation in random runs does. */
export const FAULT_HELP = Object.fromEntries(
  RANDOM_FAULTS.map((name) => [name, RECORDS[name].help]),
) as { readonly [Name in RandomFault]: (typeof RECORDS)[Name]['help'] };

/** The fewest nodes on which a fault has its effect. */
export function nodesNeededFor(fault: RandomFault): number {
  const { family, nodesMin } = FAULT_RECORDS[fault];
  return nodesMin ?? (family === 'network' ? 2 : 1);
}
