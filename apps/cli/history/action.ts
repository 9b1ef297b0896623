// `whitewater history`: checks client histories for linearizability, and shows each violation.

import {
  HISTORY_STEPS_MAX,
  type Unchecked,
  type ViolationWindow,
  windowLines,
  windowSentence,
} from '../../../sim/linearizability/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { yieldToEventLoop, type CommandHost, writeJson } from '../../system/common/host.ts';
import { counted, grouped, printable, type Style } from '../../../sim/view/index.ts';
import { shellQuoted } from '../../command-line/index.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import { findHistories, type HistoryInputFiles } from './find.ts';
import { readAndCheckHistory, type HistoryOutcome } from './judge.ts';

/** The flags of `history`, before defaults are applied. */
export interface HistoryFlags {
  readonly budget?: number | undefined;
  readonly keyed?: true | undefined;
  readonly initial?: string | undefined;
  readonly anyInitial?: true | undefined;
  readonly ignoreNilReads?: true | undefined;
  readonly ignore?: readonly string[] | undefined;
  readonly json?: true | undefined;
}

/** The number of histories with each verdict. */
interface VerdictCounts {
  linearizable: number;
  violated: number;
  unknown: number;
  unreadable: number;
}

/** Checks each history for linearizability, and prints its verdict. */
export async function historyCommand(
  paths: readonly string[],
  typed: HistoryFlags,
  host: CommandHost,
): Promise<ExitStatus> {
  const { budget = HISTORY_STEPS_MAX, keyed = false, initial, anyInitial, ignoreNilReads } = typed;
  if (anyInitial && initial !== undefined)
    throw new UsageError(
      '--initial and --any-initial contradict each other',
      'leave out one of them',
    );
  const histories = await findHistories(paths, host);
  const files = histories.flatMap((history) => history.files);
  const tally: VerdictCounts = { linearizable: 0, violated: 0, unknown: 0, unreadable: 0 };
  const style = textStylesFor(host.out);
  for (const history of histories) {
    await yieldToEventLoop();
    if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
    const outcome = readAndCheckHistory(
      history,
      { keyed, initial, anyInitial, ignoreNilReads, ignore: typed.ignore ?? [] },
      budget,
    );
    tally[outcome.kind === 'checked' ? outcome.verdict : 'unreadable'] += 1;
    if (typed.json) writeHistoryJson(history, outcome, typed, host);
    else writeHistoryReport(history, outcome, typed, style, host);
  }
  const status = exitStatusForVerdicts(tally);
  if (typed.json) writeJson(host.out, { type: 'summary', files: files.length, ...tally, status });
  else host.out.write(`${formatVerdictCounts(tally, files.length, style)}\n`);
  return status;
}

/**
 * Returns the exit status of `history`. Unreadable input takes priority, and an unknown verdict
 * counts as a failure.
 */
function exitStatusForVerdicts({ unreadable, violated, unknown }: VerdictCounts): ExitStatus {
  if (unreadable > 0) return EXIT_STATUS.usage;
  return violated > 0 || unknown > 0 ? EXIT_STATUS.failed : EXIT_STATUS.ok;
}

