// Counts the results of a run, and derives the exit status.

import type { Verdict } from '../../../../dsl/index.ts';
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
} from '../../../../sim/index.ts';
import { usedWaivers } from '../../../../sim/view/index.ts';
import type { Replay } from '../../../command-line/index.ts';
import { EXIT_STATUS, type ExitStatus } from '../../../system/common/exit.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import {
  type ResultCaveats,
  type NotCheckedCount,
  notCheckedCountsOfRun,
  waiverCountsOfRun,
  mergeNotCheckedCounts,
  sumWaiverCounts,
} from '../report/account.ts';
import { countsAsInconclusive } from '../report/inconclusive.ts';
import {
  failedOnlyByKnownBug,
  type RunSummary,
  type ProtocolCaseCoverage,
  type TestOutcome,
} from '../report/reporter.ts';
import { unrefutedStageSuggestion } from '../report/suggested-stage.ts';
import {
  type RuleWarningCount,
  warningCountsOfRun,
  mergeWarningsByRule,
  warningWithCommand,
} from '../report/warnings.ts';

/** The running totals of one `run` or `suite` command. */
export class ResultTotals {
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
  /** The number of runs that showed each known bug, by the bug's entry in the list. */
  readonly seen: Record<number, number> = {};
  private gaps: readonly NotCheckedCount[] = [];
  private waived: RuleCounts['waived'] = {};
  private warnings: readonly (RuleWarningCount & { readonly replay: Replay })[] = [];
  /** The number of runs that were not skipped. */
  private runs = 0;
  private accepted = 0;
  /** The stages of all runs so far. A test can have a stage of its own. */
  private readonly stages = new Set<Stage | undefined>();
  /** The ids of the protocol cases that any run reached. */
  private readonly cases = new Set<string>();
  private readonly suggestions: StageSuggestion[] = [];
  /** Whether any run applied a write. */
  appliedWrite = false;
  /**
   * For each kind of data that the adapter does not report: the number of skipped tests that would
   * run if the adapter reported it.
   */
  private readonly unlocked: Partial<Record<AdapterReport, number>> = {};
  /** The number of inconclusive tests of the suite that do not count as failures. */
  inconclusive = 0;
  badFiles = 0;
  different = 0;
  notRun = 0;
  filesNotReached = 0;
  /** Whether a test was `broken` by an internal error, rather than by a limit of the language. */
  private hasInternalError = false;
  private readonly now: () => number;
  private readonly started: number;

  /** `now` is a clock in milliseconds, which times the command. */
  constructor({ now }: Pick<CommandHost, 'now'>) {
    this.now = now;
    this.started = now();
  }

  /**
   * Adds one run's warnings, waivers, coverage and known bugs to the totals. With `--seeds`, a test
   * has several runs.
   */
  countRun({ result, known, replay }: TestOutcome): void {
    const warnings = warningCountsOfRun(result, this.runs).map((one) => ({ ...one, replay }));
    if (warnings.length > 0) this.warnings = mergeWarningsByRule([...this.warnings, ...warnings]);
    this.gaps = mergeNotCheckedCounts(this.gaps, notCheckedCountsOfRun(result));
    this.waived = sumWaiverCounts(this.waived, waiverCountsOfRun(result));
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
    if (failedOnlyByKnownBug(outcome)) {
      this.accepted += 1;
      return;
    }
    if (countsAsInconclusive(outcome)) this.inconclusive += 1;
    else this.verdicts[result.verdict] += 1;
    if (difference !== undefined) this.different += 1;
    // A `broken` result has two causes. If it names a property, an assertion in Whitewater failed.
    // If not, the test exceeded a limit of the language, which is the file's mistake.
    if (result.verdict === 'broken' && result.failure?.property !== undefined)
      this.hasInternalError = true;
  }

  get tests(): number {
    const others = this.accepted + this.inconclusive;
    return Object.values(this.verdicts).reduce((sum, count) => sum + count, others);
  }

  /** The stage of all runs, or undefined if their stages differ. */
  get stage(): Stage | undefined {
    return this.stages.size === 1 ? [...this.stages][0] : undefined;
  }

  /** The first stage that a failure suggests and that no other run refutes. */
  get suggestedStage(): StageSuggestion | undefined {
    return this.suggestions.find((one) => unrefutedStageSuggestion(one, this));
  }

  get failures(): number {
    const { passed, skipped } = this.verdicts;
    return this.tests - this.accepted - this.inconclusive - passed - skipped + this.different;
  }

  rulesOn(about = CORE.about): readonly RuleCoverage[] {
    const { runs, waived, gaps } = this;
    return ruleCoverage({ runs, waived, gaps, off: rulesOff(about) });
  }

  casesOn(about = CORE.about): ProtocolCaseCoverage {
    const offered = reachableCasesOn(about);
    const possible = allCases().filter(({ impossible }) => impossible === undefined);
    const missed = offered.filter(({ id }) => !this.cases.has(id));
    return {
      reached: offered.length - missed.length,
      missed: missed.map(({ id, sentence, source }) => ({ id, sentence, source })),
      unsupported: possible.length - offered.length,
    };
  }

  nextStepOn(about = CORE.about): ResultCaveats['nextStep'] {
    return suggestNextReport(about, this.unlocked);
  }

  /** The violations that failed no run: rule warnings and used waivers. */
  toleratedOn(about = CORE.about): Pick<ResultCaveats, 'ruleWarnings' | 'waivers'> {
    return {
      ruleWarnings: this.warnings.map((one) => warningWithCommand(one, one.replay)),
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

  /**
   * The exit status for the worst result. An interruption comes first, because the tests that did
   * not run could have any result.
   */
  private status(interrupted: boolean): ExitStatus {
    const { verdicts, different, badFiles } = this;
    if (interrupted) return EXIT_STATUS.interrupted;
    if (this.hasInternalError || different > 0) return EXIT_STATUS.internal;
    if (badFiles > 0 || verdicts.broken > 0) return EXIT_STATUS.usage;
    const failures = verdicts.failed + verdicts.violated + verdicts.stalled;
    return failures > 0 ? EXIT_STATUS.failed : EXIT_STATUS.ok;
  }
}
