// Tells the user that the search for a failure's cause is running. If the report has to wait for
// that search, it also says what has failed.

import type { Failure, TestCase, TestResult } from '../../../../dsl/index.ts';
import {
  wrappedWithHangingIndent,
  reportOpeningOf,
  printable,
} from '../../../../sim/view/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { withFailureCause } from '../../../system/runs/execute.ts';
import { type CommandHost, maxLineWidth } from '../../../system/common/host.ts';
import type { ProgressDisplay } from '../../../system/common/progress.ts';
import { textStylesFor } from '../common/paint.ts';
import { reportLayoutFor } from './failure.ts';

/**
 * How long the search for a failure's cause runs before the user is told about it. On the built-in
 * Raft, most searches end sooner.
 */
const ANNOUNCE_DELAY_MS = 1_000;

const CAUSE_SEARCH_NOTICE = '  searching for the cause (--no-cause skips this)';

/**
 * With any of these options, a failure is reported only after the search for its cause, because the
 * report needs the search's results, the HTML page or the trace events.
 */
const OPTIONS_THAT_WAIT_FOR_CAUSE = [
  'verbose',
  'html',
  'update',
  'trace',
  'traceForm',
  'traceOut',
  'request',
] as const;

export function reportsBeforeCauseSearch(
  options: Partial<
    Record<(typeof OPTIONS_THAT_WAIT_FOR_CAUSE)[number], string | boolean | undefined>
  >,
): boolean {
  return OPTIONS_THAT_WAIT_FOR_CAUSE.every(
    (name) => options[name] === undefined || options[name] === false,
  );
}

/**
 * Like `withFailureCause`, but announces a slow search on stderr. Unless `isReported` is true, the
 * announcement begins with the failure's headline and location.
 */
export function findCauseWithAnnouncement(
  engine: Engine,
  test: TestCase,
  result: TestResult,
  {
    host,
    progress,
    isReported,
  }: { host: CommandHost; progress: ProgressDisplay; isReported: boolean },
): Promise<TestResult> {
  const { failure } = result;
  const { interrupted } = host;
  if (failure === undefined || !engine.searchesCause || interrupted.aborted)
    return Promise.resolve(result);
  // There is no search to announce: `findCause` makes none if the Raft seems to implement only
  // elections, or if the failure does not repeat.
  if (failure.suggestedStage?.stage === 'elections' || failure.secondRun !== undefined)
    return Promise.resolve(result);
  let due =
    host.now() + (isReported || engine.implementation === undefined ? ANNOUNCE_DELAY_MS : 0);
  const announceIfDue = (): void => {
    if (host.now() < due) return;
    due = Infinity;
    if (!isReported) return printFailureHeadline(failure, host, progress, CAUSE_SEARCH_NOTICE);
    progress.hide();
    host.err.write(
      `${wrappedWithHangingIndent(CAUSE_SEARCH_NOTICE, maxLineWidth(host.err)).join('\n')}\n`,
    );
  };
  announceIfDue();
  return withFailureCause(engine, test, result, interrupted, {
    update: (share, facts) => {
      announceIfDue();
      progress.update(share, facts);
    },
  });
}

/** Writes the headline and the place of a failure to standard error. */
export function printFailureHeadline(
  failure: Failure,
  { err }: CommandHost,
  progress: ProgressDisplay,
  ...more: readonly string[]
): void {
  const style = textStylesFor(err);
  const { title, facts } = reportOpeningOf(failure, {
    ...reportLayoutFor(err, style),
    detail: 'brief',
  });
  const place = facts.flatMap(([label, text]) =>
    label === 'where' ? `  where  ${printable(text)}` : [],
  );
  const lines = [...place, ...more];
  const width = maxLineWidth(err);
  progress.hide();
  const all = [
    ...wrappedWithHangingIndent(`✗ ${title}`, width).map(style.bad),
    ...lines.flatMap((line) => wrappedWithHangingIndent(line, width)),
  ];
  err.write(`${all.join('\n')}\n`);
}
