// Says that the search for a failure's cause is running, and what has failed if the report has to
// wait.

import type { Failure, TestCase, TestResult } from '../../../dsl/index.ts';
import { wrappedWithHangingIndent, reportOpeningOf, printable } from '../../../sim/view/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import { explainTest } from '../../system/execute.ts';
import { type Host, lineWidth } from '../../system/host.ts';
import type { Progress } from '../../system/progress.ts';
import { paintFor } from '../paint.ts';
import { reportLook } from './failure.ts';

/** On the built-in Raft, most searches are over before anybody could read a line. */
const QUIET_MS = 1_000;

const SEARCHING = '  searching for the cause (--no-cause skips this)';

/**
 * The options with which a report waits for the search, whose findings, page or events it needs.
 */
const WAITING_OPTIONS = [
  'verbose',
  'html',
  'update',
  'trace',
  'traceForm',
  'traceOut',
  'request',
] as const;

export function reportsBeforeSearch(
  options: Partial<Record<(typeof WAITING_OPTIONS)[number], string | boolean | undefined>>,
): boolean {
  return WAITING_OPTIONS.every((name) => options[name] === undefined || options[name] === false);
}

/**
 * As `explainTest`, but says so on standard error if it takes a while. Unless the failure
 * `isReported` already, that begins with its headline and its place.
 */
export function announceAndExplain(
  engine: Engine,
  test: TestCase,
  result: TestResult,
  { host, progress, isReported }: { host: Host; progress: Progress; isReported: boolean },
): Promise<TestResult> {
  const { failure } = result;
  const { interrupted } = host;
  if (failure === undefined || engine.findCause === undefined || interrupted.aborted)
    return Promise.resolve(result);
  // `findCause` does not search for a cause if the Raft seems to have only elections.
  if (failure.suggestedStage?.stage === 'elections') return Promise.resolve(result);
  let due = host.now() + (isReported || engine.implementation === undefined ? QUIET_MS : 0);
  const announceIfDue = (): void => {
    if (host.now() < due) return;
    due = Infinity;
    if (!isReported) return announce(failure, host, progress, SEARCHING);
    progress.hide();
    host.err.write(`${wrappedWithHangingIndent(SEARCHING, lineWidth(host.err)).join('\n')}\n`);
  };
  announceIfDue();
  return explainTest(engine, test, result, interrupted, {
    update: (share, facts) => {
      announceIfDue();
      progress.update(share, facts);
    },
  });
}

/** Writes the headline and the place of a failure to standard error. */
export function announce(
  failure: Failure,
  { err }: Host,
  progress: Progress,
  ...more: readonly string[]
): void {
  const style = paintFor(err);
  const { title, facts } = reportOpeningOf(failure, { ...reportLook(err, style), detail: 'brief' });
  const place = facts.flatMap(([label, text]) =>
    label === 'where' ? `  where  ${printable(text)}` : [],
  );
  const lines = [...place, ...more];
  const width = lineWidth(err);
  progress.hide();
  const all = [
    ...wrappedWithHangingIndent(`✗ ${title}`, width).map(style.bad),
    ...lines.flatMap((line) => wrappedWithHangingIndent(line, width)),
  ];
  err.write(`${all.join('\n')}\n`);
}
