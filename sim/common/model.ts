// What an adapter reports of its library, and which faults the library is made to bear.

import type { Implementation } from './implementation.ts';

/** What an adapter can report beyond a black box. `messages` and `writes` each need `status`. */
export const REPORTS = ['status', 'messages', 'writes'] as const;

export type Report = (typeof REPORTS)[number];

export function isReported({ reports }: Implementation, report: Report): boolean {
  return reports?.has(report) ?? true;
}

/** Faults that a library may declare to be outside its model. */
export const EXCLUDABLE_FAULTS = {
  reordering: 'a link delivers messages out of order',
  duplication: 'a link delivers a message twice',
  'mixed-options': 'nodes of one cluster have different options',
} as const;

export type ExcludableFault = keyof typeof EXCLUDABLE_FAULTS;

/** It limits what random runs and the suite do, and never the rules. */
export interface FaultModel {
  readonly excludes?: readonly ExcludableFault[];
  /** The numbers of voters with which a cluster may start. Default: all. */
  readonly clusterSizes?: readonly number[];
}
