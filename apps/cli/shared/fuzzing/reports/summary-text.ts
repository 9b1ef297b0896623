// The text summary at the end of a fuzz session: its counts, and briefly what was not tested.

import { dirname } from 'node:path';
import { activityText } from '../../../../../dsl/index.ts';
import { counted, grouped, printable, type Style } from '../../../../../sim/view/index.ts';
import { commandName, shellQuoted, targetFlagsText } from '../../../../command-line/index.ts';
import { EXIT_STATUS } from '../../../../system/common/exit.ts';
import { secondsText, speedText } from '../../../../system/common/progress.ts';
import {
  caveatLines,
  exemptionLines,
  isUnreachedStateGap,
  isSkippedTestGap,
  briefCaveatLines,
  adapterNextStepLine,
} from '../../report/account.ts';
import {
  tooFrequentBugBlocks,
  tooFrequentCountText,
  wrapUnlessCommand,
} from '../../report/known-lines.ts';
import { briefCommonCauseLines } from '../../report/common-cause.ts';
import { warningLines } from '../../report/warnings.ts';
import { runSpecAt } from '../../session/run-ids.ts';
import { shardText } from '../shard.ts';
import { REPORT_PHRASES } from '../../report/phrases.ts';
import type { FuzzSessionStartInfo, FuzzSessionSummary } from './report.ts';
import { lacksSuccess, missedSometimes, NO_SUCCESS_TEXT, serviceLines } from './service-lines.ts';
import { testedRaftName } from './subject-name.ts';
import {
  sessionHashText,
  passedRunCount,
  timedOutRunCount,
  timedOutText,
} from '../../session/totals.ts';
import { type InjectionPointCounts, formatInjectionPointCounts } from '../injection-points.ts';
import { stageAdviceLines } from '../../report/suggested-stage.ts';

/** The most lines in the report of a session without failures, warnings and known bugs. */
const PASSING_REPORT_LINES_MAX = 4;

/** After a report has printed this many lines, its start may have scrolled off the screen. */
const SCREEN_LINES = 50;

/**
 * The number of saved scenario files that no longer fail, by reason: the bug is `fixed`, the file
 * is `passing` but the fix is unconfirmed, the violated rule is `waived`, or the file is `skipped`.
 */
export type SavedScenarioCounts = Readonly<
  Record<'fixed' | 'passing' | 'waived' | 'skipped', number>
>;

/** The text reporter's state that is needed to format the summary of a fuzz session. */
export interface SummaryContext {
  readonly head: FuzzSessionStartInfo;
  readonly saved: SavedScenarioCounts;
  /** How many lines the report printed before the summary. */
  readonly printed: number;
  readonly style: Style;
  readonly width: number;
}

