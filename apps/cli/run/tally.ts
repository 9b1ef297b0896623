// Counts the results of a run, and derives the exit status.

import type { Verdict } from '../../../dsl/index.ts';
import {
  allCases,
  reachableCasesOn,
  CORE,
  suggestNextReport,
  type AdapterReport,
  type RuleCounts,
  type RuleCoverage,
  ruleCoverage,
  rulesOff,
  type Stage,
  type StageSuggestion,
} from '../../../sim/index.ts';
import { type Replay, usedWaivers } from '../../../sim/view/index.ts';
import { EXIT, type ExitStatus } from '../../system/exit.ts';
import type { Host } from '../../system/host.ts';
import {
  type Account,
  type CountedGap,
  countedGaps,
  countedWaivers,
  joinedGaps,
  joinedWaivers,
} from '../report/account.ts';
import { isUndecided } from '../report/inconclusive.ts';
import {
  isAccepted,
  type RunSummary,
  type CaseCoverage,
  type TestOutcome,
} from '../report/reporter.ts';
import { unrefuted } from '../report/suggested-stage.ts';
import {
  type CountedWarning,
  countedWarnings,
  joinedWarnings,
  shownWarning,
} from '../report/warnings.ts';

/** Counts while a run goes on. */
export class Tally {
  readonly verdicts: Record<Verdict, number> = {
    passed: 0,
    failed: 0,
    violated: 0,
    stalled: 0,
    broken: 0,
    skipped: 0,
    interrupted: 0,
  };
  readonly updated = new Set<string>();
  /** By entry of the known bugs: the runs that showed it. */
  readonly seen: Record<number, number> = {};
  private gaps: readonly CountedGap[] = [];
  private waived: RuleCounts['waived'] = {};
  private warnings: readonly (CountedWarning & { readonly replay: Replay })[] = [];
  /** Runs that were not skipped. */
  private runs = 0;
  private accepted = 0;
  /** Of all runs. A test can have a stage of its own. */
  private readonly stages = new Set<Stage | undefined>();
  /** The cases of the protocol that any run was in. */
  private readonly cases = new Set<string>();
  private readonly suggestions: StageSuggestion[] = [];
  /** Whether any run applied a write. */
  appliedWrite = false;
  /** By report: the skipped tests that need only that. */
  private readonly unlocked: Partial<Record<AdapterReport, number>> = {};
  /** Tests of the suite that are inconclusive, and do not fail by that. */
  inconclusive = 0;
  badFiles = 0;
  different = 0;
  notRun = 0;
  filesNotReached = 0;
  /** Whether a test broke by a mistake of ours rather than by a limit. */
  private ours = false;
  private readonly now: () => number;
  private readonly started: number;

  /** `now`: milliseconds, to say how long the run took. */
  constructor({ now }: Pick<Host, 'now'>) {
    this.now = now;
    this.started = now();
  }

  /** Counts one run of a test, which has several with `--seeds`. */
  countRun({ result, known, replay }: TestOutcome): void {
    const warnings = countedWarnings(result, this.runs).map((one) => ({ ...one, replay }));
    if (warnings.length > 0) this.warnings = joinedWarnings([...this.warnings, ...warnings]);
    this.gaps = joinedGaps(this.gaps, countedGaps(result));
    this.waived = joinedWaivers(this.waived, countedWaivers(result));
    if (result.skipped === undefined) this.runs += 1;
    this.stages.add(result.stage);
    for (const id of Object.keys(result.coverage?.cases ?? {})) this.cases.add(id);
    if (result.failure?.suggestedStage) this.suggestions.push(result.failure.suggestedStage);
    this.appliedWrite ||= result.appliedWrite === true;
    for (const entry of known?.entries ?? []) this.seen[entry] = (this.seen[entry] ?? 0) + 1;
  }

  count(outcome: TestOutcome): void {
    const { result, difference } = outcome;
    const step = result.skipped?.runsWith;
    if (step !== undefined) this.unlocked[step] = (this.unlocked[step] ?? 0) + 1;
    if (isAccepted(outcome)) {
      this.accepted += 1;
      return;
    }
    if (isUndecided(outcome)) this.inconclusive += 1;
    else this.verdicts[result.verdict] += 1;
    if (difference !== undefined) this.different += 1;
    // A limit of the language is the file's mistake and breaks no property; an assertion of ours is one.
    if (result.verdict === 'broken' && result.failure?.property !== undefined) this.ours = true;
  }

  get tests(): number {
    const others = this.accepted + this.inconclusive;
    return Object.values(this.verdicts).reduce((sum, count) => sum + count, others);
  }

  /** The stage of all runs, if they have the same. */
  get stage(): Stage | undefined {
    return this.stages.size === 1 ? [...this.stages][0] : undefined;
  }

  /** The first that a failure has, and no run refutes. */
  get suggestedStage(): StageSuggestion | undefined {
    return this.suggestions.find((one) => unrefuted(one, this));
  }

  get failures(): number {
    const { passed, skipped } = this.verdicts;
    return this.tests - this.accepted - this.inconclusive - passed - skipped + this.different;
  }

  rulesOn(about = CORE.about): readonly RuleCoverage[] {
    const { runs, waived, gaps } = this;
    return ruleCoverage({ runs, waived, gaps, off: rulesOff(about) });
  }

  casesOn(about = CORE.about): CaseCoverage {
    const offered = reachableCasesOn(about);
    const possible = allCases().filter(({ impossible }) => impossible === undefined);
    const missed = offered.filter(({ id }) => !this.cases.has(id));
    return {
      reached: offered.length - missed.length,
      missed: missed.map(({ id, sentence, source }) => ({ id, sentence, source })),
      unsupported: possible.length - offered.length,
    };
  }

  nextStepOn(about = CORE.about): Account['nextStep'] {
    return suggestNextReport(about, this.unlocked);
  }

  /** What the runs went on past. */
  toleratedOn(about = CORE.about): Pick<Account, 'ruleWarnings' | 'waivers'> {
    return {
      ruleWarnings: this.warnings.map((one) => shownWarning(one, one.replay)),
      waivers: usedWaivers(this.waived, about.waivers),
    };
  }

  summary(files: number, interrupted: boolean): Omit<RunSummary, 'runTwice'> {
    const { verdicts, badFiles, different, notRun, filesNotReached } = this;
    return {
      verdicts,
      accepted: this.accepted,
      gaps: this.gaps,
      files,
      badFiles,
      different,
      notRun,
      filesNotReached,
      interrupted,
      updated: [...this.updated],
      milliseconds: Math.round(this.now() - this.started),
      status: this.status(interrupted),
    };
  }

  /** The worst that happened decides; a run that was stopped says nothing about the rest. */
  private status(interrupted: boolean): ExitStatus {
    const { verdicts, different, badFiles } = this;
    if (interrupted) return EXIT.interrupted;
    if (this.ours || different > 0) return EXIT.internal;
    if (badFiles > 0 || verdicts.broken > 0) return EXIT.usage;
    const failures = verdicts.failed + verdicts.violated + verdicts.stalled;
    return failures > 0 ? EXIT.failed : EXIT.ok;
  }
}
