// Fits a Markdown report into a GitHub step summary. GitHub drops a summary that exceeds 1 MiB.

import { counted, PLAIN } from '../../../../sim/view/index.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { defuseCiCommands } from '../../../system/common/inert.ts';
import { type ResultCaveats, caveatLines } from './account.ts';
import { commonCauseLines } from './common-cause.ts';
import { tooFrequentBugBlocks, staleCasesIn } from './known-lines.ts';
import { markdownInlineCode, escapeMarkdown, markdownCodeBlock } from './markdown-text.ts';
import { warningCommandLabel, warningGroups, warningText } from './warnings.ts';

const SUMMARY_BYTES_MAX = 1024 * 1024;
/** The fraction of the remaining space that one report may use, because a step may append many. */
const SPACE_FRACTION_PER_REPORT = 1 / 32;
/**
 * Bytes reserved for the `<details>` markup around the caveats, and for the note on what was cut.
 */
const RESERVED_MARKUP_BYTES = 400;

/**
 * The content of a GitHub step summary. `title` and `blocks` are Markdown, and a block is kept or
 * cut as a whole.
 */
interface StepSummaryContent {
  readonly title: string;
  readonly blocks: readonly string[];
  readonly account: ResultCaveats;
}

/**
 * Renders a GitHub step summary, and drops the blocks that do not fit. The title and the counts are
 * never cut.
 */
export function renderStepSummary(
  { title, blocks: own, account }: StepSummaryContent,
  host: CommandHost,
): string {
  const blocks = [
    ...commonCauseBlocks(account),
    ...own,
    ...tooFrequentBugBlocks(account.knownFindings).flatMap((lines) => [
      '',
      markdownCodeBlock(lines),
    ]),
    ...warningBlocks(account),
  ];
  const heading = `### ${title}`;
  const left = SUMMARY_BYTES_MAX - (host.summaryBytes?.() ?? 0);
  let room = left * SPACE_FRACTION_PER_REPORT - RESERVED_MARKUP_BYTES - writtenByteLength(heading);
  const fits = (block: string): boolean => {
    const bytes = writtenByteLength(block);
    if (bytes > room) return false;
    room -= bytes;
    return true;
  };
  const items = caveatLines(account).map((line) => `- ${escapeMarkdown(line)}`);
  const keptBlocks = blocks.filter(fits);
  const keptItems = items.filter(fits);
  const lines = [
    heading,
    ...keptBlocks,
    ...truncationNote(
      countNonEmptyLines(blocks) - countNonEmptyLines(keptBlocks),
      items.length - keptItems.length,
    ),
    ...(items.length === 0 ? [] : collapsedCaveats(account, keptItems)),
  ];
  return `${lines.join('\n')}\n`;
}

function commonCauseBlocks({ commonCause }: ResultCaveats): string[] {
  return commonCause === undefined
    ? []
    : ['', markdownCodeBlock(commonCauseLines(commonCause, PLAIN, 120))];
}

/**
 * Returns a collapsed `<details>` block for each group of warnings. Its one visible line names the
 * rules that warned.
 */
function warningBlocks({ ruleWarnings }: ResultCaveats): string[] {
  return warningGroups(ruleWarnings).map(({ title, warnings }) =>
    [
      '',
      `<details><summary>⚠ ${title}: ${escapeMarkdown(warnings.map(({ rule }) => rule).join(', '))}</summary>`,
      '',
      ...warnings.map(
        (one) =>
          `- ${escapeMarkdown(warningText(one))}; ${warningCommandLabel(one)}: ${markdownInlineCode(one.command)}`,
      ),
      '',
      '</details>',
    ].join('\n'),
  );
}

function truncationNote(results: number, items: number): string[] {
  const parts = [
    ...(results > 0 ? [`${counted(results, 'line')} of results`] : []),
    ...(items > 0 ? [`${counted(items, 'line')} of the list below`] : []),
  ];
  if (parts.length === 0) return [];
  const cut = parts.join(' and ');
  return ['', `> Cut for GitHub's limit of 1 MiB: ${cut}. \`--reporter text\` prints all.`];
}

/**
 * Wraps the list of waivers, known bugs and what was not checked in a collapsed `<details>` block,
 * whose visible line has their counts.
 */
function collapsedCaveats(account: ResultCaveats, items: readonly string[]): string[] {
  const { gaps, waivers = [], knownFindings: known } = account;
  const stale = known ? staleCasesIn(known) : [];
  const fixed = known?.fixed?.filter(({ remaining }) => remaining === 0) ?? [];
  const parts = [
    ...(waivers.length === 0 ? [] : [`${counted(waivers.length, 'waiver')} used`]),
    `${counted(gaps.length, 'thing')} not tested in some runs`,
    ...(known
      ? [counted(known.seen.length, 'known bug'), counted(stale.length, 'stale case')]
      : []),
    ...(fixed.length === 0 ? [] : [`${fixed.length} fixed`]),
    ...(known?.undecided?.length ? [`${known.undecided.length} undecided`] : []),
  ];
  return ['', `<details><summary>${parts.join(', ')}</summary>`, '', ...items, '', '</details>'];
}

/** The size of a block as it will be written, including its line ending. */
function writtenByteLength(block: string): number {
  return Buffer.byteLength(defuseCiCommands(block)) + 1;
}

function countNonEmptyLines(blocks: readonly string[]): number {
  return blocks.flatMap((block) => block.split('\n')).filter((line) => line !== '').length;
}