export function fuzzSummaryLines(summary: FuzzSessionSummary, context: SummaryContext): string[] {
  const { head, printed, style, width } = context;
  const { knownFindings, ruleWarnings, commonCause } = summary;
  const missed = missedSometimes(summary.totals, summary.session, head.shard !== undefined);
  // Most gaps of random runs are usual, but these kinds ask something of the user.
  const gaps = summary.gaps.filter(({ code }) => /^(deploy|service)\//.test(code));
  const account =
    head.verbose === true
      ? [...exemptionLines(summary), ...caveatLines(summary)]
      : caveatLines({ gaps, knownFindings, optionNotes: summary.optionNotes });
  const before = [
    ...serviceLines(summary.totals, missed, style),
    ...tooFrequentBugBlocks(knownFindings).flatMap(([title, ...rest]) => [
      style.bad(`✗ ${title}`),
      ...rest,
      '',
    ]),
    ...account.flatMap((line) => wrapUnlessCommand(line, width)),
    ...(account.length > 0 ? [''] : []),
    ...warningLines(ruleWarnings, style, width),
    ...(printed > SCREEN_LINES || head.verbose === true
      ? briefCommonCauseLines(commonCause, style, width)
      : []),
    ...(commonCause?.suggestedStage ? [] : stageAdviceLines(summary.suggestedStage, style, width)),
  ];
  const notes = [
    ...(head.verbose === true ? [] : briefNotCheckedLines(summary)),
    ...nextStepAdviceLines(summary, context),
  ];
  const counts = [runCountsLine(summary, context), ...activityLines(summary)];
  if (summary.injectionPoints !== undefined) {
    const tried = injectionProgressLines(summary.injectionPoints, summary.interrupted, style);
    return [...(printed > 0 ? [''] : []), ...before, ...counts, ...tried, ...notes];
  }
  const isBrief = printed < PASSING_REPORT_LINES_MAX - counts.length && before.length === 0;
  if (!isBrief) return [...(printed > 0 ? [''] : []), ...before, ...counts, ...notes];
  const last = PASSING_REPORT_LINES_MAX - printed - counts.length - 1;
  const rest = notes.length > last ? [notes.slice(last).join(' ')] : [];
  return [...counts, ...notes.slice(0, last), ...rest];
}

function runCountsLine(
  summary: FuzzSessionSummary,
  { head, saved, style }: SummaryContext,
): string {
  const { totals, bugs, savedFailing, different, interrupted, session, status } = summary;
  const { runs, skipped, accepted, continued } = totals;
  const timedOut = timedOutRunCount(totals);
  const failed = totals.failed - timedOut;
  const passed = passedRunCount(totals);
  const risen = tooFrequentCountText(summary.knownFindings);
  const warned = summary.ruleWarnings?.length ?? 0;
  const unreached = missedSometimes(totals, session, head.shard !== undefined).length;
  const files = (count: number): string => counted(count, 'saved scenario');
  const parts = [
    passed > 0 && style.good(`${grouped(passed)} passed`),
    failed > 0 && style.bad(`${grouped(failed)} failed, ${counted(bugs, 'bug')}`),
    timedOut > 0 && style.bad(timedOutText(timedOut)),
    accepted > 0 && style.remark(`${grouped(accepted)} ${REPORT_PHRASES.endedByKnownBugs}`),
    continued > 0 && style.remark(`${grouped(continued)} ${REPORT_PHRASES.pastKnownBugs}`),
    skipped > 0 && style.remark(`${grouped(skipped)} skipped`),
    warned > 0 && style.remark(`${counted(warned, 'rule')} warned`),
    risen !== undefined && style.bad(risen),
    lacksSuccess(totals, session, head.shard !== undefined) && style.bad(NO_SUCCESS_TEXT),
    unreached > 0 && style.bad(`${grouped(unreached)} \`sometimes\` never reached`),
    savedFailing > 0 && style.bad(`${files(savedFailing)} ${REPORT_PHRASES.stillFailing}`),
    saved.fixed > 0 && style.good(`${files(saved.fixed)} fixed`),
    saved.passing > 0 && style.remark(`${files(saved.passing)} ${REPORT_PHRASES.passingNow}`),
    saved.waived > 0 && style.remark(`${files(saved.waived)} ${REPORT_PHRASES.passingByWaiver}`),
    saved.skipped > 0 && style.remark(`${files(saved.skipped)} skipped`),
    different > 0 && style.bad(`${counted(different, 'run')} ${REPORT_PHRASES.notDeterministic}`),
    different === 0 && session.audit && 'each made twice with the same hash',
    interrupted && style.remark('interrupted'),
  ].filter((part) => part !== false);
  const mark = status === EXIT_STATUS.ok ? style.good('✓') : interrupted ? '-' : style.bad('✗');
  const what = `${mark} ${counted(runs, 'run')} on ${testedRaftName(session)}`;
  const facts = style.faint(`(${sessionDetailLabels(summary, head).join(', ')})`);
  return `${what}${parts.length === 0 ? '' : `: ${parts.join(', ')}`}  ${facts}`;
}

/** What the runs did, and how long ago the search last paid, which tells whether more runs would. */
function activityLines({ totals, session, lastNewBugRun }: FuzzSessionSummary): string[] {
  const { activity, runs } = totals;
  // A state machine that fails alone, or that has a Raft of its own, makes no random run on a cluster.
  const isIdle =
    totals.service?.alone !== undefined &&
    !activity?.faults &&
    (totals.failed === runs || !activity?.acknowledgedWrites);
  const sentences = [
    activity && !isIdle && `${runs === 1 ? 'It' : 'They'} had ${activityText(activity)}.`,
    lastNewBugRun !== undefined &&
      runs > 1 &&
      `Run ${runSpecAt(session, lastNewBugRun).seed} found the last new bug.`,
  ].filter((sentence) => typeof sentence === 'string');
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}

function injectionProgressLines(
  injectionPoints: InjectionPointCounts,
  interrupted: boolean,
  style: Style,
): string[] {
  const { command } = injectionPoints;
  const rest = command === undefined || interrupted ? [] : [`To try all: ${style.strong(command)}`];
  return [formatAsSentence(formatInjectionPointCounts(injectionPoints)), ...rest];
}

function sessionDetailLabels(summary: FuzzSessionSummary, head: FuzzSessionStartInfo): string[] {
  const { session, totals, milliseconds, runsHere, searchMilliseconds } = summary;
  const { shard, merged, verbose = false } = head;
  return [
    shard !== undefined && `shard ${shardText(shard)}`,
    merged !== undefined && counted(merged, 'shard'),
    `seed ${session.seed}`,
    verbose && `${grouped(totals.ticks)} ticks`,
    `hash ${sessionHashText(totals)}`,
    secondsText(milliseconds),
    verbose && speedText(runsHere, searchMilliseconds),
  ].filter((fact) => fact !== false);
}

/** What was not checked, with one line for each kind. `--verbose` lists the details. */
function briefNotCheckedLines(summary: FuzzSessionSummary): string[] {
  const { waivers = [], nextStep, gaps, session } = summary;
  const skip = gaps.find(isSkippedTestGap);
  // Leave out the states that an `aim for` line did not reach: random runs always miss some.
  const told = { gaps: gaps.filter((gap) => !isUnreachedStateGap(gap)), waivers };
  return [
    ...(skip === undefined ? [] : [`skipped in ${counted(skip.runs, 'run')}: ${skip.text}`]),
    ...briefCaveatLines(told, session.implementation === undefined),
    ...(nextStep === undefined ? [] : [adapterNextStepLine(nextStep)]),
  ].map((line) => printable(formatAsSentence(line)));
}

function formatAsSentence(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
}

/** The lines that say what to do next. Each ends in a path or a command to copy. */
function nextStepAdviceLines(
  summary: FuzzSessionSummary,
  { head, style }: SummaryContext,
): string[] {
  const { overview, shardFile, interrupted, command } = summary;
  const { adapter, known, project, builtIn } = head;
  const tested = targetFlagsText({ adapter, known, project, builtIn });
  const merge =
    shardFile && `${commandName()} merge ${shellQuoted(dirname(shardFile))} OTHER_FOLDERS${tested}`;
  return [
    ...(head.isQuick === true && summary.totals.failed > 0
      ? [
          `The search ended at the first failure. To look for more bugs, add ${style.strong(`--runs ${head.runs}`)}`,
        ]
      : []),
    ...(overview === undefined ? [] : [`Overview: ${style.strong(shellQuoted(overview))}`]),
    ...(merge === undefined ? [] : [`When all shards have ended: ${style.strong(merge)}`]),
    ...(interrupted ? [`To continue: ${style.strong(command)}`] : []),
  ];
}
