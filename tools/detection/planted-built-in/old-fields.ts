// The deprecated fields that `zoo --json` had in 0.1.0.

import type { RunFailure } from '../../../fuzz/index.ts';
import { falseAlarmsIn, type Row, type Totals } from './rows.ts';
import type { Catch, Trial } from './trial.ts';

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

/** A search as any version wrote it. In 0.1.0, the fields of its catch stood beside its own. */
export type StoredTrial = Omit<Trial, 'catch' | 'falseAlarms'> &
  Partial<Trial> & {
    readonly found?: boolean;
    readonly accusations?: readonly (Omit<RunFailure, 'spec'> & { readonly seed: string })[];
  };

export function trialOf(stored: StoredTrial): Trial {
  const { seed, reason, runs, ticks, seconds, found, accusations = [], ...rest } = stored;
  const falseAlarms =
    stored.falseAlarms ??
    accusations.map(({ seed, ...failure }): RunFailure => ({
      ...failure,
      spec: { seed, profile: 'everything', overrides: {} },
    }));
  const caught = stored.catch ?? (found === true ? (rest as Catch) : null);
  return { seed, reason, runs, ticks, seconds, catch: caught, falseAlarms };
}
