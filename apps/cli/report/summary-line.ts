// The last line of a report for people: how many tests ended how, on which Raft.

import { counted, grouped, wrappedWithHangingIndent, type Style } from '../../../sim/view/index.ts';
import type { RunSummary } from './reporter.ts';

/** A part of the line, and how it is marked. */
interface Part {
  readonly text: string;
  readonly mark: (text: string) => string;
}

/** The summary; a line for each part if it has more letters than `width`. `seed` is that of tests without one. */
export function summaryLines(
  summary: RunSummary,
  { seed, raft }: { readonly seed: string; readonly raft: string },
  style: Style,
  width: number,
): string[] {
  const seconds = (summary.milliseconds / 1000).toFixed(summary.milliseconds < 10_000 ? 2 : 0);
  const files = counted(summary.files, 'file');
  const { seeds, defaultEdition } = summary;
  const which =
    seeds === undefined
      ? `default seed ${seed}`
      : `seeds ${seeds.first}..${seeds.last}, ${counted(seeds.runs, 'run')}`;
  const edition = defaultEdition === undefined ? '' : `, default edition ${defaultEdition}`;
  const tail = `(${files}, ${which}${edition}, ${seconds} s)`;
  const parts = partsOf(summary, style);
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

/** What follows the number of passed tests. */
export function missedAimsText({ suite }: RunSummary): string {
  const missed = suite?.missedAims.length ?? 0;
  return missed === 0 ? '' : ` (${grouped(missed)} with a missed aim)`;
}

function partsOf(summary: RunSummary, style: Style): Part[] {
  const { verdicts, badFiles, different, notRun, filesNotReached } = summary;
  const aims = missedAimsText(summary);
  const parts: Part[] = [{ text: `${grouped(verdicts.passed)} passed${aims}`, mark: style.good }];
  const add = (count: number, text: string, mark: Part['mark']): void => {
    if (count > 0) parts.push({ text, mark });
  };
  for (const verdict of ['failed', 'violated', 'stalled', 'broken'] as const) {
    add(verdicts[verdict], `${grouped(verdicts[verdict])} ${verdict}`, style.bad);
  }
  add(summary.accepted, `${grouped(summary.accepted)} known to fail`, style.remark);
  const { inconclusive = 0 } = summary;
  add(inconclusive, `${grouped(inconclusive)} inconclusive`, style.remark);
  add(verdicts.skipped, `${grouped(verdicts.skipped)} skipped`, style.remark);
  const warned = summary.ruleWarnings?.length ?? 0;
  add(warned, `${counted(warned, 'rule')} warned`, style.remark);
  add(different, `${counted(different, 'test')} not deterministic`, style.bad);
  add(badFiles, `${counted(badFiles, 'file')} with errors`, style.bad);
  const pinned = summary.seeds?.pinned ?? 0;
  add(pinned, `${counted(pinned, 'test')} with a \`seed\` line ran once`, style.remark);
  add(notRun, `${grouped(notRun)} not run`, style.remark);
  add(filesNotReached, `${counted(filesNotReached, 'file')} not reached`, style.remark);
  if (summary.interrupted) parts.push({ text: 'interrupted', mark: style.remark });
  const isSame = different === 0 && verdicts.broken === 0 && !summary.interrupted;
  if (summary.runTwice && isSame) {
    parts.push({ text: 'each run twice with the same hash', mark: (text) => text });
  }
  return parts;
}
