// Renders the HTML overview's list of tests, grouped by topic, with a search box and a status
// filter.

import { grouped } from '../../../../sim/view/index.ts';
import { REPORT_PHRASES } from '../report/phrases.ts';
import { bugCardId } from './bugs.ts';
import {
  relativeUrlOf,
  type Markup,
  markup,
  type MarkupPart,
  renderWithInlineCode,
} from './markup.ts';
import { type StatusCount, type TestStatus, TEST_STATUSES, type TestRow } from './model.ts';

/**
 * The most test rows that are visible when the page opens. If all tests fit, every topic starts
 * expanded. Otherwise a topic starts expanded if it has failures and fits with the topics above it.
 */
const EXPANDED_TEST_ROWS_MAX = 60;
/**
 * A topic's rows are split into lists of this size, which the browser lays out only once they
 * scroll into view.
 */
const ROWS_PER_LIST = 200;

export function renderTestList(tests: readonly TestRow[]): Markup {
  const topics = [...groupedBy(tests, ({ topic }) => topic)]
    .map(([name, own]) => ({ name, own: own.toSorted(compareFailedFirst) }))
    .sort((one, other) => compareFailedFirst(one.own[0], other.own[0]));
  let rows = 0;
  const cards = topics.map(({ name, own }) => {
    rows += own.length;
    const isWanted = own[0].status === 'failed' ? rows : tests.length;
    return topicCard(name, own, isWanted <= EXPANDED_TEST_ROWS_MAX);
  });
  const choices = testCountsByStatus(tests).map(({ status, count }) =>
    renderStatusFilterButton(status, count),
  );
  return markup`
    <div class="filter">
      <input type="search" aria-label="Filter tests" placeholder="Filter by name, file or topic">
      <div role="radiogroup" aria-label="Status">${renderStatusFilterButton('all', tests.length)}${choices}</div>
    </div>
    <div class="topics">${cards}</div>
    <p id="matches" role="status"></p>`;
}

export function groupedBy<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  }
  return groups;
}

/** The number of tests with each status, leaving out statuses that no test has. */
export function testCountsByStatus(tests: readonly TestRow[]): StatusCount[] {
  return TEST_STATUSES.map((status) => ({
    status,
    count: tests.filter((test) => test.status === status).length,
    label: status === 'known' ? REPORT_PHRASES.knownToFail : status,
  })).filter(({ count }) => count > 0);
}

/** Renders counts as a stacked bar with a legend. */
export function renderStatusBar(counts: readonly StatusCount[]): MarkupPart {
  const shares = counts.map(
    ({ status, count }) => markup`<i class="${status}" style="flex:${count}"></i>`,
  );
  const words = counts.map(
    ({ status, count, label }) =>
      markup`<span class="${status}"><b>${grouped(count)}</b> ${label}</span>`,
  );
  return markup`<span class="counts">${words}</span><span class="bar">${shares}</span>`;
}

function compareFailedFirst(one: TestRow, other: TestRow): number {
  return Number(other.status === 'failed') - Number(one.status === 'failed');
}

function renderStatusFilterButton(status: TestStatus | 'all', count: number): Markup {
  return markup`
    <label>
      <input type="radio" name="status" value="${status}"${status === 'all' && ' checked'}>
      ${status} <small>${grouped(count)}</small>
    </label>`;
}

function topicCard(name: string, tests: readonly TestRow[], isOpen: boolean): Markup {
  const lists = Array.from({ length: Math.ceil(tests.length / ROWS_PER_LIST) }, (_, at) => {
    const rows = tests.slice(at * ROWS_PER_LIST, (at + 1) * ROWS_PER_LIST).map(renderTestRow);
    return markup`<ul class="rows${at > 0 && ' later'}">${rows}</ul>`;
  });
  return markup`
    <details class="card topic"${isOpen && ' open'}>
      <summary><h3>${name}</h3>${renderStatusBar(testCountsByStatus(tests))}</summary>${lists}
    </details>`;
}

function renderTestRow({ name, place, status, note, isWarned, bug, page }: TestRow): Markup {
  const text = renderWithInlineCode(note ?? '');
  const why = bug === undefined ? text : markup`<a href="#${bugCardId(bug)}">${text}</a>`;
  const viewer = page && markup` · <a href="${relativeUrlOf(page)}">viewer</a>`;
  return markup`
    <li class="${status}">
      <span>${name}</span><small>${place}</small>${note && markup`<p${isWarned && markup` class="warned"`}>${why}${viewer}</p>`}
    </li>`;
}
