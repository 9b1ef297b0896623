// What an adapter reports of its library, and which faults the library is made to bear.

import { type Implementation, Unsupported } from './implementation.ts';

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

/** A way in which a test can leave a model. */
export type Departure = ExcludableFault | 'cluster-size';

/** Whether a library's model rules something out. `voters`: how many the cluster starts with. */
export function isOutside({ model }: Implementation, departure: Departure, voters = 0): boolean {
  if (departure === 'cluster-size') return model?.clusterSizes?.includes(voters) === false;
  return model?.excludes?.includes(departure) === true;
}

/** `a link delivers a message twice`. */
export function departureText({ model }: Implementation, departure: Departure): string {
  if (departure !== 'cluster-size') return EXCLUDABLE_FAULTS[departure];
  return `the number of voters at the start is not ${(model?.clusterSizes ?? []).join(' or ')}`;
}

/** A test that must stay within the library's model is about to leave it. Ends the test as skipped. */
export class OutsideModel extends Unsupported {
  readonly departure: Departure;

  constructor(about: Implementation, departure: Departure) {
    super(`its model rules out that ${departureText(about, departure)}`);
    this.departure = departure;
  }
}
