// A reporter that writes the HTML overview of `run` or `suite` after the last test.

import { dirname } from 'node:path';
import { counted, grouped, testedName } from '../../../../sim/view/index.ts';
import { shellQuoted } from '../../../command-line/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { EXIT_STATUS } from '../../../system/common/exit.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { compareByTestSize } from '../report/by-cause.ts';
import { tooManyInconclusiveMessage } from '../report/inconclusive.ts';
import {
  type FileWithDiagnostics,
  isFailure,
  type Reporter,
  type RunSummary,
  type TestOutcome,
} from '../report/reporter.ts';
import { printsText, type RunOptions } from '../common/run-options.ts';
import { capitalized, REPORT_PHRASES } from '../report/phrases.ts';
import type {
  BugCard,
  StatusCount,
  LabelAndText,
  ScenarioLine,
  Overview,
  TestRow,
} from './model.ts';
import {
  bugCardOf,
  isComment,
  nonBlankLinesOf,
  testRowOf,
  shrunkCaption,
  statementLinesOf,
} from './outcome.ts';
import { writeOverview } from './page.ts';
import { testCountsByStatus, groupedBy } from './tests.ts';

/** The most failures that get a card. The others appear only as rows in the list of tests. */
const FAILURE_CARDS_MAX = 300;
/** The most other tests with the same failure that a card names. */
const SIMILAR_TESTS_NAMED_MAX = 5;

interface OverviewReporterContext {
  readonly options: RunOptions;
  readonly engine: Engine;
  readonly host: CommandHost;
  /** The command that runs the same tests. */
  readonly command: string;
}

export class OverviewReporter implements Reporter {
  private readonly pages: string;
  private readonly tools: OverviewReporterContext;
  /**
   * One row per test. A failed test also keeps its outcome, because it is grouped with similar
   * failures only after the last test.
   */
  private readonly rows: { row: TestRow; file: string; failed?: TestOutcome }[] = [];
  private readonly problems: string[] = [];
  private readonly warnings = new Set<string>();
  /** A cache by file: its lines, and the line numbers at which its tests start. */
  private readonly files = new Map<string, { lines: ScenarioLine[]; starts: number[] }>();

  /** `pages` is the folder given with `--html`. */
  constructor(pages: string, tools: OverviewReporterContext) {
    this.pages = pages;
    this.tools = tools;
  }

  readonly begin = (): void => undefined;
  readonly traced = (): void => undefined;

  unreadable(_file: string, problem: string): void {
    this.problems.push(problem);
  }

  diagnosed({ diagnostics }: FileWithDiagnostics): void {
    for (const { file, span, severity, message, hint } of diagnostics) {
      const text = `${file}:${span.line}: ${message}${hint === undefined ? '' : `; ${hint}`}`;
      if (severity === 'error') this.problems.push(text);
      else this.warnings.add(text);
    }
  }

  tested(outcome: TestOutcome): void {
    const { file, lineNotes = [], verdict } = outcome.result;
    const row = testRowOf(outcome, outcome.suite?.topic ?? dirname(file));
    const isFailed = isFailure(outcome) && verdict !== 'interrupted';
    this.rows.push({ row, file, ...(isFailed && { failed: outcome }) });
    // Skip warnings about the suite's lines, because the user cannot change them.
    if (outcome.suite !== undefined) return;
    for (const { file: its, span, statement, message, hint } of lineNotes)
      this.warnings.add(`${its}:${span.line}: \`${statement}\` ${message}; ${hint}`);
  }

  end(summary: RunSummary): void {
    const { options, host } = this.tools;
    const path = writeOverview(this.overview(summary), this.pages, host);
    const out = printsText(options) ? host.out : host.err;
    if (path !== undefined) out.write(`Overview: ${shellQuoted(path)}\n`);
  }

