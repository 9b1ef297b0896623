// The text report of a fuzz session. Each bug takes less than a screen, and `--verbose` adds the
// details.

import { FAULT_RECORDS, RANDOM_FAULTS, type RandomFault } from '../../../../../dsl/index.ts';
import { bugIdOfSymptom, symptomOf } from '../../../../../sim/index.ts';
import {
  type Column,
  counted,
  grouped,
  wrappedWithHangingIndent,
  printable,
  rateText,
  renderCoverage,
  renderRuleCoverage,
  renderTable,
  ruleNotes,
  type Style,
  wrapped,
} from '../../../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  reproduceCommandLine,
  targetFlagsText,
} from '../../../../command-line/index.ts';
import type { Engine } from '../../../../engine/load.ts';
import { isRecordedRunFile } from '../../../../bugs/failures/folder.ts';
import { hasSeedLine, partlyShrunkLabel } from '../../../../bugs/failures/remarks.ts';
import { formatRecheckCounts } from '../../../../bugs/failures/verdict-words.ts';
import { type CommandOutput, maxLineWidth } from '../../../../system/common/host.ts';
import { textStylesFor } from '../../common/paint.ts';
import { type CommonCause, commonCauseLines } from '../../report/common-cause.ts';
import { createTextReporter } from '../../report/create.ts';
import { type ReportLayout, reportLayoutFor } from '../../report/failure.ts';
import type { Reporter } from '../../report/reporter.ts';
import { isCoverageMissing, type MissingCoverage } from '../coverage.ts';
import { replayCommandForSeed } from '../run-seed.ts';
import type { SavedBugVerdict } from '../saved/recheck-saved.ts';
import { failingTestsIn, type SavedTestOutcome, type SavedFileResult } from '../saved/saved.ts';
import type { NondeterministicRun, FuzzTotals } from '../../session/schemas.ts';
import { runSpecAt } from '../../session/run-ids.ts';
import { shardText } from '../shard.ts';
import { formatSkippedTest } from '../injection-points.ts';
import { REPORT_PHRASES } from '../../report/phrases.ts';
import { similarBugLines, bugListLines } from './bug-list.ts';
import { renderBugReport } from './bug-text.ts';
import type {
  BugReport,
  FuzzReporter,
  FuzzSessionStartInfo,
  FuzzSessionSummary,
} from './report.ts';
import { testedRaftName } from './subject-name.ts';
import { type SavedScenarioCounts, fuzzSummaryLines } from './summary-text.ts';

export function textReporter(out: CommandOutput, engine: Engine): Partial<FuzzReporter> {
  let report: FuzzTextReport;
  return {
    begin: (head) => void (report = new FuzzTextReport(head, engine, out)),
    saved: (file, run) => report.saved(file, run),
    savedDone: () => report.savedDone(),
    rechecked: (saved, answer) => report.rechecked(saved, answer),
    differed: (replayId, run) => report.differed(replayId, run),
    commonCause: (cause) => report.commonCause(cause),
    block: (bugs) => report.block(bugs),
    coverage: (totals, uncovered) => report.coverage(totals, uncovered),
    end: (summary) => report.end(summary),
  };
}

class FuzzTextReport {
  private readonly head: FuzzSessionStartInfo;
  private readonly out: CommandOutput;
  private readonly look: ReportLayout;
  private readonly width: number;
  /** The reporter of `run`, which prints a failure's full report for `--verbose`. */
  private readonly tests: Reporter;
  private readonly blocks: (readonly BugReport[])[] = [];
  /** The tests of earlier fuzz sessions that still fail, by their file. */
  private readonly failing = new Map<string, readonly SavedTestOutcome[]>();
  private readonly shown = new Set<SavedTestOutcome>();
  private readonly others = { fixed: 0, passing: 0, waived: 0, skipped: 0 };
  private printed = 0;

  constructor(head: FuzzSessionStartInfo, engine: Engine, out: CommandOutput) {
    this.head = head;
    this.out = out;
    this.look = reportLayoutFor(out, textStylesFor(out));
    this.width = maxLineWidth(out);
    this.tests = createTextReporter(out, engine, { verbose: true });
    const { session, isDrawn, resumed, verbose } = head;
    if (verbose === true) this.print(...wrapped(printable(sessionSettingsText(head)), this.width));
    // Print a randomly chosen seed at once, in case the session is killed.
    else if (isDrawn) this.print(`seed ${session.seed}, drawn at random`);
    if (resumed > 0)
      this.print(`continuing after ${counted(resumed, 'run')}, in edition ${session.edition}`);
    // Skipped tests of the suite are listed only with `--verbose`: many need a capability that the
    // library lacks, and the `suite` command reports those capabilities.
    for (const test of head.skippedTests ?? [])
      if (verbose === true || head.suite !== true)
        this.print(`${this.look.style.remark('-')} ${formatSkippedTest(test)}`);
  }

