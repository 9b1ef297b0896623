// Why a test did not pass, for people: the cause, what explains it, and the commands to type next.

import { type Output, sentenceWidth } from '../../system/host.ts';
import {
  counted,
  type FailureLook,
  failureSections,
  hanging,
  headlineOf,
  indented,
  nextCommands,
  renderFacts,
  type Replay,
  type Style,
} from '../../../sim/view/index.ts';
import type { TestOutcome } from './reporter.ts';

/** How a report is drawn. */
export interface ReportLook extends FailureLook {
  readonly style: Style;
}

/** How reports look on an output. */
export function reportLook(out: Output, style: Style): ReportLook {
  const columns = sentenceWidth(out);
  return { style, columns, width: out.terminal ? columns - 2 : Infinity };
}

/** What is reported. Without a `replay` there is no command that shows it again. */
export type Reported = Pick<TestOutcome, 'result' | 'difference' | 'suite'> & {
  readonly replay: Replay | null;
};

/** The whole report of a failed test; empty for any other. `details` are its output and notes. */
export function renderFailure(
  outcome: Reported,
  look: ReportLook,
  details: readonly string[] = [],
): string[] {
  const { result, difference, replay } = outcome;
  const { failure, test, verdict, seed, ticks, hash } = result;
  const { style, columns, width = Infinity } = look;
  const headline = difference?.message ?? (failure && headlineOf(failure));
  if (headline === undefined) return [];
  const mark = difference !== undefined || verdict === 'broken' ? '!' : '✗';
  const run = `${test} (seed ${seed}, ${counted(ticks, 'tick')}, hash ${hash})`;
  const source = outcome.suite?.source;
  const runs = difference && [
    `first run   ${difference.first}`,
    `second run  ${difference.second}`,
  ];
  const sections = [
    runs?.flatMap((line) => hanging(line, width)) ?? [],
    ...(failure === undefined ? [] : failureSections(failure, look)),
    details,
    replay === null
      ? []
      : [
          ...renderFacts(
            [...(source === undefined ? [] : [['source', source] as const]), [verdict, run]],
            columns,
            style,
            width,
          ),
          ...nextCommands(replay, failure, style),
        ],
  ];
  return [
    ...hanging(`${mark} ${headline}`, width + 2).map((line) => style.bad(line)),
    ...sections
      .flatMap((section) => (section.length === 0 ? [] : ['', ...indented(section)]))
      .slice(1),
  ];
}