  private overview(summary: RunSummary): Overview {
    const { options, engine, command } = this.tools;
    const failed = this.rows.flatMap((one) => one.failed ?? []);
    const all = [...groupedBy(failed, (outcome) => outcome.group ?? outcome).values()];
    const groups = all.sort((one, other) => other.length - one.length).slice(0, FAILURE_CARDS_MAX);
    const cards = new Map(groups.flatMap((group, at) => group.map((outcome) => [outcome, at])));
    // Topics are folders. If all tests are in one folder, each file is a topic instead.
    const isByFile = !options.isSuite && new Set(this.rows.map(({ row }) => row.topic)).size === 1;
    const tests = this.rows.map(({ row, file, failed: outcome }) => ({
      ...row,
      topic: isByFile ? file : row.topic,
      bug: outcome && cards.get(outcome),
    }));
    const counts = testCountsByStatus(tests);
    const { seeds, notRun, filesNotReached, failOn = 'convention' } = summary;
    return {
      kind: options.isSuite ? 'suite' : 'run',
      isPassed: summary.status === EXIT_STATUS.ok,
      title: testOverviewTitle(counts, summary),
      facts: [
        testedName({ ...options, service: engine.service }, engine.implementation) ??
          'the built-in Raft',
        ...(summary.stage ? [`stage ${summary.stage}`] : []),
        counted(summary.files, 'file'),
        seeds
          ? `seeds ${seeds.first}..${seeds.last}`
          : `${REPORT_PHRASES.defaultSeed} ${options.seed}`,
        ...(failOn === 'convention' ? [] : [`--fail-on ${failOn}`]),
        `${(summary.milliseconds / 1000).toFixed(1)} s`,
      ],
      command,
      counts,
      problems: [
        tooManyInconclusiveMessage(summary.suite),
        notRun > 0 && `${counted(notRun, 'test')} not run`,
        filesNotReached > 0 && `${counted(filesNotReached, 'file')} ${REPORT_PHRASES.notReached}`,
        all.length > FAILURE_CARDS_MAX &&
          `Failures shows ${FAILURE_CARDS_MAX} of ${grouped(all.length)}; Tests lists every test`,
        ...this.problems,
      ].filter((text) => typeof text === 'string'),
      bugs: groups.map((group) => this.cardOf(group.toSorted(compareByTestSize))),
      tests,
      warnings: [...this.warnings],
      account: summary,
    };
  }

  /**
   * The card for a group of tests that fail alike. It shows the first test, and names the others.
   */
  private cardOf([first, ...others]: readonly TestOutcome[]): BugCard {
    const { result, shrunk, seeds } = first;
    const bug = bugCardOf(first, this.linesOfTest(first));
    const names = others.slice(0, SIMILAR_TESTS_NAMED_MAX).map((other) => other.result.test);
    const rest = others.length - names.length;
    const also = [...names, ...(rest > 0 ? [`… and ${grouped(rest)} more`] : [])].join('\n');
    const card = {
      ...bug,
      count: counted(others.length + 1, 'test'),
      tags: [...(seeds ? [`seed ${result.seed}`] : []), ...bug.tags],
      subtitle: result.test,
      caption: testRowOf(first, '').place,
      facts: [...bug.facts, ...(also === '' ? [] : [['also fails', also] as const])],
    };
    if (shrunk === undefined) return card;
    const run: LabelAndText[] = shrunk.command
      ? [[capitalized(REPORT_PHRASES.runShrunkTest), shrunk.command]]
      : [];
    return {
      ...card,
      shrunk: { caption: shrunkCaption(shrunk.text), scenario: statementLinesOf(shrunk.text) },
      commands: [...bug.commands, ...run],
    };
  }

  /** The source lines of a test, up to the comments above the next test in its file. */
  private linesOfTest({ result: { file, line }, sources }: TestOutcome): ScenarioLine[] {
    let known = this.files.get(file);
    if (known === undefined) {
      const text = sources.get(file) ?? '';
      const { tests } = this.tools.engine.parseFile(file, text, { read: (at) => sources.get(at) });
      known = { lines: nonBlankLinesOf(text), starts: tests.map((test) => test.line) };
      this.files.set(file, known);
    }
    const next = known.starts.find((start) => start > line) ?? Infinity;
    const own = known.lines.filter(({ number }) => number >= line && number < next);
    return own.slice(0, own.findLastIndex((one) => !isComment(one)) + 1);
  }
}

function testOverviewTitle(counts: readonly StatusCount[], summary: RunSummary): string {
  const { badFiles, interrupted, status } = summary;
  const all = counts.reduce((sum, { count }) => sum + count, 0);
  const failed = counts.find((one) => one.status === 'failed')?.count ?? 0;
  const share = `${failed === all ? '' : `${grouped(failed)} of `}${counted(all, 'test')}`;
  const each = counts.map(
    ({ count, label }, at) => `${at === 0 ? counted(count, 'test') : grouped(count)} ${label}`,
  );
  const result = failed > 0 ? `${share} failed` : each.join(', ');
  const isInconclusive = status === EXIT_STATUS.failed && failed === 0;
  return [
    all === 0 ? 'No test ran' : result,
    ...(isInconclusive ? ['too many inconclusive'] : []),
    ...(badFiles > 0 ? [`${counted(badFiles, 'file')} ${REPORT_PHRASES.withErrors}`] : []),
    ...(interrupted && !result.endsWith('interrupted') ? ['interrupted'] : []),
  ].join(', ');
}