  private detail(line: string): void {
    if (this.head.verbose === true) this.print(line);
  }

  saved(file: string, run: SavedFileResult): void {
    const { bad, good, remark } = this.look.style;
    const name = `saved before: ${printable(file)}`;
    if (run.kind === 'unreadable')
      return this.print(`${bad('!')} ${name} cannot run: ${printable(run.problem)}`);
    const failing = failingTestsIn(run);
    if (failing.length > 0) {
      this.failing.set(file, failing);
      const listed = `the scenario of a known bug fails in a new way: ${printable(file)}`;
      return this.print(`${bad('✗')} ${run.isListed ? listed : `${name} still fails`}`);
    }
    const [state, words] = savedFileStateOf(run.outcomes);
    const line = `${state === 'passing' ? good('✓') : remark('-')} ${name} ${printable(words)}`;
    if (state === 'notable') return this.print(line);
    this.others[state] += 1;
    this.detail(line);
  }

  /**
   * Prints one line that counts the saved scenarios that passed or were skipped. No bug is called
   * fixed until the random runs are over.
   */
  savedDone(): void {
    const { passing, waived, skipped } = this.others;
    if (this.head.verbose === true || passing + waived + skipped === 0) return;
    const parts = [
      passing > 0 && `${grouped(passing)} ${REPORT_PHRASES.passingNow}`,
      waived > 0 && `${grouped(waived)} ${REPORT_PHRASES.passingByWaiver}`,
      skipped > 0 && `${grouped(skipped)} skipped`,
    ].filter((part) => part !== false);
    const { good, remark } = this.look.style;
    const mark = waived + skipped === 0 ? good('✓') : remark('-');
    // Bypass `print`, so that this line is not counted in `printed`. A session without failures
    // then still gets the brief form of the summary.
    this.out.write(`${mark} saved scenarios: ${parts.join(', ')}\n`);
  }

  rechecked(saved: SavedTestOutcome, recheck: SavedBugVerdict): void {
    // If the scenario was skipped or violated a rule, the method `saved` has already printed that.
    // Say more only if the bug has shown again.
    if (savedFileStateOf([saved])[0] !== 'passing' && recheck.answer !== 'still-fails') return;
    const { bad, good, remark, strong } = this.look.style;
    const { file } = saved.test;
    const name = `saved before: ${printable(file)}`;
    const say = (text: string): void => this.print(...wrappedWithHangingIndent(text, this.width));
    const command = recheck.command && strong(printable(recheck.command));
    if (recheck.answer === 'cannot-tell') {
      say(
        `${remark('-')} ${name} passes, but its bug may still be there: ${printable(recheck.reason)}`,
      );
      if (command !== undefined) this.print(`  to find out, type ${command}`);
      if (recheck.mayDiffer) this.print('  if you know that it is fixed, delete the file');
      return;
    }
    const [state] = savedFileStateOf([saved]);
    if (state !== 'notable') this.others[state] -= 1;
    if (recheck.answer === 'fixed') {
      this.others.fixed += 1;
      return this.detail(`${good('✓')} ${name} is fixed: ${formatRecheckCounts(recheck.checked)}`);
    }
    if (recheck.shown === undefined)
      return say(`${remark('-')} ${name} passes, but the search has found its bug again`);
    const { scenario, result, variant } = recheck.shown;
    if (variant !== undefined) {
      say(`${bad('✗')} ${name} passes, but still fails with ${variant.fault}`);
      return this.print(`  ${command ?? ''}`);
    }
    const isOwn = scenario === file;
    say(
      `${bad('✗')} ${name} passes, but ${isOwn ? `still fails with seed ${result.seed}` : 'its recorded run still fails'}`,
    );
    const isPinned = isOwn && hasSeedLine(saved.sources.get(file) ?? '');
    const replay = {
      ...saved.replay,
      file: scenario,
      seed: isOwn && !isPinned ? result.seed : null,
    };
    this.print(
      `  ${isPinned ? 'put that seed into its `seed` line, and type: ' : ''}${strong(reproduceCommandLine(replay, 'run'))}`,
    );
  }

  differed(
    replayId: string,
    { difference: { message, first, second } }: NondeterministicRun,
  ): void {
    this.print(
      `${this.look.style.bad('!')} ${replayId}  ${printable(message)}`,
      `  ${REPORT_PHRASES.firstRun}   ${printable(first)}`,
      `  ${REPORT_PHRASES.secondRun}  ${printable(second)}`,
    );
  }

  commonCause(cause: CommonCause): void {
    this.section(commonCauseLines(cause, this.look.style, this.width));
  }

