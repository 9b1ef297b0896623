// The summary of the suite for people. It fits a screen: topics, failures, and what would run more tests.

import {
  type Column,
  counted,
  hanging,
  indented,
  printable,
  renderTable,
  type Style,
} from '../../../sim/view/index.ts';
import type { SuiteSummary, TopicScore } from './reporter.ts';

const FAILURES_MAX = 10;
const LACKS_MAX = 3;
const COUNTS = ['passed', 'failed', 'known', 'skipped'] as const;

export function suiteLines(suite: SuiteSummary, style: Style, width: number): string[] {
  const counts = COUNTS.filter(
    (name) => name !== 'known' || suite.topics.some(({ known }) => known > 0),
  );
  const columns = counts.map((name): Column<TopicScore> => ({
    title: name,
    align: 'right',
    cell: (score) => (score[name] === 0 ? '-' : `${score[name]}`),
    mark: ({ failed }) => (name === 'failed' && failed > 0 ? style.bad : String),
  }));
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0
      ? []
      : [
          ...hanging(title, width),
          ...indented(lines.flatMap((line) => hanging(printable(line), width - 2))),
          '',
        ];
  return [
    ...renderTable(
      [{ title: 'topic', cell: ({ topic }) => topic }, ...columns],
      suite.topics,
      style,
    ),
    '',
    ...section('did not pass:', failureLines(suite)),
    ...section('would unlock the most skipped tests:', lackLines(suite)),
  ];
}

/** A line for each failure, or for each topic if there are many. */
function failureLines({ failures, topics }: SuiteSummary): string[] {
  if (failures.length <= FAILURES_MAX) {
    return failures.map(
      ({ topic, test, source, level }) =>
        `${topic}: ${test} (${[source, level].filter(Boolean).join('; ')})`,
    );
  }
  return topics.flatMap(({ topic, failed }) => {
    const sources = failures.flatMap((one) => (one.topic === topic ? (one.source ?? []) : []));
    return failed === 0
      ? []
      : `${topic}: ${counted(failed, 'test')} (${[...new Set(sources)].sort().join('; ')})`;
  });
}

function lackLines({ lacks }: SuiteSummary): string[] {
  const lines = lacks.slice(0, LACKS_MAX).map(({ code, reason, tests, unlocks }) => {
    const name = code.replace(/^needs-/, '').replace(/^(option|event)-/, '$1 ');
    const more = tests > unlocks ? `, and ${tests - unlocks} with other features` : '';
    return `${name}: ${counted(unlocks, 'test')}${more} (${reason})`;
  });
  const rest = lacks.length - lines.length;
  return rest === 0
    ? lines
    : [...lines, `and ${rest} more; --reporter tap gives the reason of every skip`];
}
