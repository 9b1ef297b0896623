// The table of the benchmark: for a terminal, line by line while it grows, and as a page.

import { format } from 'prettier';
import {
  type Column,
  counted,
  grouped,
  printable,
  renderTable,
  shortCount,
} from '../../../sim/view/index.ts';
import type { UnusableBug, Target } from './bugs.ts';
import { type Row, type Seen, totalsOf } from './rows.ts';
import type { Trial } from './trial.ts';

const NONE = '–';
/** A ratio above which a shrunk scenario is too large. */
const RATIO_MAX = 2;

const BUG = words('bug', 10, ({ id }) => id);
const CATEGORY = words('category', 19, ({ category }) => category);
const PROPERTY = words('property seen', 30, ({ properties: [first, ...more] }) =>
  first === undefined ? NONE : `${seenText(first)}${more.length > 0 ? ` +${more.length}` : ''}`,
);
const NUMBERS: readonly Column<Row>[] = [
  {
    ...numbers('found', 5, ({ foundSeeds, seeds }) => `${foundSeeds}/${seeds}`),
    mark: ({ found }, { good, bad }) => (found ? good : bad),
  },
  numbers('runs', 6, ({ runs }) => shortCount(runs)),
  numbers('ticks', 6, ({ ticks }) => shortCount(ticks)),
  numbers('seconds', 7, ({ seconds }) => secondsText(seconds)),
];
const SIZES: readonly Column<Row>[] = [
  numbers('original', 8, ({ original }) => original?.toString() ?? NONE),
  numbers('shrunk', 6, ({ shrunk }) => shrunk?.toString() ?? NONE),
  numbers('fixture', 7, ({ handwritten }) => handwritten?.toString() ?? NONE),
  {
    ...numbers('ratio', 5, ({ ratio }) => ratio?.toFixed(2) ?? NONE),
    mark: ({ ratio }, { remark }) => ((ratio ?? 0) > RATIO_MAX ? remark : String),
  },
];

/** A column of at least `width` letters, so that rows align that are drawn one by one. */
function words(title: string, width: number, cell: (row: Row) => string): Column<Row> {
  return { title: title.padEnd(width), cell: (row) => cell(row).padEnd(width) };
}

function numbers(title: string, width: number, cell: (row: Row) => string): Column<Row> {
  return { title: title.padStart(width), cell: (row) => cell(row).padStart(width), align: 'right' };
}

/** The columns that fit into a line of so many letters. */
export function columnsFor(targets: readonly Target[], letters: number): readonly Column<Row>[] {
  const longest = Math.max(10, ...targets.map(({ bug }) => bug.id.length));
  const bug = words('bug', longest, ({ id }) => id);
  const few = [bug, ...NUMBERS, ...SIZES];
  const choices = [
    [bug, CATEGORY, ...NUMBERS, PROPERTY, ...SIZES],
    [bug, ...NUMBERS, PROPERTY, ...SIZES],
  ];
  const fits = (columns: readonly Column<Row>[]): boolean =>
    renderTable(columns, []).every(({ length }) => length <= letters);
  return choices.find(fits) ?? few;
}

/** What the searches for a bug could not do, a line each. */
export function remarkLines({ trials }: Row): string[] {
  const remarks = new Set(trials.flatMap((trial) => remarkOf(trial) ?? []));
  return [...remarks].map((remark) => `    ${printable(remark)}`);
}

/** What all rows come to, in one or two sentences. */
export function totalSentences(rows: readonly Row[], asked: number): string[] {
  const { bugs, found, medianSeconds, slowest, medianRatio, worstRatio } = totalsOf(rows, asked);
  const sentences = [`${grouped(found)} of ${counted(bugs, 'planted bug')} found`];
  if (medianSeconds !== null && slowest !== null) {
    sentences[0] += `: median ${secondsText(medianSeconds)} s, slowest ${secondsText(slowest.seconds)} s (${slowest.id})`;
  }
  if (medianRatio !== null && worstRatio !== null) {
    sentences.push(
      `Shrunk to ${medianRatio.toFixed(2)} times the size of the fixture, in the median; ` +
        `at worst ${worstRatio.ratio.toFixed(2)} times (${worstRatio.id})`,
    );
  }
  return sentences;
}

/** A page with the table, which the command that is given made. */
export async function pageOf(
  rows: readonly Row[],
  unusableBugs: readonly UnusableBug[],
  command: string,
): Promise<string> {
  const lines = [
    '# Bugs planted in the built-in Raft',
    '',
    'How soon random runs find each planted bug, and how small the shrinker makes',
    `the failing run. This page was made with Node ${process.versions.node} by this command:`,
    '',
    ...['```sh', command, '```'],
    '',
    'If a bug was searched for several times, the numbers are medians of these searches:',
    '',
    '- `found`: how many of the searches found the bug.',
    '- `runs`, `ticks` and `seconds`: how long a search took, on one core.',
    '- `property seen`: what the bug broke. Brackets mark one that is not related to the property in `bug.json`.',
    '- `original`, `shrunk` and `fixture`: the number of statements in the random run that failed, in its',
    '  smallest version, and in the scenario in `fixtures/bugs/`.',
    '- `ratio`: `shrunk` divided by `fixture`.',
    '',
    ...totalSentences(rows, rows.length + unusableBugs.length).map((sentence) => `- ${sentence}.`),
    '',
    ...markdownTable(rows),
  ];
  const remarks = rows.flatMap(({ id, trials }) =>
    trials.flatMap((trial) => {
      const remark = remarkOf(trial);
      return remark === null ? [] : [`- \`${id}\`, seed ${trial.seed}: ${remark}`];
    }),
  );
  const problems = [
    ...remarks,
    ...unusableBugs.map(({ id, problem }) => `- \`${id}\`: ${problem.replaceAll('\n', '; ')}`),
  ];
  if (problems.length > 0) lines.push('', '## Remarks', '', ...problems);
  return format(lines.join('\n'), { parser: 'markdown' });
}

function markdownTable(rows: readonly Row[]): string[] {
  const code: Column<Row> = { ...BUG, cell: ({ id }) => `\`${id}\`` };
  const properties: Column<Row> = {
    ...PROPERTY,
    cell: ({ properties: seen }) =>
      seen.length === 0
        ? NONE
        : seen
            .map((each) => `${seenText(each)}${seen.length > 1 ? ` ×${each.times}` : ''}`)
            .join(', '),
  };
  const columns = [code, CATEGORY, ...NUMBERS, properties, ...SIZES];
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [
    line(columns.map(({ title }) => title.trim())),
    line(columns.map(({ align }) => (align === 'right' ? '--:' : '---'))),
    ...rows.map((row) => line(columns.map((column) => column.cell(row).trim()))),
  ];
}

/** Why nothing was found, or why what was found may be larger than it need be. */
function remarkOf({ reason, catch: found }: Trial): string | null {
  return reason ?? found?.remark ?? null;
}

function seenText({ property, isOwn }: Seen): string {
  return isOwn ? property : `(${property})`;
}

/** Three digits are enough. */
function secondsText(seconds: number): string {
  return seconds.toFixed(seconds < 10 ? 2 : seconds < 100 ? 1 : 0);
}
