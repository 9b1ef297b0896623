// What a fuzz session reports, in this order: how it begins, what was saved before, new ways to fail as they are found, the
// bugs, the coverage, and the end. As text for people, or as JSON lines for programs.

import { basename, dirname } from 'node:path';
import { RANDOM_FAULTS, type RandomFault } from '../../../dsl/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import type { ExitStatus } from '../../system/exit.ts';
import { type Host, lineWidth, sentenceWidth, writeJson } from '../../system/host.ts';
import { speedText } from '../../system/progress.ts';
import {
  type Column,
  commandName,
  counted,
  grouped,
  hanging,
  printable,
  quoted,
  rateText,
  renderCoverage,
  renderRuleCoverage,
  renderTable,
  ruleNotes,
  type Style,
  type Tested,
  testedOptions,
  wrapped,
} from '../../../sim/view/index.ts';
import { paintFor } from '../paint.ts';
import { type Account, accountLines } from '../report/account.ts';
import {
  type CommonCause,
  commonCauseLines,
  commonCauseReminder,
  waivableRuleOf,
} from '../report/common-cause.ts';
import { reporterOn } from '../report/create.ts';
import { warningLines } from '../report/warnings.ts';
import { shardText } from '../shards/share.ts';
import { type MissingCoverage, isMissing } from './coverage.ts';
import { OLD_FIELDS } from './old-fields.ts';
import type { FuzzOptions } from './options.ts';
import { failingIn, type SavedOutcome, type SavedRun } from './saved.ts';
import type { DifferentRun, FailedRun, FuzzSession, Totals } from './schemas.ts';
import { hashText, heldIn } from './totals.ts';

/** How a fuzz session begins. */
export interface FuzzSessionHead extends FuzzOptions {
  readonly session: FuzzSession;
  /** Runs that were made before an interruption. */
  readonly resumed: number;
  /** Why it does not continue a similar fuzz session. */
  readonly warnings: readonly string[];
  /** For `merge`: how many shards the fuzz session has. */
  readonly merged?: number;
}

/** A bug, and where to find it. */
export interface BugReport {
  readonly signature: string;
  /** How many runs failed by it. */
  readonly runs: number;
  /** The number of the first of them. */
  readonly firstRun: number;
  readonly smallest: FailedRun;
  /** The file with everything that its smallest run did. */
  readonly plan: string | null;
  /** The file that the plan was shrunk to. */
  readonly shrunk: string | null;
  /** A file of an earlier fuzz session that fails in the same way. */
  readonly known: string | null;
  /** What its smallest scenario came to. */
  readonly outcome: SavedOutcome | null;
}

/** How a fuzz session ended. */
export interface FuzzSessionSummary extends Account {
  readonly session: FuzzSession;
  /** The command that goes on with it. */
  readonly command: string;
  readonly totals: Totals;
  readonly bugs: number;
  /** Saved files that still fail. */
  readonly savedFailing: number;
  readonly different: number;
  readonly interrupted: boolean;
  /** Runs that this command made, and the milliseconds that they took. */
  readonly runsHere: number;
  readonly milliseconds: number;
  readonly status: ExitStatus;
  /** The file of a shard that has ended. */
  readonly shardFile?: string | undefined;
  /** The `index.html` of `--html`. */
  readonly overview?: string | undefined;
}

/** Writes a fuzz session down. */
export interface FuzzReporter {
  begin(head: FuzzSessionHead): void;
  saved(file: string, run: SavedRun): void;
  /** The first run that fails in some way. */
  failed(run: FailedRun): void;
  differed(ticket: string, run: DifferentRun): void;
  /** A worker of the queue came or went. People read that on standard error. */
  worker?(event: { change: string; name: string; jobs: number; workers: number }): void;
  shrinking(count: number): void;
  /** Before the bugs. The summary has it, too. */
  commonCause?(cause: CommonCause): void;
  bug(report: BugReport): void;
  coverage(totals: Totals, uncovered: MissingCoverage): void;
  end(summary: FuzzSessionSummary): void;
}

