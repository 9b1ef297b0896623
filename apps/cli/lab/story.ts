// A finding as data for a student: what happened, which rule that breaks, the scenario, and a timeline with their log.

import { printStatements, type TestCase } from '../../../dsl/index.ts';
import { endpointName, findRule, stepsTo, type TraceEvent } from '../../../sim/index.ts';
import type { Built } from './build.ts';
import type { Finding } from './finding.ts';
import { CLAIM, SILENT, topicIn } from './sightings.ts';
import { TOPICS } from './topics.ts';
import { Wording } from './wording.ts';

export interface Story {
  readonly title: string;
  readonly happened: readonly string[];
  /** What must be true, and who says so. */
  readonly rule: string | undefined;
  readonly scenario: readonly { readonly line: string; readonly remark: string }[];
  readonly timeline: readonly Moment[];
}

export interface Moment {
  readonly time: string;
  readonly text: string;
  /** Whether the student's code has printed it. */
  readonly isPrinted: boolean;
}

const OTHER_TITLES: Readonly<Record<string, string>> = {
  [SILENT]: 'The adapter did not answer in time',
  'not-run': 'Whitewater could not run a scenario',
  [CLAIM]: 'A test of the suite fails',
};

export function titleOf(key: string): string {
  const topic = topicIn(key);
  if (topic in TOPICS) return TOPICS[topic].title;
  return OTHER_TITLES[topic] ?? `The rule ${topic} is broken`;
}

/** `printedMax`: how many of the student's own lines to show. */
export function storyOf(finding: Finding, built: Built, printedMax: number): Story {
  const { key, topic, place, scenario } = finding;
  const wording = new Wording(built, scenario?.test);
  const general = findRule(topic);
  return {
    title: `${titleOf(key)}${place === undefined ? '' : ` at ${place}`}`,
    happened: whatHappened(finding, wording),
    rule:
      topic in TOPICS
        ? TOPICS[topic].rule
        : general && wording.sentence(`${general.says} (${general.source})`),
    scenario: scenario === undefined ? [] : linesOf(scenario.test, wording),
    timeline: timelineOf(finding, wording, printedMax),
  };
}

function whatHappened(
  { message, result, rule, topic, wasTolerated }: Finding,
  wording: Wording,
): string[] {
  const { failure, verdict, test } = result;
  // The adapter's sentences quote the student's code.
  if (rule === 'crash') return [message];
  if (failure === undefined || wasTolerated) return [wording.sentence(message)];
  const { observed, why, statement } = failure;
  if (topic === CLAIM)
    return [`In “${test}”, \`${statement}\` is not true: ${wording.sentence(observed)}`];
  const details = verdict === 'stalled' ? why.slice(0, 2) : [];
  return [verdict === 'stalled' ? `${message}: ${observed}` : message, ...details].map((text) =>
    wording.sentence(text),
  );
}

const LOGS = 'the terms of the entries that each server has saved';

function linesOf(
  { cluster, clusterSpan, statements }: TestCase,
  wording: Wording,
): Story['scenario'] {
  const hasLogs = cluster.options.some(({ kind }) => kind === 'logs');
  return [{ action: cluster, span: clusterSpan }, ...statements].map((statement) => {
    const line = printStatements([statement]).join('; ');
    const { action } = statement;
    return {
      line,
      remark: action === cluster ? (hasLogs ? LOGS : '') : wording.remarkOn(action, line),
    };
  });
}

function timelineOf(
  { result: { failure } }: Finding,
  wording: Wording,
  printedMax: number,
): Moment[] {
  if (failure === undefined || failure.events.length === 0) return [];
  const steps = stepsTo(failure).map(({ event, tick, text }) => {
    return { i: event, time: wording.ms(tick), text: wording.sentence(text), isPrinted: false };
  });
  const printed = lastPrinted(failure.events, printedMax).map(({ i, tick, node, text }) => {
    return {
      i,
      time: wording.ms(tick),
      text: `${endpointName(node)} prints: ${text}`,
      isPrinted: true,
    };
  });
  return [...steps, ...printed]
    .sort((one, other) => one.i - other.i)
    .map(({ i: _i, ...moment }) => moment);
}

/** A stalled cluster prints the same lines again and again, so only the first of each counts. */
function lastPrinted(events: readonly TraceEvent[], most: number): TraceEvent[] {
  const firsts = new Map<string, TraceEvent>();
  for (const event of events) {
    const said = `${event.node} ${event.text}`;
    if (event.said === 'log' && !firsts.has(said)) firsts.set(said, event);
  }
  return [...firsts.values()].slice(-most);
}
