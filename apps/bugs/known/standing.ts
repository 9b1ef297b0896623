// Decides, at the end of a command, which known bugs are fixed among those that their scenarios no
// longer reproduce.

import {
  type Finding,
  findingName,
  isRecognizableInAnyTest,
  matchesFinding,
} from '../../../sim/index.ts';
import type { RecheckNextStep } from '../failures/recheck.ts';
import { failurePatternOfCase, knownBugTitleOf } from './cases.ts';
import type { KnownBugCase, KnownBugEntry, KnownBugListFile } from './format.ts';
import type { FixedKnownBug, KnownBugSummary, UnresolvedKnownBug } from './summary.ts';
import type { KnownBugVerifier } from './verifier.ts';

export type KnownBugVerdicts = Required<Pick<KnownBugSummary, 'fixed' | 'unfixed' | 'undecided'>>;

/**
 * What the command's own runs say about the known bugs, apart from the reruns of their scenarios.
 */
interface KnownBugVerdictInputs {
  /** The failures of this command that no known bug has accepted. */
  readonly met: Iterable<Finding>;
  /** How many runs each known bug has accepted, by the bug's index in the list. */
  readonly runs: Readonly<Record<string, number>>;
  /**
   * The command to suggest for a bug that is not shown to be fixed. Undefined if the command needs
   * a scenario file that cannot be saved.
   */
  readonly commandOf: (next: RecheckNextStep<KnownBugCase>) => string | undefined;
}

/**
 * Sorts the rechecked known bugs into fixed, unfixed and undecided. A bug that seems fixed is
 * undecided if a new failure has its signature: the fix is incomplete, or another bug looks alike.
 * Either way, that failure is still reported as new.
 */
export function knownBugVerdictsOf(
  { findings }: KnownBugListFile,
  { answers, metWithFaults }: KnownBugVerifier,
  { met, runs, commandOf }: KnownBugVerdictInputs,
): KnownBugVerdicts {
  const counting = findings.filter((_, entry) => answers.get(entry)?.answer !== 'fixed');
  const failures = [...met];
  const [fixed, unfixed, undecided]: [FixedKnownBug[], UnresolvedKnownBug[], UnresolvedKnownBug[]] =
    [[], [], []];
  for (const [entry, listed] of findings.entries()) {
    const [found, reason] = [answers.get(entry), knownBugTitleOf(listed)];
    const open = (why: string, next?: RecheckNextStep<KnownBugCase>): UnresolvedKnownBug => {
      const command = next && commandOf(next);
      return { entry, reason, why, ...(command !== undefined && { command }) };
    };
    if (found?.answer === 'cannot-tell' && !(entry in runs))
      undecided.push(open(found.reason, found.next));
    if (found?.answer === 'still-fails' && found.shown !== undefined) {
      const { scenario, result, seed, variant } = found.shown;
      const how = variant?.fault ?? (seed && `seed ${seed}`);
      const saved = variant && ({ kind: 'saved', scenario, text: variant.text, result } as const);
      if (how) unfixed.push(open(`${scenario.scenario} still shows it with ${how}`, saved));
    }
    if (found?.answer !== 'fixed') continue;
    const faulted = metWithFaults.get(entry);
    const isOwn =
      faulted && !counting.some((other) => knownBugHasSignatureOf(other, faulted.finding));
    const alike = isOwn
      ? faulted.finding
      : failures.find((one) => knownBugHasSignatureOf(listed, one));
    const { checked } = found;
    if (alike === undefined)
      fixed.push({ entry, reason, cases: listed.cases.length, remaining: 0, checked });
    else {
      const why = `its scenarios pass, but another run fails by ${findingName(alike)}`;
      undecided.push(
        open(why, { kind: 'more-faults', scenario: isOwn ? faulted.scenario : listed.cases[0] }),
      );
    }
  }
  return { fixed, unfixed, undecided };
}

/**
 * The fixed and the undecided known bugs over all shards of a fuzz session, since each shard has
 * seen only its own runs. `command` is suggested for the undecided bugs.
 */
export function knownBugVerdictsOfShards(
  parts: readonly KnownBugSummary[],
  runs: Readonly<Record<string, number>>,
  command: string,
): Pick<KnownBugSummary, 'fixed' | 'undecided'> {
  const doubts = new Map(
    parts.flatMap((part) => part.undecided ?? []).map((one) => [one.entry, { ...one, command }]),
  );
  if (doubts.size === 0) return {};
  const undecided = [...doubts.values()].filter(({ entry }) => !(entry in runs));
  return {
    fixed: (parts[0].fixed ?? []).filter(({ entry }) => !doubts.has(entry)),
    undecided: undecided.toSorted((one, other) => one.entry - other.entry),
  };
}

function knownBugHasSignatureOf({ cases }: KnownBugEntry, failure: Finding): boolean {
  const patterns = cases.map(failurePatternOfCase).filter(isRecognizableInAnyTest);
  return patterns.some((pattern) => matchesFinding({ ...pattern, after: [] }, failure));
}