/** JSON lines for programs. */
export function jsonReporter(engine: Engine, { out }: Host): FuzzReporter {
  const line = (value: object): void => writeJson(out, value);
  const tests = reporterOn(out, 'json', engine);
  return {
    begin: ({ session, runs, timeMs, jobs, out: folder, resumed, warnings, ...head }) => {
      // JSON has no Infinity: what has no bound is null.
      line({
        type: 'campaign',
        ...session,
        runs,
        milliseconds: timeMs,
        jobs: (head.merged ?? head.queue) === undefined ? jobs : null,
        queue: head.queue?.shown,
        shard: head.shard && { ...head.shard, ...head.range },
        merged: head.merged,
        out: folder,
        resumed,
        warnings,
        ...OLD_FIELDS.campaign(head),
      });
    },
    saved: (file, run) => {
      if (run.kind === 'unreadable') return line({ type: 'saved', file, problem: run.problem });
      line({ type: 'saved', file, verdicts: run.outcomes.map(({ result }) => result.verdict) });
      run.outcomes.forEach((outcome) => tests.tested(outcome));
    },
    failed: (run) => line({ type: 'run', ...withoutPlan(run) }),
    differed: (ticket, { index, difference }) =>
      line({ type: 'difference', ticket, index, ...difference }),
    worker: (event) => line({ type: 'worker', ...event }),
    shrinking: () => undefined,
    bug: ({ outcome, smallest, firstRun: _firstRun, ...rest }) => {
      line({
        type: 'bug',
        level: smallest.level ?? outcome?.result.failure?.level,
        evidence: smallest.evidence ?? outcome?.result.failure?.evidence,
        ...rest,
        smallest: withoutPlan(smallest),
      });
      if (outcome !== null) tests.tested(outcome);
    },
    coverage: ({ coverage, faults }, { missing, missingFaults, reason }) => {
      const isRequired = reason === null;
      line({
        type: 'coverage',
        ...coverage,
        faults,
        missing,
        missingFaults,
        isRequired,
        ...OLD_FIELDS.coverage(faults, missingFaults),
      });
    },
    end: ({ session: _session, totals, ...rest }) => {
      const { runs, ticks, failed, skipped, accepted, continued } = totals;
      line({
        type: 'summary',
        runs,
        ticks,
        failed,
        skipped,
        accepted,
        continued,
        hash: hashText(totals),
        ...rest,
        ...OLD_FIELDS.summary,
      });
    },
  };
}

function withoutPlan({ plan: _plan, ...rest }: FailedRun): object {
  return rest;
}

/** Text for people. */
export function textReporter(engine: Engine, { out }: Host): FuzzReporter {
  const style = paintFor(out);
  const tests = reporterOn(out, 'text', engine);
  const width = lineWidth(out);
  const print = (...lines: readonly string[]): void => out.write(`${lines.join('\n')}\n`);
  let tested: Tested = {};
  /** A rule that breaks in many words must not fill the first screen. */
  const announced = new Set<string>();
  return {
    begin: (head) => {
      const { session, isDrawn, resumed } = head;
      tested = head;
      const seed = `seed ${session.seed}${isDrawn ? ', drawn for this campaign' : ''}`;
      const fails = session.failOn === undefined ? '' : `, --fail-on ${session.failOn}`;
      const facts = `profile ${session.profile}, ${seed}${fails}, ${placeText(head)}`;
      const what = `${budgetText(head)}${whatIsTested(session)}`;
      print(...wrapped(printable(`${what}: ${facts}; what fails is saved in ${head.out}`), width));
      if (resumed > 0)
        print(
          `goes on after ${counted(resumed, 'run')} that were made before, in edition ${session.edition}`,
        );
    },
    saved: (file, run) => {
      const name = `saved before: ${printable(file)}`;
      if (run.kind === 'unreadable') {
        return print(`${style.bad('!')} ${name} cannot run: ${printable(run.problem)}`);
      }
      const failing = failingIn(run);
      if (failing.length === 0) {
        const state = stateOf(run.outcomes);
        print(
          state === null
            ? `${style.good('✓')} ${name} holds now`
            : `${style.remark('-')} ${name} ${printable(state)}`,
        );
      }
      for (const { result, replay } of failing) {
        const { failure, verdict } = result;
        const why = `${failure?.property?.name ?? verdict}: ${failure?.message ?? ''}${levelText(failure?.level)}`;
        print(`${style.bad('✗')} ${name} still fails: ${printable(why)}`);
        if (replay.page !== undefined) print(`  view ${quoted(replay.page)}`);
      }
    },
    failed: ({ ticket, property, message, level, finding, signature }) => {
      const cause = waivableRuleOf(finding) ?? signature;
      if (announced.has(cause)) return;
      announced.add(cause);
      print(
        `${style.bad('✗')} ${ticket}  ${style.strong(property)}: ${printable(message)}${levelText(level)}`,
      );
    },
    commonCause: (cause) => print('', ...commonCauseLines(cause, style, width)),
    differed: (ticket, { difference: { message, first, second } }) =>
      print(
        `${style.bad('!')} ${ticket}  ${printable(message)}`,
        `  first run   ${printable(first)}`,
        `  second run  ${printable(second)}`,
      ),
    shrinking: (count) => print(`shrinking ${counted(count, 'plan')}`),
    bug: ({ runs, smallest, plan, shrunk, known, outcome }) => {
      const { property, verdict } = smallest;
      const what = property === verdict ? verdict : `broke ${property}`;
      print('', style.strong(`${counted(runs, 'run')} ${what}`));
      if (outcome !== null) tests.tested(outcome);
      else print(`${style.bad('✗')} ${printable(smallest.message)}`);
      if (tested.known !== undefined) print(`  finding    ${printable(smallest.signature)}`);
      if (shrunk !== null) print(`  shrunk     ${shrunk}`);
      if (plan !== null) print(`  whole run  ${plan}`);
      if (known !== null) print(`  saved      ${printable(known)} fails the same way`);
      const replay = `${commandName()} replay ${quoted(smallest.ticket)}${testedOptions(tested)}`;
      print('  made by', `    ${style.strong(replay)}`);
      if (shrunk !== null || plan === null) return;
      const shrink = `${commandName()} shrink ${quoted(plan)}${testedOptions(tested)}`;
      print('  to make it small', `    ${style.strong(shrink)}`);
    },
    coverage: (totals, uncovered) => {
      const columns = sentenceWidth(out);
      const { coverage } = totals;
      if (coverage !== null) print('', ...renderCoverage(coverage, { width: columns, style }));
      print('', ...faultLines(totals, style));
      if (!isMissing(uncovered)) return;
      const { missing, missingFaults, reason } = uncovered;
      const never = `never came up: ${[...missing, ...missingFaults].join(', ')}`;
      const rule =
        reason === null
          ? 'a campaign as large as this one must see them all'
          : `that is not a failure ${reason}`;
      const lines = [...wrapped(never, columns), ...wrapped(rule, columns)];
      print('', ...(reason === null ? lines.map(style.bad) : lines));
    },
    end: (summary) => {
      if (summary.session.coverage && summary.rules !== undefined)
        print('', ...renderRuleCoverage(summary.rules, { width, style }));
      const account = accountLines(summary).flatMap((line) => hanging(printable(line), width));
      if (account.length > 0) print('', ...account);
      print(
        '',
        ...warningLines(summary.ruleWarnings, style, width),
        ...commonCauseReminder(summary.commonCause, style, width),
        summaryLine(summary, style),
      );
      if (summary.shardFile !== undefined) {
        const merge = `${commandName()} merge ${quoted(dirname(summary.shardFile))} OTHER_FOLDERS`;
        print(
          `saved ${summary.shardFile}; when all shards have ended:`,
          `  ${style.strong(merge)}`,
        );
      }
      if (summary.interrupted) print('to go on:', `  ${style.strong(summary.command)}`);
    },
  };
}

