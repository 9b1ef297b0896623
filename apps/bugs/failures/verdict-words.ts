// What reports say after checking whether a bug is fixed: which runs were made, or which command
// would decide.

import { counted } from '../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  type Replay,
  reproduceCommandLine,
  type TestTargetOptions,
  targetFlagsText,
} from '../../command-line/index.ts';
import type { RecheckCounts, RecheckNextStep } from './recheck.ts';

/**
 * Formats the runs that did not reproduce a bug, such as `not seen in its scenario on 11 seeds, or
 * in 180 runs with one more fault`.
 */
export function formatRecheckCounts(checked: RecheckCounts): string {
  const { scenarios, seeds, faults, edits, related, runs } = checked;
  const own = scenarios === 1 ? 'its scenario' : `its ${scenarios} scenarios`;
  const places = [
    `${own} on ${seeds} seeds`,
    ...(faults ? [`${counted(faults, 'run')} with one more fault`] : []),
    ...(edits ? [counted(edits, 'edited scenario')] : []),
    ...(related ? [`${counted(related, 'random run')} with related faults`] : []),
    ...(runs === undefined ? [] : [counted(runs, 'random run')]),
  ];
  const text = places
    .map(
      (place, at) => `${at === 0 ? 'not seen' : at < places.length - 1 ? ',' : ', or'} in ${place}`,
    )
    .join('');
  return faults === 0 ? `${text}; no run with one more fault got to its end` : text;
}

/**
 * The command that a report suggests to learn whether a bug is fixed. `replayOf` gives the file,
 * test and seed with which a scenario is run.
 */
export function commandForNextStep<Scenario>(
  next: RecheckNextStep<Scenario>,
  tested: TestTargetOptions,
  replayOf: (scenario: Scenario) => Omit<Replay, 'tested'>,
): string {
  const strict = { ...tested, failOn: undefined, waive: undefined, stage: undefined };
  if (next.kind === 'search') {
    const options = targetFlagsText({ ...strict, edition: undefined });
    return `${commandName()} ${next.search} --runs ${next.runs}${options}`;
  }
  const replay = replayOf(next.scenario);
  if (next.kind === 'more-faults')
    return `${commandName()} fuzz ${shellQuoted(replay.file)}${targetFlagsText(tested)}`;
  if (next.kind === 'saved') {
    // The command leaves out the list of known bugs, so that its report explains the failure. The
    // list stays if the run must first get past an earlier known bug.
    const { tolerated = [], failure } = next.result;
    const isAlone = tolerated.length + (failure === undefined ? 0 : 1) <= 1;
    return reproduceCommandLine({
      ...replay,
      tested: isAlone ? { ...tested, known: undefined } : tested,
    });
  }
  if (next.kind === 'all-checks') return reproduceCommandLine({ ...replay, tested: strict });
  return `${reproduceCommandLine({ ...replay, seed: next.seed ?? replay.seed, tested })} --trace`;
}

/**
 * Whether fuzz arguments from a file are safe to print as a command. A file must not be able to
 * make a user type anything else.
 */
export function areSafeFuzzArguments(search: string): boolean {
  return /^fuzz --edition [\d.]+ --profile [\w-]+$/.test(search);
}
