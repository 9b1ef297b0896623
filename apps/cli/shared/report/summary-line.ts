// The last line of the text report: the number of tests with each verdict, and the Raft tested.

import {
  counted,
  grouped,
  wrappedWithHangingIndent,
  type Style,
} from '../../../../sim/view/index.ts';
import { REPORT_PHRASES } from './phrases.ts';
import type { RunSummary } from './reporter.ts';

/** A part of the summary line, with the function that colours it. */
interface SummaryPart {
  readonly text: string;
  readonly mark: (text: string) => string;
}

/**
 * The summary line, or one line per part if it does not fit into `width`. `seed` is the seed of
 * tests without a `seed` line.
 */
export function summaryLines(
  summary: RunSummary,
  { seed, raft }: { readonly seed: string; readonly raft: string },
  style: Style,
  width: number,
): string[] {
  const seconds = (summary.milliseconds / 1000).toFixed(summary.milliseconds < 10_000 ? 2 : 0);
  const files = counted(summary.files, 'file');
  const { seeds } = summary;
  const which =
    seeds === undefined
      ? `${REPORT_PHRASES.defaultSeed} ${seed}`
      : `seeds ${seeds.first}..${seeds.last}, ${counted(seeds.runs, 'run')}`;
  const tail = `(${files}, ${which}, ${seconds} s)`;
  const parts = summaryLineParts(summary, style);
  const head = parts.map(({ text }) => text).join(', ');
  const on = `on ${raft}`;
  const marked = `${parts.map(({ text, mark }) => mark(text)).join(', ')} ${on}`;
  if (`${head} ${on}  ${tail}`.length <= width) return [`${marked}  ${style.faint(tail)}`];
  const tails = wrappedWithHangingIndent(tail, width).map(style.faint);
  if (`${head} ${on}`.length <= width) return [marked, ...tails];
  const lines = parts.flatMap(({ text, mark }, at) =>
    wrappedWithHangingIndent(at === parts.length - 1 ? text : `${text},`, width).map(mark),
  );
  return [...lines, ...wrappedWithHangingIndent(on, width), ...tails];
}

/**
 * Returns the suffix that counts the passed tests that did not reach their intended state, such as
 * " (2 with a missed aim)". Empty if there are none.
 */
export function unreachedStatesSuffix({ suite }: RunSummary): string {
  const missed = suite?.missedAims.length ?? 0;
  return missed === 0 ? '' : ` (${grouped(missed)} with a missed aim)`;
}

function summaryLineParts(summary: RunSummary, style: Style): SummaryPart[] {
  const { verdicts, badFiles, different, notRun, filesNotReached } = summary;
  const aims = unreachedStatesSuffix(summary);
  const parts: SummaryPart[] = [
    { text: `${grouped(verdicts.passed)} passed${aims}`, mark: style.good },
  ];
  const add = (count: number, text: string, mark: SummaryPart['mark']): void => {
    if (count > 0) parts.push({ text, mark });
  };
  for (const verdict of ['failed', 'violated', 'stalled', 'broken'] as const) {
    add(verdicts[verdict], `${grouped(verdicts[verdict])} ${verdict}`, style.bad);
  }
  add(summary.accepted, `${grouped(summary.accepted)} ${REPORT_PHRASES.knownToFail}`, style.remark);
  const { inconclusive = 0 } = summary;
  add(inconclusive, `${grouped(inconclusive)} inconclusive`, style.remark);
  add(verdicts.skipped, `${grouped(verdicts.skipped)} skipped`, style.remark);
  const warned = summary.ruleWarnings?.length ?? 0;
  add(warned, `${counted(warned, 'rule')} warned`, style.remark);
  add(different, `${counted(different, 'test')} ${REPORT_PHRASES.notDeterministic}`, style.bad);
  add(badFiles, `${counted(badFiles, 'file')} ${REPORT_PHRASES.withErrors}`, style.bad);
  const pinned = summary.seeds?.pinned ?? 0;
  add(pinned, `${counted(pinned, 'test')} with a \`seed\` line ran once`, style.remark);
  add(notRun, `${grouped(notRun)} not run`, style.remark);
  add(
    filesNotReached,
    `${counted(filesNotReached, 'file')} ${REPORT_PHRASES.notReached}`,
    style.remark,
  );
  if (summary.interrupted) parts.push({ text: 'interrupted', mark: style.remark });
  const isSame = different === 0 && verdicts.broken === 0 && !summary.interrupted;
  if (summary.runTwice && isSame) {
    parts.push({ text: 'each run twice with the same hash', mark: (text) => text });
  }
  return parts;
}
