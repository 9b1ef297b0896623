// Says what has failed before the search for its cause begins, because the report waits for that search.

import type { Failure, TestCase, TestResult } from '../../../dsl/index.ts';
import { wrappedWithHangingIndent, reportOpeningOf, printable } from '../../../sim/view/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import { explainTest } from '../../system/execute.ts';
import { type Host, lineWidth } from '../../system/host.ts';
import type { Progress } from '../../system/progress.ts';
import { paintFor } from '../paint.ts';
import { reportLook } from './failure.ts';

/** On the built-in Raft, most searches are over before anybody could read a line. */
const BUILT_IN_DELAY_MS = 1_000;

/** As `explainTest`, but first writes the headline and the place of the failure to standard error. */
export function announceAndExplain(
  engine: Engine,
  test: TestCase,
  result: TestResult,
  host: Host,
  progress: Progress,
): Promise<TestResult> {
  const { failure } = result;
  const { interrupted } = host;
  if (failure === undefined || engine.findCause === undefined || interrupted.aborted)
    return Promise.resolve(result);
  // `findCause` does not search for a cause if the Raft seems to have only elections.
  if (failure.suggestedStage?.stage === 'elections') return Promise.resolve(result);
  let due = host.now() + (engine.implementation === undefined ? BUILT_IN_DELAY_MS : 0);
  const announceIfDue = (): void => {
    if (host.now() < due) return;
    due = Infinity;
    announce(failure, host, progress, '  searching for the cause (--no-cause skips this)');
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