function writeHistoryReport(
  history: HistoryInputFiles,
  outcome: HistoryOutcome,
  { budget = HISTORY_STEPS_MAX, initial, anyInitial, ignoreNilReads }: HistoryFlags,
  style: Style,
  host: CommandHost,
): void {
  if (outcome.kind === 'unreadable') {
    host.out.write(`${style.bad('error:')} ${printable(outcome.message)}\n`);
    return;
  }
  const { check, unit, unchecked, ignored, unknownResults, readsLeftOut, hint } = outcome;
  const { verdict, operations, keys, steps, window } = check;
  const facts = [counted(operations, 'operation')];
  if (unknownResults > 0) facts.push(counted(unknownResults, 'unknown result'));
  if (readsLeftOut > 0) facts.push(`${counted(readsLeftOut, 'read')} left out`);
  facts.push(counted(keys, 'key'), counted(steps, 'step'));
  if (history.files.length > 1) facts.unshift(counted(history.files.length, 'file'));
  if (initial !== undefined) facts.push(`--initial ${printable(shellQuoted(initial))}`);
  if (anyInitial) facts.push('--any-initial');
  if (ignoreNilReads) facts.push('--ignore-nil-reads');
  const whyUnknown = {
    linearizable: 'no violation in the parts that can be checked',
    violated: 'not linearizable, unless what is ignored explains that',
    unknown: `the budget of ${counted(budget, 'step')} ended`,
  }[verdict];
  const [mark, said] = {
    linearizable: [style.good('✓'), 'linearizable'],
    violated: [style.bad('✗'), style.bad('not linearizable')],
    unknown: [style.remark('?'), style.remark(`unknown: ${whyUnknown}`)],
  }[outcome.verdict];
  host.out.write(
    `${mark} ${printable(history.shown)}: ${said}  ${style.faint(`(${facts.join(', ')})`)}\n`,
  );
  for (const line of [
    ...formatSkippedInput('not checked', unchecked),
    ...formatSkippedInput('ignored', ignored),
  ])
    host.out.write(`    ${printable(line)}\n`);
  if (window === undefined) {
    if (hint !== undefined) host.out.write(`    hint: ${printable(hint)}\n`);
    return;
  }
  const lines = [`${windowSentence(window, unit)}.`, '', ...windowLines(window, unit)];
  if (hint !== undefined) lines.push('', `hint: ${hint}`);
  const shown = lines.map((line) => (line === '' ? '' : `    ${printable(line)}`));
  host.out.write(`\n${shown.join('\n')}\n\n`);
}

/**
 * The most "not checked" or "ignored" lines that are printed for one history. Without a limit, a
 * history in which every event has a different unknown field would fill the screen.
 */
const MAX_SKIPPED_INPUT_LINES = 12;

function formatSkippedInput(label: string, remarks: readonly Unchecked[]): readonly string[] {
  const lines = remarks.slice(0, MAX_SKIPPED_INPUT_LINES).map(({ what, count, line, file }) => {
    const first = file === undefined ? `line ${line}` : `${file}:${line}`;
    return `${label}: ${what} (${count === 1 ? first : `${first} and ${grouped(count - 1)} more`})`;
  });
  const more = remarks.length - lines.length;
  return more === 0 ? lines : [...lines, `${label}: ${grouped(more)} more, which --json lists`];
}

function formatVerdictCounts(tally: VerdictCounts, files: number, style: Style): string {
  const parts = [style.good(`${grouped(tally.linearizable)} linearizable`)];
  if (tally.violated > 0) parts.push(style.bad(`${grouped(tally.violated)} not linearizable`));
  if (tally.unknown > 0) parts.push(style.remark(`${grouped(tally.unknown)} unknown`));
  if (tally.unreadable > 0)
    parts.push(style.bad(`${counted(tally.unreadable, 'file')} with errors`));
  return `${parts.join(', ')}  ${style.faint(`(${counted(files, 'file')})`)}`;
}

function writeHistoryJson(
  history: HistoryInputFiles,
  outcome: HistoryOutcome,
  { initial, anyInitial, ignoreNilReads }: HistoryFlags,
  host: CommandHost,
): void {
  if (outcome.kind === 'unreadable') {
    const { message, place } = outcome;
    writeJson(host.out, { type: 'unreadable', file: history.shown, ...place, message });
    return;
  }
  const { window, ...rest } = outcome.check;
  const shown = window === undefined ? {} : { window: counterexampleJson(window, outcome.unit) };
  const { verdict, unchecked, ignored, unknownResults, readsLeftOut, hint } = outcome;
  const skipped = unchecked.length === 0 ? {} : { unchecked };
  writeJson(host.out, {
    type: 'history',
    file: history.shown,
    ...(history.files.length > 1 && { files: history.files.map((file) => file.shown) }),
    ...rest,
    ...{ verdict, unknownResults, readsLeftOut, initial, anyInitial, ignoreNilReads, hint },
    ...skipped,
    ...(ignored.length > 0 && { ignored }),
    ...shown,
  });
}

/**
 * Converts the part of a history that is not linearizable into an object for `--json`. The
 * offending operation becomes its offset in `operations`, and infinite times become null in JSON.
 */
function counterexampleJson(window: ViolationWindow, unit: string): object {
  const { culprit, sources: _sources, ...rest } = window;
  const sentence = windowSentence(window, unit);
  return { ...rest, unit, culprit: window.operations.indexOf(culprit), sentence };
}
