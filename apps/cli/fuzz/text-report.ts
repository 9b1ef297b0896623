// A fuzz session as text for people. Each bug gets a part of one screen, and `--verbose` adds all else.

import { RANDOM_FAULTS, type RandomFault } from '../../../dsl/index.ts';
import {
  type Column,
  commandName,
  counted,
  grouped,
  printable,
  quoted,
  rateText,
  renderCoverage,
  renderRuleCoverage,
  renderTable,
  reproduceLine,
  ruleNotes,
  type Style,
  testedOptions,
  wrapped,
} from '../../../sim/view/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import { type Host, lineWidth } from '../../system/host.ts';
import { paintFor } from '../paint.ts';
import { type CommonCause, commonCauseLines, waivableRuleOf } from '../report/common-cause.ts';
import { reporterOn } from '../report/create.ts';
import { type ReportLook, reportLook } from '../report/failure.ts';
import type { Reporter } from '../report/reporter.ts';
import { shardText } from './shard.ts';
import { bugLines } from './bug-text.ts';
import { isMissing, type MissingCoverage } from './coverage.ts';
import type { BugReport, FuzzReporter, FuzzSessionHead, FuzzSessionSummary } from './report.ts';
import { seedReplayLine } from './run-seed.ts';
import { failingIn, type SavedOutcome, type SavedRun } from './saved.ts';
import type { DifferentRun, FailedRun, Totals } from './schemas.ts';
import { isRecordedRun, specOf } from './session.ts';
import { signatureIn } from '../../system/failures/signature.ts';
import { type SavedCounts, subjectName, summaryLines } from './summary-text.ts';

export function textReporter(engine: Engine, host: Host): FuzzReporter {
  let report: TextReport;
  return {
    begin: (head) => void (report = new TextReport(head, engine, host)),
    saved: (file, run) => report.saved(file, run),
    failed: (run) => report.failed(run),
    differed: (replayId, run) => report.differed(replayId, run),
    shrinking: (count) => report.detail(`shrinking ${counted(count, 'failure')}`),
    commonCause: (cause) => report.commonCause(cause),
    bug: (bug) => report.bug(bug),
    coverage: (totals, uncovered) => report.coverage(totals, uncovered),
    end: (summary) => report.end(summary),
  };
}

class TextReport {
  private readonly head: FuzzSessionHead;
  private readonly host: Host;
  private readonly look: ReportLook;
  private readonly width: number;
  /** Writes the long form of a failure. */
  private readonly tests: Reporter;
  /** A rule that breaks in many words is announced once. */
  private readonly announced = new Set<string>();
  /** The tests of earlier fuzz sessions that still fail, by their file. */
  private readonly failing = new Map<string, readonly SavedOutcome[]>();
  private readonly shown = new Set<SavedOutcome>();
  private readonly others = { passing: 0, waived: 0, skipped: 0 };
  private printed = 0;

  constructor(head: FuzzSessionHead, engine: Engine, host: Host) {
    this.head = head;
    this.host = host;
    this.look = reportLook(host.out, paintFor(host.out));
    this.width = lineWidth(host.out);
    this.tests = reporterOn(host.out, 'text', engine, { verbose: true });
    const { session, isDrawn, resumed, verbose } = head;
    if (verbose === true) this.print(...wrapped(printable(settingsText(head)), this.width));
    // A fuzz session that is killed must have told its seed.
    else if (isDrawn) this.print(`seed ${session.seed}, drawn at random`);
    if (resumed > 0)
      this.print(`continuing after ${counted(resumed, 'run')}, in edition ${session.edition}`);
  }

  detail(line: string): void {
    if (this.head.verbose === true) this.print(line);
  }

  saved(file: string, run: SavedRun): void {
    const { bad, good, remark } = this.look.style;
    const name = `saved before: ${printable(file)}`;
    if (run.kind === 'unreadable')
      return this.print(`${bad('!')} ${name} cannot run: ${printable(run.problem)}`);
    const failing = failingIn(run);
    if (failing.length > 0) {
      this.failing.set(file, failing);
      const listed = `the scenario of a known finding fails in a new way: ${printable(file)}`;
      return this.print(`${bad('✗')} ${run.isListed ? listed : `${name} still fails`}`);
    }
    const [state, words] = stateOf(run.outcomes);
    const line = `${state === 'passing' ? good('✓') : remark('-')} ${name} ${printable(words)}`;
    if (state === 'notable') return this.print(line);
    this.others[state] += 1;
    this.detail(line);
  }

  failed({ ticket, property, message, finding, signature }: FailedRun): void {
    const { bad, strong } = this.look.style;
    const cause = waivableRuleOf(finding) ?? signature;
    if (this.announced.has(cause)) return;
    this.announced.add(cause);
    this.detail(`${bad('✗')} ${ticket}  ${strong(property)}: ${printable(message)}`);
  }

  differed(replayId: string, { difference: { message, first, second } }: DifferentRun): void {
    this.print(
      `${this.look.style.bad('!')} ${replayId}  ${printable(message)}`,
      `  first run   ${printable(first)}`,
      `  second run  ${printable(second)}`,
    );
  }

  commonCause(cause: CommonCause): void {
    this.section(commonCauseLines(cause, this.look.style, this.width));
  }

