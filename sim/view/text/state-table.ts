// Shows the state of all nodes as a table.

import { type PropertyId, propertyOf, roleText, type StateRow } from '../../index.ts';
import { cellsOf } from './printable.ts';
import { PLAIN, type Style } from './style.ts';
import { type Column, renderTable } from './table.ts';
import { wrappedWithHangingIndent } from './words.ts';

/** The most nodes that the table lists. Any further nodes are only counted. */
const ROWS_MAX = 12;
/** The most nodes that one row names. */
const NAMES_MAX = 6;

/** What a failure is about: the name of the property that broke, or else the line of the test. */
type FailureTopic = { readonly property: string } | { readonly statement: string };

/**
 * When an optional column is shown: if one of these properties is violated, or the failed statement matches
 * `words`.
 */
interface ColumnRelevance {
  readonly properties: readonly PropertyId[];
  readonly words: RegExp;
}

const VOTE_COLUMN_RELEVANCE: ColumnRelevance = {
  properties: [
    'vote-uniqueness',
    'term-and-vote-monotone',
    'durable-promises',
    'elected-by-quorum',
  ],
  words: /vot(e|ed|es|edFor)\b/i,
};
const LEADER_COLUMN_RELEVANCE: ColumnRelevance = {
  properties: ['known-leader'],
  words: /follows|\.leader/i,
};
const APPLIED_COLUMN_RELEVANCE: ColumnRelevance = {
  properties: [
    'state-machine-safety',
    'commit-and-applied-monotone',
    'exactly-once',
    'bounded-log',
  ],
  words: /appl|stateMachine/i,
};
const TIMER_COLUMN_RELEVANCE: ColumnRelevance = {
  properties: ['no-disruption'],
  words: /timer|timeout/i,
};
const DISK_COLUMN_RELEVANCE: ColumnRelevance = {
  properties: ['durable-promises', 'commit-durability', 'commit-progress'],
  words: /disk|durable/i,
};

/** When to show the configuration column. It is also shown for any failure after a membership change. */
const CONFIGURATION_COLUMN_RELEVANCE: ColumnRelevance = {
  properties: [],
  words: /config|voter|learner/i,
};

const ENTRY_COLUMN: Column<StateRow> = {
  title: 'its entry',
  cell: (row) => row.configurationEntries ?? '',
};

const COLUMNS: readonly (Column<StateRow> & { readonly only?: ColumnRelevance })[] = [
  { title: 'node', cell: (row) => row.node },
  { title: 'state', cell: roleText, mark: markState },
  { title: 'term', cell: (row) => row.term, align: 'right' },
  { title: 'vote', cell: (row) => row.vote, only: VOTE_COLUMN_RELEVANCE },
  { title: 'leader', cell: (row) => row.leader, only: LEADER_COLUMN_RELEVANCE },
  { title: 'log', cell: (row) => row.log },
  { title: 'commit', cell: (row) => row.commit, align: 'right' },
  { title: 'applied', cell: (row) => row.applied, only: APPLIED_COLUMN_RELEVANCE, align: 'right' },
  { title: 'timer', cell: (row) => row.timer, only: TIMER_COLUMN_RELEVANCE },
  { title: 'disk', cell: (row) => row.disk, only: DISK_COLUMN_RELEVANCE },
  {
    title: 'configuration',
    cell: (row) => row.configuration ?? '',
    only: CONFIGURATION_COLUMN_RELEVANCE,
  },
  ENTRY_COLUMN,
];

function isColumnRelevant({ properties, words }: ColumnRelevance, topic: FailureTopic): boolean {
  if ('statement' in topic) return words.test(topic.statement);
  return properties.some((id) => propertyOf(id).name === topic.property);
}

function markState(row: StateRow, style: Style): (text: string) => string {
  if (row.state.startsWith('leader')) return style.strong;
  return row.applied === '-' ? style.remark : (text) => text;
}

/**
 * The table of node states, with the columns relevant to the failure. If too wide, it becomes a sentence per
 * node.
 */
export function renderState(
  rows: readonly StateRow[],
  topic: FailureTopic,
  style: Style = PLAIN,
  width = Infinity,
): string[] {
  return tableLines(rows, columnsFor(rows.slice(0, ROWS_MAX), topic), style, width);
}

/**
 * As `renderState`, with equal nodes in one row. The last column is left out if the table would be
 * wider than the report's sentences, because it follows from the columns before it.
 */
export function renderStateDifferences(
  rows: readonly StateRow[],
  topic: FailureTopic,
  look: { readonly style: Style; readonly width: number; readonly columns: number },
): string[] {
  const all = columnsFor(rows, topic);
  const merged = withEqualRowsMerged(rows, all);
  const fits = renderTable(all, merged).every((line) => cellsOf(line) <= look.columns - 2);
  const columns = fits ? all : all.filter((column) => column !== ENTRY_COLUMN);
  return tableLines(withEqualRowsMerged(rows, columns), columns, look.style, look.width);
}

function withEqualRowsMerged(rows: readonly StateRow[], columns: typeof COLUMNS): StateRow[] {
  const groups = Map.groupBy(rows, (row) =>
    JSON.stringify(columns.slice(1).map(({ cell }) => cell(row))),
  );
  return [...groups.values()].map((group) => {
    const names = group.slice(0, NAMES_MAX).map(({ node }) => node);
    const more = group.length > NAMES_MAX ? ` and ${group.length - NAMES_MAX} more` : '';
    return { ...group[0], node: `${names.join(' ')}${more}` };
  });
}

function columnsFor(rows: readonly StateRow[], topic: FailureTopic): typeof COLUMNS {
  // If logs are not reported, `applied` is the only column that shows progress, so it is always included.
  const hasLog = rows.some(({ log }) => log !== '');
  const hasChange = rows.some((row) => row.configurationEntries !== undefined);
  const isNeeded = (only: ColumnRelevance): boolean =>
    isColumnRelevant(only, topic) ||
    (only === APPLIED_COLUMN_RELEVANCE && !hasLog) ||
    (only === CONFIGURATION_COLUMN_RELEVANCE && hasChange);
  return COLUMNS.filter(
    ({ only, cell }) =>
      rows.some((row) => cell(row) !== '') && (only === undefined || isNeeded(only)),
  );
}

function tableLines(
  rows: readonly StateRow[],
  columns: typeof COLUMNS,
  style: Style,
  width: number,
): string[] {
  const shown = rows.slice(0, ROWS_MAX);
  const fits = renderTable(columns, shown).every((line) => cellsOf(line) <= width);
  const lines = fits
    ? renderTable(columns, shown, style)
    : shown.flatMap((row) =>
        wrappedWithHangingIndent(sentenceOf(row, columns), width).map(markState(row, style)),
      );
  if (rows.length > shown.length) {
    lines.push(...wrappedWithHangingIndent(`… ${rows.length - shown.length} more nodes …`, width));
  }
  return lines;
}

/** A node's row as a sentence: `n1 leader: term 1, vote n1, leader n1, log 3@1, …`. */
function sentenceOf(row: StateRow, columns: typeof COLUMNS): string {
  const facts = columns.slice(2).map(({ title, cell }) => `${title} ${cell(row)}`);
  return `${row.node} ${roleText(row)}: ${facts.join(', ')}`;
}
