// What a library logged at the steps to a failure, and how it last described its nodes.

import { endpointName, faultVerb, type Step, type TraceEvent } from '../../index.ts';
import type { Fact } from './facts.ts';
import { counted } from './words.ts';

/** The most log lines beside a step or at the end, and the most views. The trace has the others. */
const LINES_MAX = 3;
const VIEWS_MAX = 7;

/** By step: the log lines of its node in its tick that are nearest to it. A second step there gets none. */
export function logsBeside(
  steps: readonly Step[],
  events: readonly TraceEvent[],
): readonly (readonly TraceEvent[])[] {
  const logs = new Set(events.filter(({ said }) => said === 'log'));
  return steps.map(({ event, tick }) => {
    const step = events.find(({ i }) => i === event);
    const near = [...logs]
      .filter((line) => line.tick === tick && line.node === step?.node)
      .sort((one, other) => Math.abs(one.i - event) - Math.abs(other.i - event));
    for (const line of near) logs.delete(line);
    return near.slice(0, LINES_MAX).sort((one, other) => one.i - other.i);
  });
}

/** `n0 logs: …` */
export function logText({ node, text }: TraceEvent): string {
  return `${endpointName(node)} logs: ${text}`;
}

/** The last log lines that are not `shown` yet, and the last view of each node that runs. */
export function lastWords(
  events: readonly TraceEvent[],
  shown: readonly TraceEvent[],
): readonly Fact[] {
  const views = new Map<number, TraceEvent>();
  for (const event of events) {
    if (event.said === 'view') views.set(event.node, event);
    else if (faultVerb(event) === 'crash' || event.change?.kind === 'stop')
      views.delete(event.node);
  }
  const logs = events.filter(({ said }) => said === 'log').slice(-LINES_MAX);
  return [
    ...logs.filter((line) => !shown.includes(line)),
    ...[...views.values()].sort((one, other) => one.node - other.node).slice(0, VIEWS_MAX),
  ].map(({ said, node, tick, text }) => [
    said === 'log' ? 'last log' : 'own view',
    `${endpointName(node)}, tick ${tick}: ${text}`,
  ]);
}

/** Every log line, and the last view of each node that runs. */
export function allLogs(events: readonly TraceEvent[]): readonly Fact[] {
  const logs = events.filter(({ said }) => said === 'log');
  return [
    ...logs.map(({ node, tick, text }): Fact => [
      'log',
      `${endpointName(node)}, tick ${tick}: ${text}`,
    ]),
    ...lastWords(events, logs),
  ];
}

/** How much the library has logged; empty if nothing. */
export function logLine(events: readonly TraceEvent[]): readonly Fact[] {
  const { length } = allLogs(events);
  return length === 0
    ? []
    : [['logs', `--verbose shows ${counted(length, 'line')} from the library`]];
}