function levelText(level: FailedRun['level']): string {
  return level === undefined ? '' : ` (${level})`;
}

/** Why a saved file that does not fail still does not show that its bug is fixed; null if it does. */
function stateOf(outcomes: readonly SavedOutcome[]): string | null {
  for (const { result, known } of outcomes) {
    if (result.skipped !== undefined) return `is skipped: ${result.skipped.reason}`;
    if (known !== undefined && known.reasons.length > 0) return 'shows a known finding';
    const note = ruleNotes(result).at(0);
    if (note !== undefined) return `no longer fails, but breaks a rule; ${note}`;
  }
  return null;
}

function summaryLine(summary: FuzzSessionSummary, style: Style): string {
  const { totals, bugs, savedFailing, different, interrupted, session, milliseconds } = summary;
  const { runs, failed, skipped, accepted, continued, ticks } = totals;
  const held = `${grouped(heldIn(totals))} of ${counted(runs, 'run')}${whatIsTested(session)} held`;
  const parts = [style.good(held)];
  if (failed > 0) parts.push(style.bad(`${grouped(failed)} failed by ${counted(bugs, 'bug')}`));
  if (accepted > 0) parts.push(style.remark(`${grouped(accepted)} ended by known findings`));
  if (continued > 0) parts.push(style.remark(`${grouped(continued)} went on past known findings`));
  if (skipped > 0) parts.push(style.remark(`${grouped(skipped)} skipped`));
  const warned = summary.ruleWarnings?.length ?? 0;
  if (warned > 0) parts.push(style.remark(`${counted(warned, 'rule')} warned`));
  if (savedFailing > 0) {
    parts.push(style.bad(`${counted(savedFailing, 'saved file')} still failing`));
  }
  if (different > 0) parts.push(style.bad(`${counted(different, 'run')} not deterministic`));
  else if (session.audit) parts.push('each made twice with the same hash');
  if (interrupted) parts.push(style.remark('interrupted'));
  const seconds = (milliseconds / 1_000).toFixed(milliseconds < 10_000 ? 1 : 0);
  const speed = speedText(summary.runsHere, milliseconds);
  const facts = `${grouped(ticks)} ticks, hash ${hashText(totals)}, ${seconds} s, ${speed}`;
  return `${parts.join(', ')}  ${style.faint(`(${facts})`)}`;
}

/** Says what is tested, if it is not what ships. */
function whatIsTested({ bug, implementation }: FuzzSession): string {
  if (implementation !== undefined) return ` of ${printable(implementation)}`;
  return bug === null ? '' : ` with the bug ${printable(basename(bug))}`;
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
