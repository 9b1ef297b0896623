// Decides what counts as a catch. Nothing here starts a process.

import { type Finding, findingName } from '../../../sim/index.ts';

/** A test of the suite, or a random run. */
export type Trial =
  | { readonly scenario: string; readonly test: string }
  | { readonly seed: string; readonly run: number };

/** A failure that no known bug accepts. */
export interface Failure {
  readonly trial: Trial;
  /** Absent if the run reached a limit, or Whitewater failed. */
  readonly finding?: Finding | undefined;
  readonly message: string;
}

/** The versions before and after a fix. */
export interface Pair {
  /** The failures of the old version: first in the suite, then in the random runs. */
  failures(): AsyncIterable<Failure>;
  passesWhenFixed(trial: Trial): Promise<boolean>;
}

/** Called for a failure that is no catch. If it looks like a chosen bug, the fixed version has not passed either. */
export type OnOther = (failure: Failure, isSymptom: boolean) => void;

/**
 * Returns the first catch of each bug, and stops once all have one. `symptoms` has those of each bug, by its id.
 * Other failures do not end the search, and each kind of them is reported once.
 */
export async function search(
  pair: Pair,
  symptoms: ReadonlyMap<string, readonly string[]>,
  onOther: OnOther,
): Promise<Map<string, Failure>> {
  const catches = new Map<string, Failure>();
  const others = new Set<string>();
  for await (const failure of pair.failures()) {
    const symptom = symptomOf(failure);
    const id = [...symptoms].find(([, own]) => symptom !== undefined && own.includes(symptom))?.[0];
    if (id === undefined) {
      const other = symptom ?? failure.message;
      if (!others.has(other)) onOther(failure, false);
      others.add(other);
    } else if (catches.has(id)) continue;
    else if (await pair.passesWhenFixed(failure.trial)) catches.set(id, failure);
    else onOther(failure, true);
    if (catches.size === symptoms.size) break;
  }
  return catches;
}

/** The rule that broke, with its facts. A line that failed means nothing outside its file, so that is the file. */
export function symptomOf({ trial, finding }: Failure): string | undefined {
  if (finding === undefined) return undefined;
  const isFailedStatement = finding.property === 'statement' && 'scenario' in trial;
  return isFailedStatement ? trial.scenario : findingName(finding);
}

/** `elections/split-vote.raft`, or `run 1.47`. */
export function trialName(trial: Trial): string {
  return 'run' in trial ? `run ${trial.seed}.${trial.run}` : trial.scenario;
}
