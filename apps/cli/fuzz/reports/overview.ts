// The overview of `fuzz` and `merge`.

import { dirname } from 'node:path';
import { findRule, SITUATIONS } from '../../../../sim/index.ts';
import { counted, grouped, reproduceCommandLine, testedName } from '../../../../sim/view/index.ts';
import { EXIT } from '../../../system/exit.ts';
import { risenCount } from '../../report/known-lines.ts';
import type { EarlierFiles } from '../saved/earlier-files.ts';
import type { BugReport, FuzzSessionSummary } from './report.ts';
import type { Tools } from '../run-session.ts';
import { failingIn, type SavedOutcome } from '../saved/saved.ts';
import { heldIn } from '../totals.ts';
import { shardText } from '../shard.ts';
import { momentsText } from '../variants/moments.ts';
import type { Bug, Count, Overview } from '../../overview/model.ts';
import { bugOf, rowOf, shrunkCaption, statementsOf } from '../../overview/outcome.ts';
import { writeOverview } from '../../overview/page.ts';

interface Findings {
  readonly reports: readonly BugReport[];
  readonly saved: EarlierFiles['runs'];
}

/** `pages`: the folder of `--html`. Returns the path of the file, if a name was free. Errors: a `UsageError`. */
export function writeSessionOverview(
  pages: string,
  summary: FuzzSessionSummary,
  findings: Findings,
  tools: Tools,
): string | undefined {
  return writeOverview(overviewOf(summary, findings, tools), pages, tools.host);
}

function overviewOf(
  summary: FuzzSessionSummary,
  { reports: found, saved }: Findings,
  tools: Tools,
): Overview {
  const { session, totals, different, runsHere } = summary;
  const { options, examiner } = tools;
  const reports = found.toSorted((one, other) => one.firstRun - other.firstRun);
  const failing = saved.flatMap(({ run }) => failingIn(run));
  // A bug that an earlier fuzz session has saved is shown by that file.
  const earlier = reports.map(({ known }) => failing.find(({ result }) => result.file === known));
  const unseen = failing.filter((outcome) => !earlier.includes(outcome));
  const shown = [...earlier, ...unseen];
  const { firstReached, runs } = totals;
  const points = SITUATIONS.filter(
    ({ id }) => examiner.reach.situations.includes(id) || firstReached?.[id] !== undefined,
  );
  const tested = session.implementation ?? testedName({ bug: session.bug ?? undefined });
  return {
    kind: 'fuzz',
    isPassed: summary.status === EXIT.ok,
    title: titleOf(summary),
    facts: [
      tested ?? 'the built-in Raft',
      ...(session.stage ? [`stage ${session.stage}`] : []),
      ...(options.shard ? [`shard ${shardText(options.shard)}`] : []),
      summary.moments ? momentsText(summary.moments) : `profile ${session.profile}`,
      `seed ${session.seed}`,
      `edition ${session.edition}`,
      ...(session.failOn ? [`--fail-on ${session.failOn}`] : []),
      ...(runsHere < runs ? [`resumed after ${counted(runs - runsHere, 'run')}`] : []),
      counted(totals.ticks, 'tick'),
    ],
    command: summary.command,
    counts: countsOf(summary),
    problems: [
      ...(different > 0 ? [`${counted(different, 'run')} not deterministic`] : []),
      ...saved.flatMap(({ file, run }) =>
        run.kind === 'unreadable' ? `${file} cannot run: ${run.problem}` : [],
      ),
    ],
    bugs: [
      ...reports.map((report, at) => foundBug(report, report.outcome ?? earlier[at], tools)),
      ...unseen.map(savedBug),
    ],
    tests: saved
      .flatMap(({ run }) => (run.kind === 'ran' ? run.outcomes : []))
      .map((outcome) => ({
        ...rowOf(outcome, dirname(outcome.result.file)),
        bug: shown.includes(outcome) ? shown.indexOf(outcome) : undefined,
      })),
    warnings: [],
    account: summary,
    ...(runs > 0 && { growth: { from: options.range.from, runs, points, firstReached } }),
  };
}

function titleOf(summary: FuzzSessionSummary): string {
  const { totals, bugs, savedFailing, interrupted, status, different, session } = summary;
  const runs = counted(totals.runs, 'run');
  const passed = heldIn(totals);
  const clean = passed === totals.runs ? `${runs} passed` : `${grouped(passed)} of ${runs} passed`;
  const risen = risenCount(summary.knownFindings);
  const isUncovered =
    session.coverage && status === EXIT.failed && !risen && bugs + savedFailing === 0;
  return [
    bugs > 0 ? `${counted(bugs, 'bug')} in ${runs}` : clean,
    ...(savedFailing > 0 ? [`${counted(savedFailing, 'saved scenario')} still failing`] : []),
    ...(risen ? [risen] : []),
    ...(different > 0 ? ['not deterministic'] : []),
    ...(isUncovered ? ['but --coverage is incomplete'] : []),
    ...(interrupted ? ['interrupted'] : []),
  ].join(', ');
}

function countsOf({ totals }: FuzzSessionSummary): Count[] {
  const counts: Count[] = [
    { status: 'failed', count: totals.failed, label: 'failed' },
    { status: 'passed', count: heldIn(totals), label: 'passed' },
    { status: 'known', count: totals.accepted, label: 'ended by known bugs' },
    { status: 'known', count: totals.continued, label: 'went on past known bugs' },
    { status: 'skipped', count: totals.skipped, label: 'skipped' },
  ];
  return counts.filter(({ count }) => count > 0);
}

/** Without an outcome, because its run did not come back or `merge` has no adapter, a bug has only its message. */
function foundBug(
  { runs, firstRun, smallest, shrunk, plan, known }: BugReport,
  outcome: SavedOutcome | undefined,
  { options, folder, examiner }: Tools,
): Bug {
  const file = shrunk ?? plan ?? known;
  const text = folder.textOf(file) ?? '';
  const lines = statementsOf(text);
  const replay = { file: file ?? '', seed: null, line: null, name: null, tested: options };
  const rule = smallest.finding?.rule;
  // Shrinking changes the numbers of nodes, so the message is not about the scenario beside it.
  const story = [`In the whole run: ${smallest.message.split('\n', 1)[0]}`];
  if (examiner.engine === undefined)
    story.push(
      'For the steps and the viewer, give `merge` the `--adapter`, `--bug` and `--known` of the shards.',
    );
  const bug = outcome
    ? bugOf(outcome, lines)
    : {
        title: findRule(rule)?.headline ?? smallest.property,
        ...{ story, rule },
        ...{ scenario: lines, tags: [], steps: [], facts: [] },
        commands:
          file === null ? [] : [['Run this scenario', reproduceCommandLine(replay)] as const],
      };
  const state =
    shrunk === null ? (known === null ? 'Not shrunk' : 'Saved earlier') : shrunkCaption(text);
  const recorded =
    smallest.origin === undefined ? { ticket: smallest.ticket } : { file: plan ?? replay.file };
  const whole = reproduceCommandLine({ ...replay, ...recorded });
  return {
    ...bug,
    count: counted(runs, 'run'),
    caption: `${state}: ${file ?? ''}`,
    commands: [...bug.commands, ['Replay the whole run', whole]],
    firstRun,
  };
}

function savedBug(outcome: SavedOutcome): Bug {
  const { file } = outcome.result;
  const bug = bugOf(outcome, statementsOf(outcome.sources.get(file) ?? ''));
  return { ...bug, count: 'still fails', caption: `Saved earlier: ${file}` };
}
