// The deprecated fields that `zoo --json` had in 0.1.0.

import { falseAlarmsIn, type Row, type Totals } from './rows.ts';

export function oldRowFields({ properties, shrunk, original, trials }: Row): object {
  const hunts = trials.map((trial) => ({
    ...trial.catch,
    ...trial,
    found: trial.catch !== null,
    accusations: trial.falseAlarms.map(({ spec, ...rest }) => ({ seed: spec.seed, ...rest })),
    // An exception is now a find.
    breakdowns: 0,
  }));
  return { property: properties.at(0)?.property ?? null, lines: shrunk ?? original, hunts };
}

export function oldSummaryFields(rows: readonly Row[], { slowest, worstRatio }: Totals): object {
  return {
    slowest: slowest && { ...slowest, bug: slowest.id },
    worstRatio: worstRatio && { ...worstRatio, bug: worstRatio.id },
    broken: falseAlarmsIn(rows),
  };
}
