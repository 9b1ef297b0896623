// Runs scenarios with unusual settings on the core. It has no known bug, so every failure is either
// a false alarm or a discovery.

import { parseFile, recordingText, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { oddScenario } from './odd-settings.ts';

/** How one run ended. */
export interface OddRun {
  readonly number: number;
  /** The codes of what the run did not test. */
  readonly unchecked: readonly string[];
  /** The failure, and a scenario that reproduces it; null if the run passed. */
  readonly alarm: { readonly message: string; readonly plan: string } | null;
}

/** Makes the run with this number. Errors: throws if its scenario is not valid. */
export function oddRun(number: number): OddRun {
  const { text, overrides } = oddScenario(number);
  const { tests, diagnostics } = parseFile(`run ${number}`, text, { read: () => undefined });
  const [test] = tests;
  if (test === undefined) throw new Error(`run ${number}: ${diagnostics[0].message}\n${text}`);
  const run = new TestRun(test, { random: createRandomPort(overrides), record: true });
  while (!run.advance(1000));
  const { verdict, failure, gaps = [] } = run.result();
  const unchecked = gaps.map(({ code }) => code);
  if (failure === undefined) return { number, unchecked, alarm: null };
  const message = `${verdict}: ${failure.message} (${failure.observed})`;
  return { number, unchecked, alarm: { message, plan: recordingText(test, run.recording, {}) } };
}
