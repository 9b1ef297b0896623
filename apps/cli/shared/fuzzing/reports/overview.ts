// The HTML overview page of `fuzz` and `merge`.

import { dirname } from 'node:path';
import { findRule, outcomeRows, SITUATIONS } from '../../../../../sim/index.ts';
import { counted, grouped, testedName } from '../../../../../sim/view/index.ts';
import { reproduceCommandLine } from '../../../../command-line/index.ts';
import { EXIT_STATUS } from '../../../../system/common/exit.ts';
import { tooFrequentCountText } from '../../report/known-lines.ts';
import type { PreviouslySavedScenarios } from '../saved/earlier-files.ts';
import { capitalized, REPORT_PHRASES } from '../../report/phrases.ts';
import { distinguishingFacts } from './bug-text.ts';
import type { BugReport, FuzzSessionSummary } from './report.ts';
import { lacksSuccess, missedSometimes, NO_SUCCESS_TEXT, serviceHints } from './service-lines.ts';
import type { SessionContext } from '../run-session.ts';
import { failingTestsIn, type SavedTestOutcome } from '../saved/saved.ts';
import { passedRunCount, timedOutRunCount, timedOutText } from '../../session/totals.ts';
import { shardText } from '../shard.ts';
import { formatInjectionPointCounts } from '../injection-points.ts';
import type { BugCard, StatusCount, Overview } from '../../overview/model.ts';
import { bugCardOf, testRowOf, shrunkCaption, statementLinesOf } from '../../overview/outcome.ts';
import { writeOverview } from '../../overview/page.ts';

interface SessionOverviewInput {
  readonly reports: readonly BugReport[];
  readonly saved: PreviouslySavedScenarios['runs'];
}

/**
 * Writes the overview into `pages`, the folder of `--html`. Returns its path, or undefined if no
 * name was free. Errors: a `UsageError`.
 */
export function writeSessionOverview(
  pages: string,
  summary: FuzzSessionSummary,
  findings: SessionOverviewInput,
  context: SessionContext,
): string | undefined {
  return writeOverview(buildSessionOverview(summary, findings, context), pages, context.host);
}

function buildSessionOverview(
  summary: FuzzSessionSummary,
  { reports: found, saved }: SessionOverviewInput,
  context: SessionContext,
): Overview {
  const { session, totals, different, runsHere } = summary;
  const { options, bugChecker } = context;
  const reports = found.toSorted((one, other) => one.firstRun - other.firstRun);
  const failing = saved.flatMap(({ run }) => failingTestsIn(run));
  // For each bug that an earlier fuzz session has saved, show the result of that saved scenario.
  const earlier = reports.map(({ known }) => failing.find(({ result }) => result.file === known));
  const unseen = failing.filter((outcome) => !earlier.includes(outcome));
  const shown = [...earlier, ...unseen];
  const { firstReached, runs } = totals;
  const points = SITUATIONS.filter(
    ({ id }) => bugChecker.reach.situations.includes(id) || firstReached?.[id] !== undefined,
  );
  const isShard = options.shard !== undefined;
  const missed = missedSometimes(totals, session, isShard);
  const untested = [
    ...(lacksSuccess(totals, session, isShard) ? [NO_SUCCESS_TEXT] : []),
    ...(missed.length > 0 ? [`${grouped(missed.length)} “sometimes” never reached`] : []),
  ];
  const tested =
    session.implementation ??
    testedName({ bug: session.bug ?? undefined, service: session.service });
  return {
    kind: 'fuzz',
    isPassed: summary.status === EXIT_STATUS.ok,
    title:
      sessionOverviewTitle(summary) +
      (untested.length > 0 ? `, but ${untested.join(', and ')}` : ''),
    facts: [
      tested ?? 'the built-in Raft',
      ...(session.stage ? [`stage ${session.stage}`] : []),
      ...(options.shard ? [`shard ${shardText(options.shard)}`] : []),
      summary.injectionPoints
        ? formatInjectionPointCounts(summary.injectionPoints)
        : `profile ${session.profile}`,
      `seed ${session.seed}`,
      `edition ${session.edition}`,
      ...(session.failOn ? [`--fail-on ${session.failOn}`] : []),
      ...(runsHere < runs ? [`resumed after ${counted(runs - runsHere, 'run')}`] : []),
      counted(totals.ticks, 'tick'),
    ],
    command: summary.command,
    counts: runCountsByStatus(summary),
    problems: [
      ...missed.map((name) => `sometimes ${name}: never reached`),
      ...(different > 0 ? [`${counted(different, 'run')} ${REPORT_PHRASES.notDeterministic}`] : []),
      ...saved.flatMap(({ file, run }) =>
        run.kind === 'unreadable' ? `${file} cannot run: ${run.problem}` : [],
      ),
    ],
    bugs: [
      ...reports.map((report, at) =>
        cardForFoundBug(report, report.outcome ?? earlier[at], context),
      ),
      ...unseen.map(cardForSavedFailure),
    ],
    tests: saved
      .flatMap(({ run }) => (run.kind === 'ran' ? run.outcomes : []))
      .map((outcome) => ({
        ...testRowOf(outcome, dirname(outcome.result.file)),
        bug: shown.includes(outcome) ? shown.indexOf(outcome) : undefined,
      })),
    warnings: [],
    account: summary,
    service: totals.service && {
      table: outcomeRows(totals.service),
      sometimes: Object.entries(totals.service.sometimes),
      hints: serviceHints(totals, missed),
    },
    ...(runs > 0 && { growth: { from: options.range.from, runs, points, firstReached } }),
  };
}

