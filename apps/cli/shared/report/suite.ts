// The suite's summary in the text report. It fits one screen: topics, failures, and the features
// that would unlock skipped tests.

import { withDeclarationHint } from '../../../../sim/index.ts';
import {
  type Column,
  counted,
  wrappedWithHangingIndent,
  indented,
  SEVERITY_NAMES,
  printable,
  renderTable,
  type Style,
} from '../../../../sim/view/index.ts';
import { tooManyInconclusiveMessage } from './inconclusive.ts';
import type { ProtocolCaseCoverage, SuiteSummary, TopicResultCounts } from './reporter.ts';

const LISTED_FAILURES_MAX = 10;
const LISTED_SETUP_STATEMENTS_MAX = 3;
const TOPIC_COUNT_COLUMNS = ['passed', 'failed', 'known', 'inconclusive', 'skipped'] as const;
/** Columns that are shown only if some topic has a nonzero count in them. */
const OPTIONAL_COLUMNS: readonly string[] = ['known', 'inconclusive'];

export function suiteSummaryLines(
  suite: SuiteSummary,
  style: Style,
  width: number,
  verbose = false,
): string[] {
  const counts = TOPIC_COUNT_COLUMNS.filter(
    (name) => !OPTIONAL_COLUMNS.includes(name) || suite.topics.some((score) => score[name] > 0),
  );
  const columns = counts.map((name): Column<TopicResultCounts> => ({
    title: name,
    align: 'right',
    cell: (score) => (score[name] === 0 ? '-' : `${score[name]}`),
    mark: ({ failed }) => (name === 'failed' && failed > 0 ? style.bad : String),
  }));
  const tooMany = tooManyInconclusiveMessage(suite);
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0
      ? []
      : [
          ...wrappedWithHangingIndent(title, width),
          ...indented(
            lines.flatMap((line) => wrappedWithHangingIndent(printable(line), width - 2)),
          ),
          '',
        ];
  const paragraph = (line: string): string[] => [
    ...wrappedWithHangingIndent(printable(line), width),
    '',
  ];
  const { cases, missedAims } = suite;
  return [
    ...section(
      'cases of the protocol that no node was in:',
      cases?.missed.map(({ sentence, source }) => `${sentence} (${source})`) ?? [],
    ),
    ...(cases === undefined ? [] : paragraph(protocolCaseCoverageText(cases))),
    ...renderTable(
      [{ title: 'topic', cell: ({ topic }) => topic }, ...columns],
      suite.topics.toSorted((one, other) => (one.topic < other.topic ? -1 : 1)),
      style,
    ),
    '',
    ...section('did not pass:', failureLines(suite)),
    ...section('inconclusive, because a line could not be done:', inconclusiveLines(suite)),
    ...(verbose
      ? section(
          'passed, but missed their aim:',
          missedAims.map(
            ({ scenario, test, remarks }) => `${scenario}: ${test} (${remarks.join('; ')})`,
          ),
        )
      : unreachedStatesLine(suite).flatMap(paragraph)),
    ...(verbose
      ? section('would unlock the most skipped tests:', suite.lacks.map(missingFeatureText))
      : topSkipReasonLine(suite).flatMap(paragraph)),
    ...(tooMany === undefined
      ? []
      : [...wrappedWithHangingIndent(tooMany, width).map(style.bad), '']),
  ];
}

/** A line for each failed test or, if there are many, for each topic with failures. */
function failureLines({ failures, topics }: SuiteSummary): string[] {
  if (failures.length <= LISTED_FAILURES_MAX) {
    return failures.map(
      ({ topic, test, source, level, inconclusive }) =>
        `${topic}: ${test} (${[source, inconclusive ? 'inconclusive' : level && SEVERITY_NAMES[level]].filter(Boolean).join('; ')})`,
    );
  }
  return topics.flatMap(({ topic, failed }) => {
    const sources = failures.flatMap((one) => (one.topic === topic ? (one.source ?? []) : []));
    return failed === 0
      ? []
      : `${topic}: ${counted(failed, 'test')} (${[...new Set(sources)].sort().join('; ')})`;
  });
}

/**
 * A line for each inconclusive test or, if there are many, for the statements that failed most
 * often.
 */
function inconclusiveLines({ inconclusive }: SuiteSummary): string[] {
  if (inconclusive.length <= LISTED_FAILURES_MAX)
    return inconclusive.map(({ topic, test, statement }) => `${topic}: ${test} (${statement})`);
  const counts = new Map<string, number>();
  for (const { statement } of inconclusive) counts.set(statement, (counts.get(statement) ?? 0) + 1);
  const most = [...counts]
    .sort(([, one], [, other]) => other - one)
    .slice(0, LISTED_SETUP_STATEMENTS_MAX);
  const rest = most.reduce((left, [, count]) => left - count, inconclusive.length);
  return [
    ...most.map(([statement, count]) => `${statement}: ${counted(count, 'test')}`),
    ...(rest === 0 ? [] : [`other lines: ${counted(rest, 'test')}`]),
  ];
}

function protocolCaseCoverageText({ reached, missed, unsupported }: ProtocolCaseCoverage): string {
  const more = `; ${unsupported} more need a feature or a report that is missing`;
  return `${reached} of ${reached + missed.length} cases of the protocol reached${unsupported === 0 ? '' : more}`;
}

function unreachedStatesLine({ missedAims: { length } }: SuiteSummary): string[] {
  if (length === 0) return [];
  return [
    `missed aims: ${counted(length, 'test')} passed without reaching the intended state; --verbose names each`,
  ];
}

function topSkipReasonLine({ lacks }: SuiteSummary): string[] {
  const more = lacks.length > 1 ? `; --verbose has all ${lacks.length} reasons` : '';
  return lacks
    .slice(0, 1)
    .map(
      ({ code, reason, unlocks }) =>
        `${counted(unlocks, 'test')} ${unlocks === 1 ? 'was' : 'were'} skipped only because ${withDeclarationHint(reason, code)}${more}`,
    );
}

function missingFeatureText({
  code,
  reason,
  tests,
  unlocks,
}: SuiteSummary['lacks'][number]): string {
  const name = code.replace(/^needs-/, '').replace(/^(option|event|stage)-/, '$1 ');
  const more = tests > unlocks ? `, and ${tests - unlocks} with other features` : '';
  return `${name}: ${counted(unlocks, 'test')}${more} (${withDeclarationHint(reason, code)})`;
}
