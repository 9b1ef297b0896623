// Fits a Markdown report into the summary of a step. GitHub drops the whole summary if it passes 1 MiB.

import { counted, PLAIN } from '../../../sim/view/index.ts';
import type { Host } from '../../system/host.ts';
import { inert } from '../../system/inert.ts';
import { type Account, accountLines } from './account.ts';
import { commonCauseLines } from './common-cause.ts';
import { riseBlocks, staleIn } from './known-lines.ts';
import { code, escaped, fenced } from './markdown-text.ts';
import { commandLabel, warningParts, warningText } from './warnings.ts';

const SUMMARY_BYTES_MAX = 1024 * 1024;
/** A report takes this share of the room that is left, because a step may append many. */
const SHARE = 1 / 32;
/** For the folded list's own lines, and the note on what was cut. */
const FRAME_BYTES = 400;

/** `title` and `blocks` are Markdown. A block is kept or cut as a whole. */
interface Page {
  readonly title: string;
  readonly blocks: readonly string[];
  readonly account: Account;
}

/** The title and the counts are never cut. */
export function summaryPage({ title, blocks: own, account }: Page, host: Host): string {
  const blocks = [
    ...causeBlocks(account),
    ...own,
    ...riseBlocks(account.knownFindings).flatMap((lines) => ['', fenced(lines)]),
    ...warningBlocks(account),
  ];
  const heading = `### ${title}`;
  const left = SUMMARY_BYTES_MAX - (host.summaryBytes?.() ?? 0);
  let room = left * SHARE - FRAME_BYTES - bytesOf(heading);
  const fits = (block: string): boolean => {
    const bytes = bytesOf(block);
    if (bytes > room) return false;
    room -= bytes;
    return true;
  };
  const items = accountLines(account).map((line) => `- ${escaped(line)}`);
  const keptBlocks = blocks.filter(fits);
  const keptItems = items.filter(fits);
  const lines = [
    heading,
    ...keptBlocks,
    ...cutNote(linesIn(blocks) - linesIn(keptBlocks), items.length - keptItems.length),
    ...(items.length === 0 ? [] : folded(account, keptItems)),
  ];
  return `${lines.join('\n')}\n`;
}

function causeBlocks({ commonCause }: Account): string[] {
  return commonCause === undefined ? [] : ['', fenced(commonCauseLines(commonCause, PLAIN, 120))];
}

/** Folded, so that each part takes one line of the page, which names its rules. */
function warningBlocks({ ruleWarnings }: Account): string[] {
  return warningParts(ruleWarnings).map(({ title, warnings }) =>
    [
      '',
      `<details><summary>⚠ ${title}: ${escaped(warnings.map(({ rule }) => rule).join(', '))}</summary>`,
      '',
      ...warnings.map(
        (one) => `- ${escaped(warningText(one))}; ${commandLabel(one)}: ${code(one.command)}`,
      ),
      '',
      '</details>',
    ].join('\n'),
  );
}

function cutNote(results: number, items: number): string[] {
  const parts = [
    ...(results > 0 ? [`${counted(results, 'line')} of results`] : []),
    ...(items > 0 ? [`${counted(items, 'line')} of the list below`] : []),
  ];
  if (parts.length === 0) return [];
  const cut = parts.join(' and ');
  return ['', `> Cut for GitHub's limit of 1 MiB: ${cut}. \`--reporter text\` prints all.`];
}

/** What was not tested and what is known, so that it takes one line of the page. */
function folded(account: Account, items: readonly string[]): string[] {
  const { gaps, waivers = [], knownFindings: known } = account;
  const stale = known ? staleIn(known) : [];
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

/** As it is written, with its line end. */
function bytesOf(block: string): number {
  return Buffer.byteLength(inert(block)) + 1;
}

function linesIn(blocks: readonly string[]): number {
  return blocks.flatMap((block) => block.split('\n')).filter((line) => line !== '').length;
}