  block(reports: readonly BugReport[]): void {
    const { head } = this;
    const [report, ...others] = reports;
    const { smallest, plan, shrunk, known, problem } = report;
    const outcome = this.outcomeOf(report);
    const file = known ?? shrunk ?? plan;
    const scenario = known === null ? report.text : outcome && singleTestFileText(outcome);
    const isShrunk = file !== null && !isRecordedRunFile(file);
    const partly = partlyShrunkLabel(scenario ?? '');
    const isUnfinished = !isShrunk || partly !== undefined;
    const onFile = (name: string) => {
      if (outcome !== null) return [[name, commandForSavedFile(outcome, name)] as const];
      return file === null
        ? []
        : [
            [
              name,
              `${commandName()} ${name} ${shellQuoted(file)}${targetFlagsText(head)}`,
            ] as const,
          ];
    };
    const runs = counted(
      reports.reduce((sum, one) => sum + one.runs, 0),
      'run',
    );
    const bug = {
      failure: outcome?.result.failure ?? smallest,
      tags: [
        others.length === 0 ? runs : `${counted(reports.length, 'bug')} in ${runs}`,
        ...(isShrunk || file === null ? [] : [REPORT_PHRASES.notShrunk]),
        ...(partly === undefined ? [] : [partly]),
      ],
      scenario,
      facts: [
        ...(smallest.origin === undefined ? [] : [['from', smallest.origin] as const]),
        ...(head.known === undefined ? [] : [['finding', smallest.signature] as const]),
      ],
      warning: problem?.split('\n', 1)[0],
      commands: [
        ...(isShrunk ? onFile('view') : []),
        ...(isUnfinished ? onFile('shrink') : []),
        ...(head.session.tests === undefined
          ? [
              [
                'replay',
                replayCommandForSeed(runSpecAt(head.session, smallest.index), head),
              ] as const,
            ]
          : onFile('run')),
      ],
    };
    this.blocks.push(reports);
    this.section([
      ...renderBugReport(bug, this.look),
      ...similarBugLines(others, head, this.look.style),
    ]);
    for (const each of reports) this.details(each);
  }

  coverage(totals: FuzzTotals, uncovered: MissingCoverage): void {
    const { style, columns } = this.look;
    const { coverage } = totals;
    this.unmatchedSaved();
    if (coverage !== null) this.section(renderCoverage(coverage, { width: columns, style }));
    this.section(faultFrequencyTable(totals, style));
    if (!isCoverageMissing(uncovered)) return;
    const { missing, missingFaults, reason } = uncovered;
    const never = `never reached: ${[...missing, ...missingFaults].join(', ')}`;
    const rule =
      reason === null
        ? 'a fuzz session of this size must reach them all'
        : `that is not a failure ${reason}`;
    const lines = [...wrapped(never, columns), ...wrapped(rule, columns)];
    this.section(reason === null ? lines.map(style.bad) : lines);
  }

  end(summary: FuzzSessionSummary): void {
    const { head, width, look, others: saved } = this;
    const { style } = look;
    this.unmatchedSaved();
    if (summary.session.coverage && summary.rules !== undefined)
      this.section(renderRuleCoverage(summary.rules, { width, style }));
    if (this.blocks.length > 1) this.section(bugListLines(this.blocks, head, style));
    this.print(...fuzzSummaryLines(summary, { head, saved, printed: this.printed, style, width }));
  }

  /**
   * The outcome of a bug's own scenario, or of the earlier saved test that fails in the same way.
   */
  private outcomeOf({ outcome, known, smallest, signature }: BugReport): SavedTestOutcome | null {
    if (known === null) return outcome;
    const { session } = this.head;
    const group = bugIdOfSymptom({ ...smallest, signature });
    const isAlike = ({ result }: SavedTestOutcome): boolean =>
      bugIdOfSymptom(symptomOf(result, session)) === group;
    return this.failing.get(known)?.find(isAlike) ?? null;
  }

  private details(report: BugReport): void {
    const outcome = this.outcomeOf(report);
    const { session } = this.head;
    if (session.tests === undefined) {
      this.detail(`  replay id     ${report.smallest.ticket}`);
      const seeds = report.indexes.map((index) => runSpecAt(session, index).seed);
      const more =
        report.runs > seeds.length ? ` and ${grouped(report.runs - seeds.length)} more` : '';
      if (report.runs > 1) this.detail(`  failing runs  ${seeds.join(', ')}${more}`);
    }
    if (report.plan !== null) this.detail(`  recorded run  ${printable(report.plan)}`);
    if (outcome !== null) this.longForm(outcome);
  }

  /** Reports the saved tests that still fail, but whose bugs no run of this session showed. */
  private unmatchedSaved(): void {
    for (const outcome of [...this.failing.values()].flat()) {
      const { failure } = outcome.result;
      if (failure === undefined || this.shown.has(outcome)) continue;
      const commands = ['view', 'run'].map(
        (name) => [name, commandForSavedFile(outcome, name)] as const,
      );
      const scenario = singleTestFileText(outcome);
      const tags = ['saved before', partlyShrunkLabel(scenario ?? '') ?? []].flat();
      const bug = { failure, tags, scenario, commands };
      this.section(renderBugReport(bug, this.look));
      this.longForm(outcome);
    }
  }