  bug(report: BugReport): void {
    const { head } = this;
    const { runs, smallest, signature, plan, shrunk, known } = report;
    const outcome = known === null ? report.outcome : this.savedOutcome(known, signature);
    const file = known ?? shrunk ?? plan;
    const isShrunk = file !== null && !isRecordedRun(file);
    const next = isShrunk ? 'view' : 'shrink';
    const onFile = outcome
      ? commandOn(outcome, next)
      : file && `${commandName()} ${next} ${quoted(file)}${testedOptions(head)}`;
    const bug = {
      failure: outcome?.result.failure ?? smallest,
      tags: [counted(runs, 'run'), ...(isShrunk || file === null ? [] : ['not shrunk'])],
      scenario: known === null ? report.text : outcome && scenarioOf(outcome),
      facts: head.known === undefined ? [] : [['finding', smallest.signature] as const],
      commands: [
        ...(onFile === null ? [] : [[next, onFile] as const]),
        ['replay', seedReplayLine(specOf(head.session, smallest.index), head)] as const,
      ],
    };
    this.section(bugLines(bug, this.look));
    this.detail(`  replay id     ${smallest.ticket}`);
    if (plan !== null) this.detail(`  recorded run  ${printable(plan)}`);
    if (outcome !== null) this.longForm(outcome);
  }

  coverage(totals: Totals, uncovered: MissingCoverage): void {
    const { style, columns } = this.look;
    const { coverage } = totals;
    this.unmatchedSaved();
    if (coverage !== null) this.section(renderCoverage(coverage, { width: columns, style }));
    this.section(faultLines(totals, style));
    if (!isMissing(uncovered)) return;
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
    this.print(...summaryLines(summary, { head, saved, printed: this.printed, style, width }));
  }

  /** The test of a saved file that fails like a bug. */
  private savedOutcome(file: string, signature: string): SavedOutcome | null {
    const isAlike = ({ result }: SavedOutcome): boolean =>
      signatureIn(this.head.session, result) === signature;
    return this.failing.get(file)?.find(isAlike) ?? null;
  }

  /** Saved tests that still fail are bugs too, even if no run came across them this time. */
  private unmatchedSaved(): void {
    for (const outcome of [...this.failing.values()].flat()) {
      const { failure } = outcome.result;
      if (failure === undefined || this.shown.has(outcome)) continue;
      const commands = ['view', 'run'].map((name) => [name, commandOn(outcome, name)] as const);
      const bug = { failure, tags: ['saved before'], scenario: scenarioOf(outcome), commands };
      this.section(bugLines(bug, this.look));
      this.longForm(outcome);
    }
  }

  private longForm(outcome: SavedOutcome): void {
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
    this.host.out.write(`${lines.join('\n')}\n`);
  }
}

/** A saved file has its seed, or runs with the default. */
function commandOn({ replay }: SavedOutcome, command: string): string {
  return reproduceLine({ ...replay, seed: null }, command);
}

/** The text of a test's file, unless it has other tests or a whole run. */
function scenarioOf({ test, replay, sources }: SavedOutcome): string | null {
  if (replay.line !== null || isRecordedRun(test.file)) return null;
  return sources.get(test.file) ?? null;
}

/** A saved file that does not fail shows that its bug is fixed only if it is `passing`. */
function stateOf(
  outcomes: readonly SavedOutcome[],
): readonly [keyof SavedCounts | 'notable', string] {
  for (const { result, known } of outcomes) {
    if (result.skipped !== undefined) return ['skipped', `is skipped: ${result.skipped.reason}`];
    if (known !== undefined && known.reasons.length > 0)
      return ['notable', 'shows a known finding'];
    const note = ruleNotes(result).at(0);
    if (note === undefined) continue;
    const state = result.warnings === undefined ? 'waived' : 'notable';
    return [state, `no longer fails, but breaks a rule; ${note}`];
  }
  return ['passing', 'passes now'];
}

function settingsText(head: FuzzSessionHead): string {
  const { session, isDrawn, out } = head;
  const seed = `seed ${session.seed}${isDrawn ? ', drawn at random' : ''}`;
  const fails = session.failOn === undefined ? '' : `, --fail-on ${session.failOn}`;
  const facts = `profile ${session.profile}, ${seed}, edition ${session.edition}${fails}`;
  return `${budgetText(head)} on ${subjectName(session)}: ${facts}, ${placeText(head)}; failures are saved in ${out}`;
}

/** Where the runs are made. */
function placeText({ jobs, merged, queue }: FuzzSessionHead): string {
  if (queue !== undefined) return `on the workers of ${queue.shown}`;
  return merged === undefined ? counted(jobs, 'job') : `merged from ${counted(merged, 'shard')}`;
}

function budgetText({ runs, timeMs, shard, range }: FuzzSessionHead): string {
  if (shard !== undefined)
    return `shard ${shardText(shard)}, runs ${grouped(range.from)} to ${grouped(range.to - 1)} of ${counted(runs, 'random run')}`;
  const time = timeMs === Infinity ? null : counted(timeMs / 1_000, 'second');
  if (runs === Infinity) return `random runs for ${time ?? 'ever'}`;
  return `${counted(runs, 'random run')}${time === null ? '' : ` in at most ${time}`}`;
}

/** In how many runs each fault and operation was carried out. */
function faultLines({ faults, runs: all }: Totals, style: Style): string[] {
  const runsWith = (fault: RandomFault): number => faults[fault] ?? 0;
  const columns: readonly Column<RandomFault>[] = [
    { title: 'fault or operation', cell: (fault) => fault },
    { title: 'runs', cell: (fault) => grouped(runsWith(fault)), align: 'right' },
    {
      title: 'rate',
      cell: (fault) => rateText(runsWith(fault), all),
      align: 'right',
      // Less than one in a hundred.
      mark: (fault, { bad }) => (runsWith(fault) * 100 < all ? bad : (text) => text),
    },
  ];
  return renderTable(columns, RANDOM_FAULTS, style);
}