function sessionOverviewTitle(summary: FuzzSessionSummary): string {
  const { totals, bugs, savedFailing, interrupted, status, different, session } = summary;
  const runs = counted(totals.runs, 'run');
  const passed = passedRunCount(totals);
  const clean = passed === totals.runs ? `${runs} passed` : `${grouped(passed)} of ${runs} passed`;
  const risen = tooFrequentCountText(summary.knownFindings);
  const isUncovered =
    session.coverage &&
    status === EXIT_STATUS.failed &&
    !risen &&
    totals.failed + savedFailing === 0;
  const timedOut = timedOutRunCount(totals);
  return [
    bugs > 0 ? `${counted(bugs, 'bug')} in ${runs}` : clean,
    ...(timedOut > 0 ? [timedOutText(timedOut)] : []),
    ...(savedFailing > 0
      ? [`${counted(savedFailing, 'saved scenario')} ${REPORT_PHRASES.stillFailing}`]
      : []),
    ...(risen ? [risen] : []),
    ...(different > 0 ? [REPORT_PHRASES.notDeterministic] : []),
    ...(isUncovered ? ['but --coverage is incomplete'] : []),
    ...(interrupted ? ['interrupted'] : []),
  ].join(', ');
}

function runCountsByStatus({ totals }: FuzzSessionSummary): StatusCount[] {
  const counts: StatusCount[] = [
    { status: 'failed', count: totals.failed, label: 'failed' },
    { status: 'passed', count: passedRunCount(totals), label: 'passed' },
    { status: 'known', count: totals.accepted, label: REPORT_PHRASES.endedByKnownBugs },
    { status: 'known', count: totals.continued, label: REPORT_PHRASES.pastKnownBugs },
    { status: 'skipped', count: totals.skipped, label: 'skipped' },
  ];
  return counts.filter(({ count }) => count > 0);
}

/**
 * The overview's entry for a bug that this fuzz session found. If its scenario was not run, because
 * its worker died or `merge` has no adapter, the failure is described only by its message.
 */
function cardForFoundBug(
  { runs, firstRun, smallest, shrunk, plan, known }: BugReport,
  outcome: SavedTestOutcome | undefined,
  { options, folder, bugChecker }: SessionContext,
): BugCard {
  const file = shrunk ?? plan ?? known;
  const text = folder.textOf(file) ?? '';
  const lines = statementLinesOf(text);
  const replay = { file: file ?? '', seed: null, line: null, name: null, tested: options };
  const rule = smallest.finding?.rule;
  // Shrinking renumbers the nodes, so the message does not describe the scenario beside it.
  const story = [`In the whole run: ${smallest.message.split('\n', 1)[0]}`];
  if (bugChecker.engine === undefined)
    story.push(
      'For the steps and the viewer, give `merge` the `--adapter`, `--bug` and `--known` of the shards.',
    );
  const bug = outcome
    ? bugCardOf(outcome, lines)
    : {
        title: findRule(rule)?.headline ?? smallest.property,
        ...{ story, rule },
        ...{ scenario: lines, tags: [], steps: [], facts: [] },
        commands:
          file === null
            ? []
            : [[capitalized(REPORT_PHRASES.runScenario), reproduceCommandLine(replay)] as const],
      };
  const state =
    shrunk === null
      ? known === null
        ? capitalized(REPORT_PHRASES.notShrunk)
        : 'Saved earlier'
      : shrunkCaption(text);
  const recorded =
    smallest.origin === undefined ? { replayId: smallest.ticket } : { file: plan ?? replay.file };
  const whole = reproduceCommandLine({ ...replay, ...recorded });
  return {
    ...bug,
    subtitle: distinguishingFacts(smallest),
    count: counted(runs, 'run'),
    caption: `${state}: ${file ?? ''}`,
    commands: [...bug.commands, ['Replay the whole run', whole]],
    firstRun,
  };
}

function cardForSavedFailure(outcome: SavedTestOutcome): BugCard {
  const { file } = outcome.result;
  const bug = bugCardOf(outcome, statementLinesOf(outcome.sources.get(file) ?? ''));
  return { ...bug, count: 'still fails', caption: `Saved earlier: ${file}` };
}