  private longForm(outcome: SavedTestOutcome): void {
    this.shown.add(outcome);
    if (this.head.verbose !== true) return;
    this.print('');
    this.tests.tested(outcome);
  }

  private section(lines: readonly string[]): void {
    this.print(...(this.printed === 0 ? [] : ['']), ...lines);
  }

  private print(...lines: readonly string[]): void {
    this.printed += lines.length;
    this.out.write(`${lines.join('\n')}\n`);
  }
}

/**
 * The command line that applies `command`, such as `view`, to a saved file. No `--seed` is needed,
 * because the file has a `seed` line or uses the default seed.
 */
function commandForSavedFile({ replay }: SavedTestOutcome, command: string): string {
  return reproduceCommandLine({ ...replay, seed: null }, command);
}

/** The text of a test's file. Null if the file has other tests too, or is a whole recorded run. */
function singleTestFileText({ test, replay, sources }: SavedTestOutcome): string | null {
  if (replay.line !== null || isRecordedRunFile(test.file)) return null;
  return sources.get(test.file) ?? null;
}

/**
 * Classifies a saved file that does not fail, and returns its state with a phrase for the report.
 * Only a file in the state `passing` can show that its bug is fixed.
 */
function savedFileStateOf(
  outcomes: readonly SavedTestOutcome[],
): readonly [keyof SavedScenarioCounts | 'notable', string] {
  for (const { result, known } of outcomes) {
    if (result.skipped !== undefined) return ['skipped', `is skipped: ${result.skipped.reason}`];
    if (known !== undefined && known.reasons.length > 0) return ['notable', 'shows a known bug'];
    const note = ruleNotes(result).at(0);
    if (note === undefined) continue;
    const state = result.warnings === undefined ? 'waived' : 'notable';
    return [state, `no longer fails, but breaks a rule; ${note}`];
  }
  return ['passing', 'passes now'];
}

function sessionSettingsText(head: FuzzSessionStartInfo): string {
  const { session, isDrawn, out } = head;
  const seed = `seed ${session.seed}${isDrawn ? ', drawn at random' : ''}`;
  const fails = session.failOn === undefined ? '' : `, --fail-on ${session.failOn}`;
  const faults = session.tests ? 'one more fault in each' : `profile ${session.profile}`;
  const facts = `${faults}, ${seed}, edition ${session.edition}${fails}`;
  return `${runAndTimeLimitText(head)} on ${testedRaftName(session)}: ${facts}, ${whereRunsAreMadeText(head)}; failures are saved in ${out}`;
}

/** A phrase for where the runs are made: on a queue's workers, in local jobs, or in shards. */
function whereRunsAreMadeText({ jobs, merged, queue }: FuzzSessionStartInfo): string {
  if (queue !== undefined) return `on the workers of ${queue.shown}`;
  return merged === undefined ? counted(jobs, 'job') : `merged from ${counted(merged, 'shard')}`;
}

function runAndTimeLimitText({
  session,
  runs,
  timeMs,
  shard,
  range,
}: FuzzSessionStartInfo): string {
  const noun = session.tests ? 'run' : 'random run';
  if (shard !== undefined)
    return `shard ${shardText(shard)}, runs ${grouped(range.from)} to ${grouped(range.to - 1)} of ${counted(runs, noun)}`;
  const time = timeMs === Infinity ? null : counted(timeMs / 1_000, 'second');
  if (runs === Infinity) return `random runs for ${time ?? 'ever'}`;
  return `${counted(runs, noun)}${time === null ? '' : ` in at most ${time}`}`;
}

/** A table that shows in how many runs each fault and operation was carried out. */
function faultFrequencyTable({ faults, runs: all }: FuzzTotals, style: Style): string[] {
  const runsWith = (fault: RandomFault): number => faults[fault] ?? 0;
  const columns: readonly Column<RandomFault>[] = [
    { title: 'fault or operation', cell: (fault) => fault },
    { title: 'runs', cell: (fault) => grouped(runsWith(fault)), align: 'right' },
    {
      title: 'rate',
      cell: (fault) => rateText(runsWith(fault), all),
      align: 'right',
      // Highlight a fault that occurred in less than one run in a hundred.
      mark: (fault, { bad }) => (runsWith(fault) * 100 < all ? bad : (text) => text),
    },
  ];
  const shown = RANDOM_FAULTS.filter(
    (fault) => runsWith(fault) > 0 || FAULT_RECORDS[fault].isDrawnOnlyIfPossible !== true,
  );
  return renderTable(columns, shown, style);
}
